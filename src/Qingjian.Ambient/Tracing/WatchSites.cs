using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Traces each rise of an air station or a river section once, and follows it while it lasts and nobody has acted.</summary>
[Job("发现站点升高并溯源")]
internal sealed class WatchSites(AmbientDb db, ISites sites, TracingLaw law, BeginTrace begin, Workflow<SourceTrace> workflow, WatchSites.Pace pace) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    /// <summary>How many values of its last hours each site had when this process last looked at it.</summary>
    internal sealed class Pace : Dictionary<string, (int Values, DateTimeOffset Latest)>;

    public async Task Run(CancellationToken ct)
    {
        var (now, rules) = (db.Now, law.At(db.Now).Body);
        var watched = (await sites.All(ct)).Where(site => site is { Closed: false, Kind: SiteKind.Air or SiteKind.Water }).ToDictionary(site => site.Id);
        if (watched.Count == 0)
            return;
        var since = now.AddHours(-rules.Watching.WatchedHours);
        var lately = await sites.Readings(watched.Keys, SitePeriod.Hour, now.AddHours(-2 * rules.Watching.JoinsHours), now, ct);
        foreach (var sent in lately.GroupBy(reading => reading.SiteId))
        {
            var mark = (sent.Sum(reading => reading.Values.Count), sent.Max(reading => reading.At));
            if (pace.GetValueOrDefault(sent.Key) == mark)
                continue;
            var site = watched[sent.Key];
            var readings = await sites.Readings([site.Id], SitePeriod.Hour, since.AddHours(-rules.SiteRise.PastHours), now, ct);
            foreach (var factor in TraceQuestion.FactorsOf(site, sites, rules))
            foreach (var (first, until) in Rises.In(readings.Curve(factor.Code), since, rules.FactorOf(factor.Code)!.LeastRise, rules))
                await Follow(new(site, factor, first, until), rules, ct);
            pace[sent.Key] = mark;
        }
    }

    private async Task Follow(TraceQuestion rise, TracingRules rules, CancellationToken ct)
    {
        var known = await db
            .Traces.Where(trace =>
                trace.SiteId == rise.Site.Id && trace.FactorCode == rise.Factor.Code && trace.FromAt < rise.Until && trace.UntilAt > rise.From
            )
            .OrderByDescending(trace => trace.UntilAt)
            .FirstOrDefaultAsync(ct);
        try
        {
            if (known is null)
                await begin.Of(rise, "发现站点升高", ct);
            else if (
                known.State is TraceState.Open or TraceState.Regional
                && known.UntilAt < rise.Until
                && (rise.Until - known.FromAt).TotalHours <= rules.Watching.LongestHours
            )
                await workflow.Run<ProlongTrace, ProlongTrace.Lasts>(known, new(rise.Until), ct);
        }
        catch (DbUpdateException)
        {
            // Another process, or a person, saved first.
        }
        await db.DiscardChanges();
    }
}
