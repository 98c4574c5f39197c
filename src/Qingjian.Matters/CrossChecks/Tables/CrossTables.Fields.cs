namespace Qingjian.Matters.CrossChecks.Tables;

// The kinds of column, and the fields that are worked out from the cells of a row.
internal static partial class CrossTables
{
    private static CrossField Text(string title, string also) => new(title, CrossKind.Text, row => row.Text(title)) { Also = also };

    private static CrossField Code(string title, string also) => new(title, CrossKind.Text, row => row.Code(title)) { Also = also };

    private static CrossField Key(string title, string also) => Code(title, also) with { Required = true, Identifies = true };

    private static CrossField Number(string title, string also) => new(title, CrossKind.Number, row => row.Number(title)) { Also = also };

    private static CrossField Weight(string title, string also) => new(title, CrossKind.Number, row => row.Amount(title, "吨")) { Also = also };

    private static CrossField Degrees(string title, string also) => new(title, CrossKind.Number, row => row.Degrees(title)) { Also = also };

    private static CrossField Day(string title, string also) => new(title, CrossKind.Day, row => row.Day(title)) { Also = also };

    private static CrossField PeriodStartDay(string title, string also) => new(title, CrossKind.Day, row => row.Period(title)?.First) { Also = also };

    private static CrossField Clock(string title, string also, string day) => new(title, CrossKind.Day, row => row.Clock(title, day)) { Also = also };

    private static CrossField TermStart() =>
        new("有效期自", CrossKind.Day, row => row.TermStart("有效期自", "有效期至")) { Also = "有效期起 有效期开始 起始日期 开始日期 转移开始日期" };

    private static CrossField TermEnd() =>
        new("有效期至", CrossKind.Day, row => row.TermEnd("有效期至"))
        {
            Also = "有效期限 有效期 有效期止 截止日期 结束日期 转移期限 转移结束日期",
            Hint = "也可以把起止日期写在这一格里。",
        };

    private static CrossField Period(string title, string also, string? month = null) =>
        new(title, CrossKind.Text, row => row.Text(title) is { } text ? $"{text} {(month is null ? "" : row.Text(month))}".Trim() : null)
        {
            Also = also,
            Hint = "一天、一个月、一个季度或者一年。",
            Required = true,
        };

    private static CrossField Start(string title, string? month = null) =>
        Derived("起", CrossKind.Day, row => row.Period(title, month)?.First) with
        {
            Identifies = true,
        };

    private static CrossField End(string title, string? month = null) =>
        Derived("止", CrossKind.Day, row => row.Period(title, month)?.Last) with
        {
            Identifies = true,
        };

    private static CrossField HelperColumn(string title, string also, string hint = "") => new(title, CrossKind.Text, null) { Also = also, Hint = hint };

    private static CrossField Derived(string name, CrossKind kind, Func<CrossCells, object?>? read = null) =>
        new(name, kind, read ?? (_ => null)) { Derived = true };

    // The scale may be in drums, or split by method in one cell. Such a licence has none that can be compared.
    private static object? YearlyScale(CrossCells row) =>
        Scale().Match(row.RawText("核准规模（吨/年）")) is { Success: true } scale && row.RawText(CrossCells.Unit) is "" or "吨" or "吨/年" or "t" or "t/a"
            ? double.Parse(scale.Groups["number"].Value, NumberStyles.Number, CultureInfo.InvariantCulture) * (scale.Groups["many"].Success ? 10_000 : 1)
            : null;

    private static IEnumerable<Dictionary<string, object?>> CodesOfLicence(CrossCells row)
    {
        var ranges = WasteCodes.ParseCoveredRanges(row.RawText("核准类别"));
        if (ranges.Count == 0 && row.RawText("核准类别").Length > 0)
            row.Fault("核准类别", "没有读到废物类别或者代码，请写成HW08或者900-214-08。");
        return ranges.Select(range => new Dictionary<string, object?>(row.Values) { ["最小代码号"] = range.From, ["最大代码号"] = range.To });
    }

    // Those who took a sample were at its place, and at the laboratory when they handed it in.
    private static IEnumerable<Dictionary<string, object?>> PresencesAt(CrossCells row)
    {
        var people = row.People("采样人员").ConvertAll(name => (Key: $"{CrossRow.Digest(name):x}", Word: $"采样人员{CrossCells.MaskName(name)}"));
        var instruments = (row.Values["仪器编号"] as string ?? "").Split([',', '、', ';'], StringSplitOptions.RemoveEmptyEntries).Take(10);
        if (row.Values["采样开始"] is { } start)
            foreach (var one in people.Concat(instruments.Select(number => (number, $"仪器{number}"))))
                yield return ToPresenceRow(one, start, row.Values["采样结束"] ?? start, 0, row.Values["点位经度"], row.Values["点位纬度"]);
        if (row.Values["交样时间"] is { } handedInAt)
            foreach (var one in people)
                yield return ToPresenceRow(one, handedInAt, handedInAt, 1, row.Degrees("实验室经度"), row.Degrees("实验室纬度"));
        // Without a time or a name it is counted among the rows that cannot be judged.
        if (row.Values["采样开始"] is null || people.Count + instruments.Count() == 0)
            yield return [];

        static Dictionary<string, object?> ToPresenceRow(
            (string Key, string Word) one,
            object from,
            object to,
            double inLaboratory,
            object? east,
            object? north
        ) =>
            new()
            {
                ["人或仪器"] = one.Key,
                ["称呼"] = one.Word,
                ["开始时间"] = from,
                ["结束时间"] = to,
                ["在实验室"] = inLaboratory,
                ["所在经度"] = east,
                ["所在纬度"] = north,
            };
    }

    private static bool IsWholeMinute(object? moment) => moment is double at && Math.Round(at * 86_400) % 60 == 0;

    private static string? NormaliseMethod(string? text)
    {
        return text switch
        {
            null => null,
            _ when ContainsAny("JZJS", "加载", "LUG") => "加载减速",
            _ when ContainsAny("ZYJS", "自由") => "自由加速",
            _ when ContainsAny("VMAS", "瞬态") => "简易瞬态",
            _ when ContainsAny("ASM", "稳态") => "稳态工况",
            _ when ContainsAny("SDS", "怠速") => "双怠速",
            _ => text,
        };

        bool ContainsAny(params string[] words) => words.Any(word => text.Contains(word, StringComparison.Ordinal));
    }

    private static string? NormaliseResult(string? text) =>
        text switch
        {
            "通过" or "检验合格" or "检测合格" => "合格",
            "不通过" or "未通过" or "检验不合格" or "检测不合格" => "不合格",
            _ => text,
        };

    [GeneratedRegex("作废|撤销|取消|计划|草稿|待移出|未移出|待出厂|待运输")]
    private static partial Regex NotShipped();

    [GeneratedRegex(@"^(?<number>[0-9][0-9,]{0,11}(\.[0-9]+)?) ?(?<many>万)?(吨|t)?(/年|/a|每年)?$")]
    private static partial Regex Scale();

    [GeneratedRegex(@"^[0-9]+(\.[0-9]+)?$")]
    private static partial Regex PlainFigure();
}
