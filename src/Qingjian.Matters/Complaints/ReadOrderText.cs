using Qingjian.Platform.Masking;

namespace Qingjian.Matters.Complaints;

/// <summary>Reads an order that was copied from a hotline's platform, by the labels in it. What is not sure stays empty, and nothing is kept.</summary>
internal static partial class ReadOrderText
{
    // 联系地址 and the like are the caller's home. They are known so that they end the field before them, and are not read.
    private const string Numbers = "工单编号|工单号|受理编号|诉求编号|流水号|编号",
        Handed = "派单时间|派发时间|交办时间|转办时间|接收时间|收到时间",
        Called = "来电时间|受理时间|诉求时间|登记时间",
        Dues = "办理期限|办理时限|办结期限|办结时限|截止时间|截止日期|回复期限|处理时限|要求完成时间|到期时间",
        Names = "来电人姓名|诉求人姓名|市民姓名|来电人|诉求人|反映人|投诉人|举报人|联系人|姓名",
        Phones = "联系电话|来电号码|联系方式|手机号码|手机号|回复电话|电话",
        Counties = "所属区县|所在区县|所属区域|事发区域|区县",
        Places = "事发地点|事发地址|问题地址|问题点位|详细地址|地点|地址",
        Classes = "问题分类|问题类别|事项分类|内容分类|污染类型|诉求分类",
        Titles = "工单标题|诉求标题|标题",
        Texts = "诉求内容|工单内容|反映内容|投诉内容|举报内容|来电内容|主要内容|问题描述|内容",
        Channels = "工单来源|来源渠道|诉求来源|渠道|来源",
        Unread =
            "联系地址|家庭住址|家庭地址|居住地址|住址|身份证号|性别|是否保密|是否回访|紧急程度|工单类型|诉求类型|业务类型|承办单位|承办部门|派单意见|交办意见|办理要求|受理人|话务员|备注";

    internal sealed record Request([Asks("工单原文", Most = 10_000)] string Text);

    /// <param name="Notes">What stood there and could not be read.</param>
    /// <param name="Secret">The caller has asked for secrecy or a reward.</param>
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
        bool Secret = false
    );

    public static void Map(RouteGroupBuilder complaints) => complaints.MapPost("/read-order", Handle).Requires(Duty.TriageClues);

    private static Results<Ok<Order>, ProblemHttpResult> Handle(Request request, MattersDb db, IDivisions divisions) =>
        AskedFields.Fault(request) is { } fault ? fault.ToProblem() : TypedResults.Ok(Read(request.Text, [.. divisions.Counties(db.Caller.DivisionCode)]));

    /// <param name="pasted">As it was copied.</param>
    /// <param name="counties">Those of the reader's area.</param>
    internal static Order Read(string pasted, IReadOnlyList<Division> counties)
    {
        var marks = Label().Matches(pasted);
        var fields = marks
            .Select(
                (mark, at) =>
                    (
                        Label: mark.Groups["label"].Value,
                        Value: pasted[(mark.Index + mark.Length)..(at + 1 < marks.Count ? marks[at + 1].Index : pasted.Length)].Trim()
                    )
            )
            .Where(field => field.Value.Length > 0)
            .ToList();
        List<string> notes = [];
        if (Line(Numbers) is not null && fields.Where(field => field.Label is "工单编号" or "工单号").DistinctBy(field => field.Value).Count() > 1)
            return new(null, null, null, null, null, null, null, null, null, null, ["这里有几张工单。请一张一张粘贴，或者用“导入工单”。"]);
        var (text, place) = (Whole(Texts) ?? Line(Titles) ?? (marks.Count == 0 ? pasted.Trim() : null), Line(Places));
        var origin = Line(Channels) ?? (marks.Count > 0 ? pasted[..marks[0].Index] : "");
        var (name, phone) = (Line(Names), Line(Phones));
        if (NameAndPhone().Match(name ?? "") is { Success: true } both)
            (name, phone) = (both.Groups["name"].Value, phone ?? both.Groups["phone"].Value);
        if (phone is not null && !Typed.Phone(phone).Try(out _, out _))
        {
            notes.Add("电话不完整，没有填入。");
            phone = null;
        }
        // 大气污染 alone does not say which kind.
        var classed = Line(Classes) is { } named && !named.EndsWith("大气污染", StringComparison.Ordinal) ? ComplaintKinds.OfClass(named) : [];
        return new(
            origin.Contains("12345", StringComparison.Ordinal) ? Channel.CityLine
                : origin.Contains("12369", StringComparison.Ordinal) ? Channel.Hotline
                : null,
            Line(Numbers) is { } number && Serial().Match(Typed.Narrow(number)) is { Success: true } serial ? serial.Value : null,
            Instant(Line(Handed) ?? Line(Called), "收到时间", BeijingTime.StartOf),
            Instant(Line(Dues), "办理期限", BeijingTime.EndOf),
            classed is [var kind] ? kind : ComplaintKinds.OfStory($"{Line(Titles)}，{text}"),
            County(Line(Counties)) ?? County(place),
            place,
            text,
            name,
            phone,
            notes,
            InformantClauses.AsksSecrecyOrReward(pasted)
        );

        string? Whole(string labels) =>
            labels.Split('|').SelectMany(label => fields.Where(field => field.Label == label)).Select(field => field.Value).FirstOrDefault();

        string? Line(string labels) =>
            Whole(labels)?.Split('\n', '\t')[0].Trim(' ', '\r', '　', '，', ',', '；', ';', '。') is { Length: > 0 } line ? line : null;

        string? County(string? said) =>
            counties.Where(county => said?.Contains(county.Name, StringComparison.Ordinal) == true).ToList() is [var only] ? only.Code : null;

        DateTimeOffset? Instant(string? typed, string word, Func<DateOnly, DateTimeOffset> ofDay)
        {
            if (typed is null)
                return null;
            var said = typed.TrimEnd('前');
            if (Typed.HasClock(said) && Typed.Moment(said).Try(out var clock, out _))
                return BeijingTime.InstantOf(clock);
            if (!Typed.HasClock(said) && Typed.Day(said).Try(out var day, out _))
                return ofDay(day);
            notes.Add($"{word}“{typed}”不是完整的日期，请自己填写。");
            return null;
        }
    }

    private const string Known = $"{Unread}|{Numbers}|{Handed}|{Called}|{Dues}|{Names}|{Phones}|{Counties}|{Places}|{Classes}|{Titles}|{Texts}|{Channels}";

    // A label begins a line or a cell and ends in a colon or a tab, or stands in brackets. Inside a sentence it is part of the story.
    [GeneratedRegex($@"(?<=^|\s)(?<label>{Known})[ 　]*[:：\t]|[【\[](?<label>{Known})[】\]][:：]?", RegexOptions.ExplicitCapture)]
    private static partial Regex Label();

    [GeneratedRegex(@"^(?<name>\D+?)[\s，,（(]*(?:(?:联系)?电话|手机)?[:：]?(?<phone>\d[\d *-]{6,})[)）]?$", RegexOptions.ExplicitCapture)]
    private static partial Regex NameAndPhone();

    [GeneratedRegex(@"^(?=\S*\d)[A-Za-z0-9_-]{4,60}(?=\s|$)")]
    private static partial Regex Serial();
}
