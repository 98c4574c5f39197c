using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>Stores the means and the suspect hours of days that have ended. Without this job the answers are still correct, only slower.</summary>
[Job("统计空气和地表水的日均值")]
internal sealed class KeepSiteDays(AmbientDb db, ISites sites, SiteDays days, AirScreening screening) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    public async Task Run(CancellationToken ct)
    {
        var last = SiteDay.NumberOf(QualityPeriod.Yesterday(db.Now));
        var stale = db.Set<SiteDay>().Where(row => (row.Changes != row.Counted || row.ByHand == null) && row.Number <= last);
        var blocks = await stale.Select(row => row.Number / SiteDays.BlockDays).Distinct().ToListAsync(ct);
        foreach (var first in blocks.Select(block => block * SiteDays.BlockDays))
        {
            var rows = await stale.Where(row => row.Number >= first && row.Number < first + SiteDays.BlockDays).ToListAsync(ct);
            if (rows.Count == 0)
                continue;
            var outdated = await screening.FindOutdatedDays(ct, rows);
            var outdatedDayNumbers = outdated.Numbers;
            await screening.Screen(await db.Set<SiteDay>().Where(row => outdatedDayNumbers.Contains(row.Number)).ToListAsync(ct), outdated, ct);
            await days.Count(rows, (await sites.All(ct)).ToDictionary(site => site.Id), ct);
            // The means and the change count are written together, regardless of what another process wrote meanwhile.
            foreach (var row in rows)
            {
                db.Entry(row).Property(each => each.Means).IsModified = true;
                db.Entry(row).Property(each => each.ByHand).IsModified = true;
                db.Entry(row).Property(each => each.Suspects).IsModified = true;
                db.Entry(row).Property(each => each.Held).IsModified = true;
            }
            await db.Commit(new AuditRecord("site.days", "list", "site-days", $"统计点位日均值 {rows.Count} 条"), ct);
            db.ChangeTracker.Clear();
        }
    }
}
