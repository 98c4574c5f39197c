using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Complaints;

/// <summary>Reads an order that was copied from a hotline's platform, by the labels in it. Uncertain fields stay empty, and nothing is stored.</summary>
internal static partial class ReadOrderText
{
    internal sealed record Request([FormField("工单原文", MaxLength = 10_000)] string Text);

    /// <param name="Notes">What stood there and could not be read.</param>
    /// <param name="Secret">The caller has asked for secrecy or a reward.</param>
    /// <param name="Unsure">Text that may belong to the story but may identify the caller. It goes into no field until a person has decided; null for
    /// none.</param>
    internal sealed record Order(
        Channel? Channel,
        string? OuterNumber,
        DateTimeOffset? ReceivedAt,
        DateTimeOffset? OuterDueAt,
        Nuisance? Kind,
        string? Division,
        string? Place,
        string? Text,
        string? Name,
        string? Phone,
        IReadOnlyList<string> Notes,
        bool Secret = false,
        IReadOnlyList<UnsurePiece>? Unsure = null
    );

    /// <param name="Label">Empty where it had none.</param>
    internal sealed record UnsurePiece(string Label, string Value);

    public static void Map(RouteGroupBuilder complaints) =>
        complaints.MapPost("/read-order", Handle).Requires(Permission.TakeComplaints).WithSummary("读出粘贴的热线工单里的各项内容，不保存");

    private static Outcome<Order> Handle([Validated] Request request, MattersDb db, IDivisions divisions) =>
        Read(request.Text, [.. divisions.Counties(db.Caller.DivisionCode)]);

    /// <param name="pasted">As it was copied.</param>
    /// <param name="counties">Those of the reader's area.</param>
    internal static Order Read(string pasted, IReadOnlyList<Division> counties)
    {
        var all = OrderFields.Parse(pasted);
        var fields = all.FindAll(field => field.Value.Length > 0);
        if (
            fields.Where(field => field is { Part: OrderPart.Number, Label: "工单编号" or "工单号" }).DistinctBy(field => field.Value).Count() > 1
            || fields.Where(field => field.Part == OrderPart.Story).CountBy(field => field.Label).Any(same => same.Value > 1)
        )
            return new(
                Channel: null,
                OuterNumber: null,
                ReceivedAt: null,
                OuterDueAt: null,
                Kind: null,
                Division: null,
                Place: null,
                Text: null,
                Name: null,
                Phone: null,
                ["粘贴的内容包含多张工单。请逐张粘贴，或用“导入工单”。"]
            );
        List<string> notes = [];
        List<UnsurePiece> unsure = [];
        var (text, place) = (ExtractStory(all, unsure) ?? FirstLineOf(OrderPart.Title), FirstLineOf(OrderPart.Place));
        if (place is null && fields.FindIndex(field => field.Part == OrderPart.Address) is >= 0 and var address)
        {
            // An address next to the caller's details is just as often his home.
            if (
                address > 0
                && fields[address - 1].Part is OrderPart.Name or OrderPart.Phone or OrderPart.Unknown or OrderPart.Unread
                && fields[address - 1].Label != ""
            )
                unsure.Add(new(fields[address].Label, FirstLineOf(OrderPart.Address) ?? ""));
            else
                place = FirstLineOf(OrderPart.Address);
        }
        if (FirstLineOf(OrderPart.Home) is { } home && HouseNumber().IsMatch(home))
        {
            text = text?.Replace(home, InformantMask.Hidden, StringComparison.Ordinal);
            if (place?.Contains(home, StringComparison.Ordinal) == true)
            {
                unsure.Add(new("事发地点（与来电人住址相同）", place));
                place = null;
            }
        }
        var origin = FirstLineOf(OrderPart.Channel) ?? (all is [{ Label: "" } heading, _, ..] ? heading.Value : "");
        var (name, phone) = (FirstLineOf(OrderPart.Name), FirstLineOf(OrderPart.Phone)?.Split(Stops)[0]);
        if (NameAndPhone().Match(name ?? "") is { Success: true } both)
            (name, phone) = (both.Groups["name"].Value, phone ?? both.Groups["phone"].Value);
        name = name?.Split(Stops)[0];
        if (phone is not null && !UserInput.ReadPhone(phone).Try(out _, out _))
        {
            notes.Add("电话不完整，未填入。");
            phone = null;
        }
        if (text is null)
            notes.Add("未识别到反映内容。");
        // 大气污染 alone does not say which kind.
        var classKinds =
            FirstLineOf(OrderPart.Class) is { } named && !named.EndsWith("大气污染", StringComparison.Ordinal) ? ComplaintKinds.FromClassName(named) : [];
        return new(
            origin.Contains("12345", StringComparison.Ordinal) ? Channel.CityLine
                : origin.Contains("12369", StringComparison.Ordinal) ? Channel.Hotline
                : null,
            FirstLineOf(OrderPart.Number) is { } number && Serial().Match(UserInput.ToHalfWidth(number)) is { Success: true } serial ? serial.Value : null,
            ParseInstant(FirstLineOf(OrderPart.Handed) ?? FirstLineOf(OrderPart.Called), "收到时间", BeijingTime.StartOf),
            ParseInstant(FirstLineOf(OrderPart.Due), "办理期限", BeijingTime.EndOf),
            classKinds is [var kind] ? kind : ComplaintKinds.FromDescription($"{FirstLineOf(OrderPart.Title)}，{text}"),
            FindCounty(FirstLineOf(OrderPart.County)) ?? FindCounty(place),
            place,
            text,
            name,
            phone,
            notes,
            InformantClauses.AsksSecrecyOrReward(string.Join('\n', fields.Select(field => $"{field.Label}：{field.Value}"))),
            unsure.Count > 0 ? [.. unsure.Distinct()] : null
        );

        // 工单编号 says more than 编号, and the number to call back more than that of the call.
        string? FirstLineOf(OrderPart part) =>
            fields
                .Where(field => field.Part == part)
                .OrderBy(field =>
                    field.Label is "工单编号" or "工单号" or "联系电话" ? 0
                    : field.Label.Length > 2 && field.Label != "联系人" ? 1
                    : 2
                )
                .Select(field => field.Value.Split('\n', '\t')[0].Trim(TrimChars))
                .FirstOrDefault(line => line.Length > 0);

        string? FindCounty(string? rawText) =>
            counties.Where(county => rawText?.Contains(county.Name, StringComparison.Ordinal) == true).ToList() is [var only] ? only.Code : null;

        DateTimeOffset? ParseInstant(string? typed, string word, Func<DateOnly, DateTimeOffset> ofDay)
        {
            if (typed is null)
                return null;
            var rawText = typed.TrimEnd('前');
            if (UserInput.HasTimeOfDay(rawText) && UserInput.ReadMoment(rawText).Try(out var clock, out _))
                return BeijingTime.InstantOf(clock);
            if (!UserInput.HasTimeOfDay(rawText) && UserInput.ReadDay(rawText).Try(out var day, out _))
                return ofDay(day);
            notes.Add($"{word}“{typed}”不是完整的日期，请自行填写。");
            return null;
        }
    }

    // Only text that certainly belongs to the story goes into it. Uncertain parts are left to a person.
    private static string? ExtractStory(List<OrderField> fields, List<UnsurePiece> unsure)
    {
        var storyField = fields.Where(field => field is { Part: OrderPart.Story, Value.Length: > 0 }).MinBy(field => field.Label.Length > 2 ? 0 : 1);
        storyField ??= fields.Find(field => field is { Label: "市民诉求" or "主要诉求" or "具体诉求" or "诉求", Value.Length: > 0 });
        // An unlabelled opening text can be the story, but the cells of a row that did not fit its headings cannot.
        if (storyField is null && fields is [{ Label: "", Value.Length: > 0 } first, .. var rest] && rest.TrueForAll(field => field.Label.Length > 0))
            storyField = rest.Count == 0 || SplitPieces(first.Value).Exists(IsSentence) ? first : null;
        if (storyField is null)
        {
            unsure.AddRange(fields.Where(field => field.Value.Length > 0 && field.Part is OrderPart.Unknown or OrderPart.Addition).Select(ToUnsurePiece));
            return null;
        }
        var at = fields.FindIndex(field => ReferenceEquals(field, storyField));
        // If the previous label has no value, the story's text may begin with the values of earlier labels.
        var story = TakeSentences(storyField, beginsSurely: storyField.Label.Length > 0 && !(at > 1 && fields[at - 1].Value.Length == 0), unsure);
        var adjoins = true;
        foreach (var field in fields.Skip(at + 1))
        {
            if (field.Part is OrderPart.Addition or OrderPart.Story && field.Value.Length > 0)
                story.Add($"{field.Label}：{string.Join('\n', TakeSentences(field, beginsSurely: true, unsure))}");
            else if (field is { Part: OrderPart.Unknown, Value.Length: > 0 } && (adjoins || field.Inline))
                unsure.Add(ToUnsurePiece(field));
            else if (adjoins && field.Inline && field.Value.Trim(TrimChars).Split(Stops, 2) is [_, var further])
                unsure.Add(new("", further));
            adjoins &= field.Inline || field.Part is OrderPart.Addition or OrderPart.Unknown;
        }
        return story.Count == 0 ? null : string.Join('\n', story).TrimEnd('，', ',', '；', ';', '|', ' ', '（', '(');
    }

    // A line that is no sentence may be a label that nobody knows, a name or an address, and ends the story.
    private static List<string> TakeSentences(OrderField field, bool beginsSurely, List<UnsurePiece> unsure)
    {
        var pieces = SplitPieces(field.Value);
        var from = beginsSurely || pieces.Count == 1 ? 0 : pieces.TakeWhile(piece => !IsSentence(piece)).Count();
        List<string> kept = [.. pieces.Skip(from).TakeWhile((piece, at) => at == 0 || IsSentence(piece))];
        unsure.AddRange(pieces.Take(from).Concat(pieces.Skip(from + kept.Count)).Select(piece => new UnsurePiece("", piece)));
        return kept;
    }

    // A row without its headings begins with its number.
    private static List<string> SplitPieces(string text) =>
        [
            .. (RowStart().IsMatch(text) ? CellEnd() : PieceEnd())
                .Split(text.TrimEnd(',', '}') is ['"', .. var quoted, '"'] ? quoted : text)
                .Select(piece => piece.Trim())
                .Where(piece => piece.Length > 0),
        ];

    private static bool IsSentence(string piece) => Sentence().IsMatch(piece) && !OnlyAddress().IsMatch(piece);

    private static UnsurePiece ToUnsurePiece(OrderField field) => new(field.Label, field.Value.Trim('，', ',', '；', ';'));

    private static readonly char[] Stops = ['，', ',', '；', ';', '。'],
        TrimChars = [.. Stops, ' ', '　', '|', '"', '}'];

    [GeneratedRegex(@"[\n\t|]|(?<=[。！？!?])[ 　]+")]
    private static partial Regex PieceEnd();

    [GeneratedRegex(@"^[A-Za-z0-9_-]{8,}[\s,，;；]")]
    private static partial Regex RowStart();

    [GeneratedRegex(@"[\s,，;；|]+")]
    private static partial Regex CellEnd();

    [GeneratedRegex(@"^.{4,}(?:[，。；！？,;!?]|[：:]$)|^[(（]?[0-9一二三四五六七八九十]{1,2}[.、．)）]\p{Lo}|[烟尘臭噪]|[污废]水|污染|排放|扰民|垃圾|异味")]
    private static partial Regex Sentence();

    [GeneratedRegex(@"^[^，,。]*(?:[0-9一二三四五六七八九十](?:号楼?|[栋幢室组户]|单元)[0-9]*|[村区路街苑园])。?$")]
    private static partial Regex OnlyAddress();

    [GeneratedRegex("[0-9]|[一二三四五六七八九十](?:号|[栋幢室组]|单元)")]
    private static partial Regex HouseNumber();

    [GeneratedRegex(@"^(?<name>\D+?)[\s，,（(]*(?:(?:联系)?电话|手机)?[:：]?(?<phone>\d[\d *-]{6,})[)）]?$", RegexOptions.ExplicitCapture)]
    private static partial Regex NameAndPhone();

    [GeneratedRegex(@"^(?=\S*\d)[A-Za-z0-9_-]{4,60}(?=\s|$)")]
    private static partial Regex Serial();
}
