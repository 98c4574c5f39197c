using Qingjian.Monitoring.Ingestion.Readings;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>Marks in effect, for curves and for asking loggers for missing data.</summary>
internal sealed class MarkOverlays(MonitoringDb db) : IOverlays
{
    public async Task<IReadOnlyList<Overlay>> ListBetween(
        IReadOnlyCollection<string>? outletIds,
        DateTimeOffset from,
        DateTimeOffset? until,
        CancellationToken ct
    ) =>
        await db
            .Marks.AsNoTracking()
            .Where(mark =>
                mark.State == MarkState.Standing
                && mark.ToAt > from
                && (until == null || mark.FromAt < until)
                && (outletIds == null || outletIds.Contains(mark.OutletId))
            )
            .OrderBy(mark => mark.FromAt)
            .Select(mark => new Overlay(mark.OutletId, mark.Name, mark.Note, mark.Factors, mark.FromAt, mark.ToAt, mark.Effect, mark.MadeBy, mark.AcceptedBy))
            .ToListAsync(ct);
}
