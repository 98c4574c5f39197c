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
    public async Task<(GatheredOutlet Gathered, IReadOnlyList<PatternHit> Hits)> Over(
        OutletDuties duties,
        DateTime from,
        DateTime until,
        IReadOnlyList<Mark> stops,
        PatternRule rule,
        CancellationToken ct
    )
    {
        var gathered = gather.Of(duties, from, until, stops);
        if (gathered.Factors.Count == 0)
            return (gathered, []);
        var (electricity, known) = (await power.Of(duties.Outlet, from, until, ct), await beside.Of(duties, gathered, until, ct));
        excused ??= await outages.Excused(ct);
        known = known with { Silences = [.. known.Silences.Where(since => !excused.Touches(since))] };
        gathered = gathered with { Factors = [.. gathered.Factors.Select(series => excused.Mark(duties.Outlet.Id, known.Beside(electricity.Beside(series))))] };
        var hits = FindPatterns.In(gathered.Factors, from, rule);
        var others = known
            .Hits(gathered.Factors, hits, rule)
            .Concat(Visits.AfterMaintenance(gathered.Factors, known.Works, from, rule))
            .Concat(electricity.Hits(gathered, from, rule))
            .Where(hit => hit.To > from || hit.Code == BesideOutlet.Manual);
        return (gathered, FindPatterns.SaidOnce([.. hits, .. others]));
    }
}
