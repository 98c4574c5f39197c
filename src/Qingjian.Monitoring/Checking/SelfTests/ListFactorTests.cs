using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Monitoring.Checking.SelfTests;

/// <summary>模型盲区: for each factor, the smallest fall that the models would see, and where a hand sample is needed instead.</summary>
internal static class ListFactorTests
{
    internal sealed record Filter(string? EnterpriseId = null, string? OutletId = null);

    /// <param name="SmallestFall">In percent.</param>
    internal sealed record Row(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletId,
        string OutletName,
        string FactorName,
        Sight Sight,
        int? SmallestFall,
        decimal ClueFrom,
        int Days,
        DateTimeOffset At,
        string Advice
    );

    private static readonly ListDefinition<FactorTest, Row> Definition = new(
        "模型盲区",
        Permission.ReadClues,
        ("factor-test.export", "list", "factor-tests"),
        Query
    )
    {
        ToRows = ToRow,
        SearchTexts = [test => test.EnterpriseName, test => test.OutletName, test => test.FactorName],
        DivisionOf = test => test.Division,
        Sort = "enterpriseName",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["enterpriseName"] = test => test.EnterpriseName,
            ["factorName"] = test => test.FactorName,
            ["smallestFall"] = test => test.SmallestFall,
            ["at"] = test => test.At,
        },
        Tabs = new()
        {
            { "blind", "建议手工采样", test => test.Sight == Sight.Blind },
            { "watched", "可识别", test => test.Sight == Sight.Watched },
            { "untested", "未测", test => test.Sight == Sight.Untested },
        },
        ["enterpriseName"] = new("企业", 27),
        ["outletName"] = new("排放口", 18),
        ["factorName"] = new("因子", 14),
        ["sight"] = new("结果", 16),
        ["smallestFall"] = new("可识别的最小降幅（%）", 22) { EmptyText = "未测出" },
        ["advice"] = new("说明", 50),
        ["clueFrom"] = new("线索的阈值", 12),
        ["days"] = new("回放天数", 10),
        ["at"] = new("测试时间"),
    };

    public static void Map(RouteGroupBuilder tests) => Definition.Map<Filter>(tests);

    private static IQueryable<FactorTest> Query(MonitoringDb db, Filter filter) =>
        db.Set<FactorTest>().AsNoTracking().WhereEquals(test => test.EnterpriseId, filter.EnterpriseId).WhereEquals(test => test.OutletId, filter.OutletId);

    private static Row ToRow(FactorTest test) =>
        new(
            test.Id,
            test.EnterpriseId,
            test.EnterpriseName,
            test.Division,
            test.OutletId,
            test.OutletName,
            test.FactorName,
            test.Sight,
            test.SmallestFall,
            test.ClueFrom,
            test.Days,
            test.At,
            Advise(test)
        );

    private static string Advise(FactorTest test) =>
        test.Sight switch
        {
            Sight.Watched => $"数值连续降低{test.SmallestFall}%或更多，一周内大概率会形成线索。",
            Sight.Blind => "数值减半也往往难以发现，建议检查时手工采样比对。",
            _ => $"可用的数据有{test.Days}天，至少须连续生产{SelfTest.MinDays}天。",
        } + (test.UsualPeak is null ? "" : "日常波动较大，线索的阈值已经相应提高。");
}
