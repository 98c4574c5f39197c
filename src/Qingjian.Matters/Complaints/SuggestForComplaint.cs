using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Matters.Complaints;

/// <summary>Has the language model choose type, county and source of a complaint from closed lists. It changes nothing, so the most that an instruction
/// within a complaint can bring about is a wrong choice, which a person sees.</summary>
internal sealed partial class SuggestForComplaint(MattersDb db, LanguageModel model, ISources sources, IDivisions divisions)
{
    private const int MaxCandidates = 20,
        MaxCharsShown = 24;

    private const string Instruction = """
        你协助生态环境局给群众举报分类。根据“事发地点”和“反映内容”，从“可选类别”“可选区县”“可选企业”中各选一项。
        只输出一个 JSON 对象，不加解释：{"类别":"类别名称","区县":"区县名称","企业":企业序号}。材料不足以判断的项填 null，不要猜。
        """;

    /// <param name="Name">Like the telephone, it is only used to hide him in the text.</param>
    /// <param name="Secret">He has asked for secrecy or a reward.</param>
    internal sealed record Request(
        [FormField<Complaint>] string Text,
        [FormField<Complaint>(Optional = true)] string? Place = null,
        [FormField("举报人姓名", MaxLength = 50, Optional = true)] string? Name = null,
        [FormField("举报人电话", MaxLength = 100, Optional = true)] string? Phone = null,
        bool Secret = false
    );

    /// <param name="Value">For the field of the form; null where the model named something that was not offered.</param>
    /// <param name="Word">Its name, or the beginning of what the model said instead.</param>
    /// <param name="Note">The county of a source.</param>
    internal sealed record Choice(string? Value, string Word, string? Note = null);

    /// <summary>Each is null where the model made no choice.</summary>
    internal sealed record Suggestion(Choice? Kind, Choice? County, Choice? Source);

    public static void Map(RouteGroupBuilder complaints)
    {
        complaints.MapPost("/suggestion", SuggestForTyped).Requires(Permission.TakeComplaints).WithSummary("请智能助手为正在登记的举报建议类别、区县和企业");
        complaints.MapPost("/{id}/suggestion", SuggestForStored).Requires(Permission.TriageClues).WithSummary("请智能助手为已登记的举报建议类别、区县和企业");
    }

    private static Outcome<AssistantResponse<Suggestion>> SuggestForTyped(Request request, LanguageModel model, SuggestForComplaint suggest)
    {
        if ((model.IsOn ? FormFields.Validate(request) : ModelRefusals.Off) is { } fault)
            return fault;
        if (request.Secret || InformantClauses.AsksSecrecyOrReward($"{request.Name}，{request.Phone}"))
            return ModelRefusals.Informant;
        var informant = InformantMask.Of(request.Name ?? "", request.Phone ?? "", request.Text, request.Place ?? "");
        return model.Answer(ct => suggest.Suggest(request.Place ?? "", request.Text, informant, stored: null, ct));
    }

    private static async Task<Outcome<AssistantResponse<Suggestion>>> SuggestForStored(
        string id,
        MattersDb db,
        LanguageModel model,
        SuggestForComplaint suggest,
        CancellationToken ct
    ) =>
        await db.Set<Complaint>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } one
            ? model.Answer(cancel => suggest.Suggest(one.Place, one.Text, InformantMask.Plain, one, cancel))
            : Refusal.NotFound;

    private async Task<Outcome<Suggestion>> Suggest(string place, string text, InformantMask informant, Complaint? stored, CancellationToken ct)
    {
        var kinds = Enum.GetValues<Nuisance>().Select(kind => new Choice(JsonNamingPolicy.CamelCase.ConvertName($"{kind}"), kind.InChinese())).ToList();
        var counties = divisions.Counties(db.Caller.DivisionCode).Select(county => new Choice(county.Code, county.Name)).ToList();
        // Candidates are chosen from the masked text; otherwise the list would name the informant's employer.
        var firms = await ListCandidates(
            string.Join('\n', new[] { place, text }.Select(each => InformantClauses.RedactComplaint(informant.Hide(each), []))),
            ct
        );
        Material[] materials =
        [
            new("可选类别", string.Join('、', kinds.Select(each => each.Word)), MaterialKind.Public),
            new("可选区县", string.Join('、', counties.Select(each => each.Word)), MaterialKind.Public),
            new("可选企业", string.Join('\n', firms.Select((each, at) => $"{at + 1}. {each.Word}（{each.Note}）"))),
            new("事发地点", place, MaterialKind.Complaint),
            new("反映内容", text, MaterialKind.Complaint),
        ];
        var question = new ModelQuestion("举报分类建议", Instruction, materials)
        {
            About = stored is null ? [] : [stored.Id],
            Subject = stored?.Number,
            Division = stored?.Division,
            Informant = informant,
            // Only company names stay unmasked, because a workshop or farm is often named after its owner.
            Keep = [.. counties.Concat(firms.Where(each => each.Word.EndsWith("公司", StringComparison.Ordinal))).Select(each => each.Word)],
        };
        if (!(await model.Ask(question, ct)).Try(out var answer, out var why))
            return why;
        var answerFields = Field().Matches(answer.Text).ToLookup(field => field.Groups["name"].Value, field => field.Groups["value"].Value.Trim());
        if (answerFields.Count == 0 || answerFields.Any(field => field.Distinct().Count() > 1))
            return Refusal.Of("assistant-form", "模型未按要求作出选择。请再试一次，或自行填写。");
        var firm = answerFields["企业"].FirstOrDefault();
        return new Suggestion(
            MatchChoice(kinds, answerFields["类别"].FirstOrDefault()),
            MatchChoice(counties, answerFields["区县"].FirstOrDefault()),
            firms.Where((each, at) => firm == $"{at + 1}" || firm?.StartsWith($"{at + 1}. {each.Word}", StringComparison.Ordinal) == true).FirstOrDefault()
                ?? MatchChoice(firms, firm is [>= '1' and <= '9', ..] && firm.All(char.IsAsciiDigit) ? $"第{firm}家" : firm)
        );
    }

    private static Choice? MatchChoice(List<Choice> offered, string? answerText) =>
        answerText is null or "" or "null" or "0" or "无" or "未知" or "不详" ? null
        : offered.FindAll(each => UserInput.NameKey(each.Word) == UserInput.NameKey(answerText)) is [var only] ? only
        : new(Value: null, string.Concat(answerText.EnumerateRunes().Take(MaxCharsShown)));

    // The sources of the caller's area whose names share pairs of characters with the complaint. A rare pair counts for more.
    private async Task<List<Choice>> ListCandidates(string complaintText, CancellationToken ct)
    {
        var pairs = CharacterPairs(complaintText).ToHashSet();
        var firms = (await sources.AllEnterprises(ct))
            .Where(firm => firm.State != EnterpriseState.Closed)
            .Select(firm => (Firm: firm, Shared: CharacterPairs(firm.Name).Where(pairs.Contains).Distinct().ToList()))
            .Where(each => each.Shared.Count > 0)
            .ToList();
        var firmsPerPair = firms.SelectMany(each => each.Shared).CountBy(pair => pair).ToDictionary();
        return
        [
            .. firms
                .OrderByDescending(each => each.Shared.Sum(pair => 1.0 / firmsPerPair[pair]))
                .ThenBy(each => each.Firm.Name, StringComparer.Ordinal)
                .Take(MaxCandidates)
                .Select(each => new Choice(each.Firm.Id, each.Firm.Name, divisions.Find(ListComplaints.CountyOf(each.Firm.Division))?.Name)),
        ];
    }

    private static IEnumerable<(char, char)> CharacterPairs(string text) =>
        GenericNameParts().Split(UserInput.NameKey(text)).SelectMany(part => part.Zip(part.Skip(1)));

    [GeneratedRegex(@"股份|有限|责任|公司|\W")]
    private static partial Regex GenericNameParts();

    // Models wrap their JSON in fences and sentences, and write it with Chinese punctuation.
    [GeneratedRegex("""["“'](?<name>类别|区县|企业)["”']\s*[:：]\s*(?:["“'](?<value>[^"”']*)["”']|(?<value>[^,，}\s]+))""")]
    private static partial Regex Field();
}
