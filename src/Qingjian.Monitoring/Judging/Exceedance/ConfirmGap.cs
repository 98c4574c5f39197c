using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Hours of a day were judged to be missing and unmarked.</summary>
/// <param name="Reached">The event to publish if the verdict still stands.</param>
/// <param name="Before">Id of the verdict on the same day that this one took the place of.</param>
[StoredName("Qingjian.Monitoring.GapFound")]
internal sealed record GapFound(VerdictReached Reached, string? Before);

/// <summary>A logger that sends its backlog fills a day packet by packet, and each intermediate state is judged. Only a gap that persists is
/// supervised.</summary>
[StoredName("Qingjian.Monitoring.ConfirmGap", Title = "核对数据缺失是否仍然存在")]
internal sealed class ConfirmGap(MonitoringDb db) : IHandle<GapFound>
{
    /// <summary>How long a gap must stay unchanged before anybody is notified.</summary>
    public static readonly TimeSpan ConfirmDelay = TimeSpan.FromMinutes(10);

    public async Task HandleEvent(GapFound message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var gap = message.Reached;
        var audit = new AuditRecord("verdict.judge", "verdict", gap.VerdictId, $"核对{gap.FactorName}");
        if (await db.Verdicts.AnyAsync(each => each.Id == gap.VerdictId && each.SupersededAt == null, ct))
            await db.Commit(audit.Publish(gap), ct);
        // An order may refer to the earlier verdict, and would otherwise never be notified of this one.
        else if (message.Before is { } before)
            await db.Commit(audit.Publish(new ExceedanceEnded(gap.OutletId, gap.Factor, gap.Start, "数据补传后已重新判定。", before)), ct);
    }
}
