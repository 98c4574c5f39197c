using Qingjian.Platform.Audit;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Law;

/// <summary>Some shipped files are the plan or the rule of one province. They hold there, and in the demo city, which shows what they do; nowhere
/// else.</summary>
public sealed class LawPlaces
{
    // The demo city is made at the first start, so its record is among the first of the trail.
    private const int FirstRecords = 1_000;

    private static readonly Dictionary<string, string> Provinces = new(StringComparer.Ordinal)
    {
        ["plan-indicators/2016-01-01.json"] = "50",
        ["plan-indicators/2021-01-01.json"] = "50",
        ["talent-goals/2022-01-01.json"] = "50",
        ["cards/shaanxi/2020-01-01.json"] = "61",
        ["complaint-rewards/2015-01-01.json"] = "61",
    };

    private readonly PlatformDb db;

    internal LawPlaces(PlatformDb db) => this.db = db;

    /// <summary>Says of the path of a law file whether the file holds in a division.</summary>
    public async Task<Func<string, bool>> HoldsIn(string division, CancellationToken stop)
    {
        var demo = await db.Set<AuditRow>()
            .IgnoreQueryFilters()
            .OrderBy(record => record.Position)
            .Take(FirstRecords)
            .AnyAsync(record => record.Kind == "demo.seed", stop);
        return path => demo || !Provinces.TryGetValue(path, out var province) || division.StartsWith(province, StringComparison.Ordinal);
    }
}
