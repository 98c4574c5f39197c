namespace Qingjian.Platform.Core.Law;

/// <summary>Some shipped files are the plan or the rule of one province. They apply only in that province.</summary>
public static class LawPlaces
{
    private static readonly Dictionary<string, string> ProvinceByPath = new(StringComparer.Ordinal)
    {
        ["plan-indicators/2016-01-01.json"] = "50",
        ["plan-indicators/2021-01-01.json"] = "50",
        ["case-sources/2022-01-01.json"] = "50",
        ["talent-goals/2022-01-01.json"] = "50",
        ["cards/shaanxi/2020-01-01.json"] = "61",
        ["complaint-rewards/2015-01-01.json"] = "61",
    };

    /// <summary>Returns a test of whether the law file at a path applies in a division.</summary>
    public static Func<string, bool> AppliesIn(string division) =>
        path => !ProvinceByPath.TryGetValue(path, out var province) || division.StartsWith(province, StringComparison.Ordinal);
}
