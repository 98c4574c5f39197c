using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>核查目录, for officers and, without its thresholds, for enterprises.</summary>
internal static class ListCatalogue
{
    /// <param name="Group">What is looked at.</param>
    /// <param name="Medium">Only checks of this medium or of both.</param>
    internal sealed record Filter([Offered("对象")] EnumParameter<CheckGroup>? Group = null, EnumParameter<Medium>? Medium = null);

    internal sealed record Row(
        string Code,
        CheckGroup Group,
        string GroupWord,
        string Name,
        Severity Severity,
        Medium? Medium,
        string Means,
        string Cure,
        string Source,
        string TrustWord,
        int Version,
        DateOnly? Since,
        string Thresholds,
        string Needs,
        IReadOnlyList<CheckVersion> Versions
    );

    private static readonly ListDefinition<Row, Row> Definition = new("核查目录", Permission.ReadVerdicts, ("check.export", "list", "checks"), ListRows)
    {
        SearchNumbers = [r => r.Code],
        SearchTexts = [r => r.Name, r => r.Means, r => r.Cure],
        Sort = "place",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["place"] = r => (int)r.Group * 1000,
            ["code"] = r => r.Code,
            ["name"] = r => r.Name,
            ["severity"] = r => (int)r.Severity,
            ["group"] = r => (int)r.Group,
            ["since"] = r => r.Since,
        },
        Tabs = new Tabs<Row, Severity>(r => r.Severity),
        ["name"] = new("核查", 33),
        ["code"] = new("代码", 19),
        ["severity"] = new("严重程度") { FormatAs = CellKind.State },
        ["groupWord"] = new("对象", 14) { SortsBy = "group" },
        ["medium"] = new(
            "介质",
            r =>
                r.Medium switch
                {
                    Medium.Air => "废气",
                    Medium.Water => "废水",
                    _ => "废气、废水",
                },
            14
        )
        {
            Hidden = true,
        },
        ["means"] = new("含义", 43),
        ["cure"] = new("处理建议", 34),
        ["thresholds"] = new("阈值", 29) { Hidden = true },
        ["needs"] = new("运行条件", 31) { EmptyText = "收到数据即核查", Hidden = true },
        ["source"] = new("依据", 26) { Hidden = true },
        ["trustWord"] = new("可信度", 14) { Hidden = true },
        ["version"] = new("版本", 10) { Hidden = true },
        ["since"] = new("适用数据日期起") { EmptyText = "随程序", Hidden = true },
    };

    public static void Map(RouteGroupBuilder checks) => Definition.Map<Filter>(checks);

    private static List<Row> ListRows(Filter filter, Rulebook book, CallerContext caller)
    {
        var rows = CheckCatalogue
            .ListEntries(book)
            .Select(entry => entry.RedactFor(caller.Current, book))
            .Select(entry => new Row(
                entry.Code,
                entry.Group,
                entry.Group.InChinese(),
                entry.Name,
                entry.Severity,
                entry.Medium,
                entry.Means,
                entry.Cure,
                entry.Source,
                entry.TrustWord,
                entry.Versions[^1].Number,
                entry.Versions[^1].From,
                entry.Versions[^1].Thresholds,
                caller.Current.KnowsThresholds || entry.Needs.Length == 0 ? entry.Needs : WithoutThresholds.Withheld,
                entry.Versions
            ))
            .AsQueryable()
            .WhereEquals(row => row.Group, filter.Group);
        if (filter.Medium is { Value: var medium })
            rows = rows.Where(row => row.Medium == null || row.Medium == medium);
        return [.. rows];
    }
}
