namespace Qingjian.Matters.Tracks;

/// <summary>Deletes the track stretches that contain a point older than the retention period.</summary>
[Job("清除过期的执法轨迹")]
internal sealed class EraseTracks(MattersDb db, TrackLaw law) : IRecurringJob
{
    private const int BatchSize = 500;

    public async Task Run(CancellationToken ct)
    {
        var rules = law.Rules;
        var from = rules.RetentionStart(db.Now);
        var due = db.Set<TrackStretch>().Where(stretch => stretch.FirstAt < from).OrderBy(stretch => stretch.FirstAt).Take(BatchSize);
        while (await due.ToListAsync(ct) is { Count: > 0 } old)
        {
            db.RemoveRange(old);
            try
            {
                await db.Commit(new AuditRecord("track.erase", "list", "tracks", $"删除超过{rules.TrackDays}天的轨迹{old.Count}段"), ct);
            }
            catch (DbUpdateConcurrencyException)
            {
                // Another program of the same installation is doing this work.
                return;
            }
        }
    }
}
