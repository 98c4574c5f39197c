using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Line.Gateway.Past;

/// <summary>历史监测数据 as other rooms read them.</summary>
internal sealed class ImportedReadings(GatewayDb db) : IImportedReadings
{
    public Task<IReadOnlyList<ImportedReading>> Take(
        string outletId,
        PeriodKind kind,
        DateTimeOffset from,
        DateTimeOffset until,
        int most,
        bool newestFirst,
        CancellationToken stop
    )
    {
        var rows = db.PastReadings.Where(row => row.OutletId == outletId && row.Kind == kind && row.Time >= from && row.Time < until);
        return Shown((newestFirst ? rows.OrderByDescending(row => row.Time) : rows.OrderBy(row => row.Time)).Take(most), stop);
    }

    public async Task<long> LastChange(CancellationToken stop) => await db.Set<PastChange>().MaxAsync(change => (long?)change.Position, stop) ?? 0;

    public Task<IReadOnlyList<ImportedReading>> Changed(long after, long last, CancellationToken stop) =>
        Shown(
            from change in db.Set<PastChange>()
            where change.Position > after && change.Position <= last
            from row in db.PastReadings.Where(each => each.OutletId == change.OutletId && each.Kind == change.Kind && each.Time == change.Time)
            orderby change.Position
            select row,
            stop
        );

    private static async Task<IReadOnlyList<ImportedReading>> Shown(IQueryable<PastReading> rows, CancellationToken stop) =>
        (await rows.AsNoTracking().ToListAsync(stop)).ConvertAll(row => new ImportedReading(
            row.OutletId,
            row.Kind,
            row.Time.ToOffset(BeijingTime.Offset),
            row.Flag,
            row.Figures,
            row.MadeAt.ToOffset(BeijingTime.Offset)
        ));
}
