using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>All checks of hours over one outlet: its series, and what the program knows besides them.</summary>
internal sealed class LookAtOutlet(GatherSeries gather, GatherBeside beside, GatherPower power, ReadOutages outages)
{
    private ExcusedHours? excused;

    /// <param name="duties">The outlet with its factors on the last day.</param>
    /// <param name="from">First hour that is looked at, Beijing clock.</param>
    /// <param name="until">Hour after the last.</param>
    /// <param name="stops">Accepted marks that say stopped.</param>
    /// <param name="rule">The settings in force.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>The checked series and the hits; a fault of several factors at once is reported once.</returns>
    public async Task<(GatheredOutlet Gathered, IReadOnlyList<PatternHit> Hits)> RunChecks(
        OutletDuties duties,
        DateTime from,
        DateTime until,
        IReadOnlyList<Mark> stops,
        PatternRule rule,
        CancellationToken ct
    )
    {
        var gathered = gather.Load(duties, from, until, stops);
        if (gathered.Factors.Count == 0)
            return (gathered, []);
        var (electricity, besideData) = (await power.LoadPower(duties.Outlet, from, until, ct), await beside.Load(duties, gathered, until, ct));
        excused ??= await outages.LoadExcusedHours(ct);
        besideData = besideData with { Silences = [.. besideData.Silences.Where(since => !excused.Touches(since))] };
        gathered = gathered with
        {
            Factors =
            [
                .. gathered.Factors.Select(series => excused.MarkExcused(duties.Outlet.Id, besideData.WithDetectionLimit(electricity.WithPower(series)))),
            ],
        };
        var hits = FindPatterns.FindHits(gathered.Factors, from, rule);
        var others = besideData
            .FindHits(gathered.Factors, hits, rule)
            .Concat(Visits.FindAfterMaintenance(gathered.Factors, besideData.Works, from, rule))
            .Concat(electricity.FindHits(gathered, from, rule))
            .Where(hit => hit.To > from || hit.Code == BesideOutlet.ManualCheckCode);
        return (gathered, FindPatterns.MergeAcrossFactors([.. hits, .. others]));
    }
}
