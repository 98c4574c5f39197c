using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Documents.Papers.Templates;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>What a paper is to be made of.</summary>
/// <param name="Code">Code in <c>law/documents</c>.</param>
/// <param name="Division">Division of the entity that the paper belongs to.</param>
/// <param name="Words">The text, made when the number is known.</param>
internal sealed record PaperDraft(string Code, string Division, Func<PaperHead, IReadOnlyList<Block>> Words)
{
    /// <summary>In whose name; the bureau of the division when null.</summary>
    public Agency? Agency { get; init; }

    /// <summary>Number it has already, such as the clue's; null takes the next of its series.</summary>
    public string? Number { get; init; }

    /// <summary>The id for which its number was reserved; null gives it a new one.</summary>
    public string? Id { get; init; }

    /// <summary>Derives the title from the name of the paper's kind; null uses the name as it is.</summary>
    public Func<string, string>? Title { get; init; }

    /// <summary>Beijing day of a paper that was made on site.</summary>
    public DateOnly? MadeOn { get; init; }

    /// <summary>The template in which such a paper was handed over. No other adds to the words that the party got.</summary>
    public string? HandedOverIn { get; init; }

    /// <summary>Paper it corrects.</summary>
    public string? CorrectsId { get; init; }

    /// <summary>Who outside the area reads it too.</summary>
    public string Guests { get; init; } = "";

    /// <summary>What further placeholders of a template stand for.</summary>
    public IReadOnlyDictionary<string, string> Names { get; init; } = new Dictionary<string, string>();
}

/// <summary>What a paper has before its words are written.</summary>
/// <param name="Agency">In whose name it goes out.</param>
/// <param name="Number">Its number; null for an unnumbered paper.</param>
/// <param name="Day">Its date, a Beijing day.</param>
public sealed record PaperHead(Agency Agency, string? Number, DateOnly Day)
{
    /// <summary>Agency and date below the text.</summary>
    public SignOff Sign => new(Agency.Name, Day);
}

/// <summary>Issues papers: number, frozen text, DOCX and digest are stored with the action that made them.</summary>
internal sealed class PaperIssuer(
    IPaperCatalogue catalogue,
    IAgencies agencies,
    PublicSite site,
    NumberBook numbers,
    IFollowsPapers follower,
    ISignsForms forms,
    PaperForms templates
)
{
    /// <summary>The kind of paper in force on a day.</summary>
    public PaperKind KindOf(string code, DateOnly day) =>
        catalogue.PapersOn(day).FirstOrDefault(each => each.Code == code)
        ?? throw new InvalidOperationException($"law/documents has no row for the paper “{code}”.");

    /// <summary>Adds the paper to the pending change. Its number is taken in the same transaction; a failed act takes none.</summary>
    /// <returns>The paper, and the refusal with which the action has to fail if the agency's template does not fit it.</returns>
    public async Task<(Paper Paper, Refusal? Misfit)> Issue(ModuleDb db, PaperDraft draft, AuditRecord audit, CancellationToken ct)
    {
        var now = db.Now;
        var today = BeijingTime.DayOf(now);
        var kind = KindOf(draft.Code, today);
        var agency = draft.Agency ?? await agencies.FindForDivision(draft.Division, ct) ?? new("", "生态环境局", "环境局", draft.Division, "环", "", "");
        var id = draft.Id ?? NewId.Make();
        var number = draft.Number ?? (kind.NumberWord is null ? null : await numbers.TakeNextNumber(db, agency, kind, id, today.Year, ct));
        if (kind.Numbered && number is null)
            throw new InvalidOperationException($"{draft.Code} is numbered: give it a number_word in law/documents, or pass a number.");
        // The paper's text keeps the number that the party read.
        var registeredNumber = draft.MadeOn is null ? number : await db.ResolveRegisteredNumber(number!, draft.Id, ct);

        var (head, title) = (new PaperHead(agency, number, draft.MadeOn ?? today), draft.Title?.Invoke(kind.Name) ?? kind.Name);
        var draftContent = new PaperContent(draft.Code, agency.Name, title, number, await forms.Sign(draft.Words(head), audit.ObjectId, db, ct));
        var template = draft.MadeOn is null
            ? await PaperTemplate.FindInForce(db, agency.Division, draft.Code, ct)
            : await PaperTemplate.FindUsed(db, draft.HandedOverIn, agency.Division, draft.Code, ct);
        var (content, docx, conflicts) = template is null
            ? new(draftContent, PaperWriter.Write(draftContent, PaperLook.Official, now, BuildCheckAddress(draftContent)), [])
            : templates.Fill(template, draftContent, head, draft.Names, now, BuildCheckAddress);
        var json = content.ToJson();
        var digest = Digest(Encoding.UTF8.GetBytes(json));
        var paper = new Paper
        {
            Id = id,
            OwnerType = audit.ObjectType,
            OwnerId = audit.ObjectId,
            Division = draft.Division,
            Code = draft.Code,
            Title = title,
            Number = registeredNumber,
            ForParty = kind.Served,
            Content = json,
            ContentSha256 = digest,
            TemplateVersion = template is null ? PaperContent.TemplateVersion : $"{PaperContent.TemplateVersion}/{template.Code}/{template.Edition}",
            DocxSha256 = Digest(docx),
            PrintedOn = head.Day,
            IssuedAt = now,
            IssuedBy = db.Caller.PersonId,
            IssuedByName = db.Caller.Name,
            CorrectsId = draft.CorrectsId,
            Guests = draft.Guests,
        };
        db.Add(paper);
        db.Add(new PaperFile { PaperId = id, Docx = docx });
        audit.AddEvidence(
            draft.Code is PaperCode.PenaltyDecision or PaperCode.NoPenaltyDecision or PaperCode.DailyFineDecision ? "decision" : "evidence.add",
            paper.DocxSha256,
            docx.Length
        );
        if (draft.MadeOn is null)
            await follower.OnIssued(db, paper, kind, agency.Name, audit, ct);
        return (paper, conflicts.Count == 0 || draft.MadeOn is not null ? null : RefuseMisfit(title, template!, conflicts));

        string BuildCheckAddress(PaperContent words) => site.CheckAddress(registeredNumber, Digest(Encoding.UTF8.GetBytes(words.ToJson())));
    }

    private static Refusal RefuseMisfit(string title, PaperTemplate template, IReadOnlyList<FormFault> conflicts) =>
        Refusal.Of(
            "template-misfit",
            $"《{title}》不能按本局的模板（第{template.Edition}版）制作：{string.Concat(conflicts.Take(3).Select(each => each.Text))}请法制审核人员在“文书模板”中修改设置，或停用该版本。"
        );

    private static string Digest(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
}
