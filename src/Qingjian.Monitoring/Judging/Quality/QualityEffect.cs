using Qingjian.Judgement.Instruments;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>What a record changes in the periods out of control when it takes effect or ceases to, up to now.</summary>
internal sealed class QualityEffect(MonitoringDb db, LayOutOfControl lay)
{
    /// <summary>Records on the check which stretch it changed, and publishes that so that the hours are judged anew.</summary>
    public async Task PublishChange(AuditRecord audit, QualityCheck check, CancellationToken ct)
    {
        var now = BeijingTime.ClockOf(db.Now);
        var others = await db.Set<QualityCheck>()
            .AsNoTracking()
            .Where(each =>
                each.OutletId == check.OutletId
                && each.Factor == check.Factor
                && each.Kind == check.Kind
                && each.State == QualityState.Standing
                && each.Id != check.Id
            )
            .ToListAsync(ct);
        if (FindChangedSpan(lay.ListPeriods(others, now), lay.ListPeriods([.. others, check], now), now) is not var (from, to))
            return;
        (check.TouchedFrom, check.TouchedTo) = (BeijingTime.InstantOf(from), BeijingTime.InstantOf(to));
        audit.Publish(new OutOfControlChanged(check.Id, check.OutletId, check.TouchedFrom.Value, check.TouchedTo.Value));
    }

    /// <summary>From the first to the last moment at which two sets of periods differ; null when they agree.</summary>
    internal static (DateTime From, DateTime To)? FindChangedSpan(
        IReadOnlyList<OutOfControlPeriod> before,
        IReadOnlyList<OutOfControlPeriod> after,
        DateTime now
    )
    {
        var (one, other) = (
            before.Select(period => (period.From, To: period.To ?? now)).ToHashSet(),
            after.Select(period => (period.From, To: period.To ?? now)).ToHashSet()
        );
        one.SymmetricExceptWith(other);
        return one.Count == 0 ? null : (one.Min(period => period.From), one.Max(period => period.To) is var end && end > now ? now : end);
    }
}
