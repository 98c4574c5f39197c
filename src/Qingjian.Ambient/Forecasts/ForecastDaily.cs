using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Times;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Once a day: the earlier forecasts are held against what came, and today's are issued; one that lacked values is tried again when some
/// come. Days on which the house stood still stay without.</summary>
[Job("发布和检验环境质量预报")]
internal sealed class ForecastDaily(AmbientDb db, ForecastOffice office, ISiteChanges changes, ForecastDaily.Pace pace, LiveSignals live) : IRecurring
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(20);

    /// <summary>The last hour of yesterday must be in.</summary>
    private static readonly TimeSpan Settle = TimeSpan.FromHours(1);

    /// <summary>Up to which change of values this process has tried; null after its start.</summary>
    internal sealed class Pace
    {
        public long? Position { get; set; }
    }

    public async Task Run(CancellationToken stop)
    {
        var today = db.Today;
        if (db.Now < BeijingTime.StartOf(today) + Settle)
            return;
        try
        {
            if (await office.CompareDue(stop) is > 0 and var compared)
                await Keep("forecast.check", $"对照实况检验预报{compared}份", today, stop);
            var last = await changes.Last(stop);
            if (await WorthTrying(today, stop) is { Count: > 0 } owed && await office.Issue(owed, stop) is var given && db.ChangeTracker.HasChanges())
                await Keep("forecast.issue", $"发布预报{given}份", today, stop);
            pace.Position = last;
        }
        catch (DbUpdateException)
        {
            // Another process was first.
            await db.Forget();
        }
    }

    // Values of today change nothing: a forecast never sees them, however late it is given.
    private async Task<List<ForecastOffice.Owed>> WorthTrying(DateOnly today, CancellationToken stop)
    {
        var owed = await office.Missing(today, today, stop);
        if (pace.Position is not { } seen || !owed.Exists(each => each.Replaces))
            return owed;
        var midnight = BeijingTime.StartOf(today);
        var filled = await db.Set<SiteChange>()
            .Where(change => change.Position > seen && change.Period == SitePeriod.Hour && change.At < midnight)
            .Select(change => change.SiteId)
            .Distinct()
            .ToHashSetAsync(stop);
        return owed.FindAll(each => !each.Replaces || filled.Overlaps(each.Subject.SiteIds));
    }

    private async Task Keep(string kind, string title, DateOnly today, CancellationToken stop)
    {
        await db.Commit(new Act(kind, Forecast.Type, $"{today:yyyy-MM-dd}", title), stop);
        db.ChangeTracker.Clear();
        live.Raise(Forecast.Topic);
        live.Raise("inbox");
    }
}
