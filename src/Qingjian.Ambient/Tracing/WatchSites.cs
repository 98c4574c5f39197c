using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Traces each rise of an air station or a river section once, and follows it while it lasts and nobody has acted.</summary>
[Job("发现站点升高并溯源")]
internal sealed class WatchSites(AmbientDb db, ISites sites, TracingLaw law, BeginTrace begin, Workflow<SourceTrace> workflow, WatchSites.LastSeen pace)
    : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    /// <summary>How many values of its last hours each site had when this process last looked at it.</summary>
    internal sealed class LastSeen : Dictionary<string, (int Values, DateTimeOffset Latest)>;

    public async Task Run(CancellationToken ct)
    {
        var (now, rules) = (db.Now, law.At(db.Now).Body);
        var watched = (await sites.All(ct)).Where(site => site is { Closed: false, Kind: SiteKind.Air or SiteKind.Water }).ToDictionary(site => site.Id);
        if (watched.Count == 0)
            return;
        var since = now.AddHours(-rules.Watching.WatchedHours);
        var recentReadings = await sites.Readings(watched.Keys, SitePeriod.Hour, now.AddHours(-2 * rules.Watching.JoinsHours), now, ct);
        foreach (var siteReadings in recentReadings.GroupBy(reading => reading.SiteId))
        {
            var mark = (siteReadings.Sum(reading => reading.Values.Count), siteReadings.Max(reading => reading.At));
            if (pace.GetValueOrDefault(siteReadings.Key) == mark)
                continue;
            var site = watched[siteReadings.Key];
            var readings = await sites.Readings([site.Id], SitePeriod.Hour, since.AddHours(-rules.SiteRise.PastHours), now, ct);
            foreach (var factor in TraceQuestion.FactorsOf(site, sites, rules))
            foreach (var (first, until) in Rises.FindRises(readings.ToCurve(factor.Code), since, rules.FactorOf(factor.Code)!.LeastRise, rules))
                await TraceOrExtend(new(site, factor, first, until), rules, ct);
            pace[siteReadings.Key] = mark;
        }
    }

    private async Task TraceOrExtend(TraceQuestion rise, TracingRules rules, CancellationToken ct)
    {
        var existing = await db
            .Traces.Where(trace =>
                trace.SiteId == rise.Site.Id && trace.FactorCode == rise.Factor.Code && trace.FromAt < rise.Until && trace.UntilAt > rise.From
            )
            .OrderByDescending(trace => trace.UntilAt)
            .FirstOrDefaultAsync(ct);
        try
        {
            if (existing is null)
                await begin.CreateTrace(rise, "发现站点升高", ct);
            else if (
                existing.State is TraceState.Open or TraceState.Regional
                && existing.UntilAt < rise.Until
                && (rise.Until - existing.FromAt).TotalHours <= rules.Watching.LongestHours
            )
                await workflow.Run<ProlongTrace, ProlongTrace.Extension>(existing, new(rise.Until), ct);
        }
        catch (DbUpdateException)
        {
            // Another process, or a person, saved first.
        }
        await db.DiscardChanges();
    }
}
