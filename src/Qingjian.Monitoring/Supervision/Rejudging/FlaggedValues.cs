using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <summary>Finds the stored values of a logger's day that have a flag, and writes them again.</summary>
internal sealed class FlaggedValues(MonitoringDb db, IReadingStore store, CompareVerdicts compare, DamagedHours damaged)
{
    public static readonly PeriodKind[] Periods = [PeriodKind.Hour, PeriodKind.Minute, PeriodKind.FiveMinute, PeriodKind.Day];

    public DateOnly? FirstDayOf(Station station) =>
        damaged.ReadOrNull(() => store.Take(station.Mn, PeriodKind.Hour, 0, Beijing.LocalSeconds(db.Now), 1, newestFirst: false)) switch
        {
            [var first] => BeijingTime.DayOf(Beijing.FromLocalSeconds(first.Time)),
            null => station.Bindings.Min(binding => (DateOnly?)binding.From),
            _ => null,
        };

    public List<IncomingReading> Find(Station station, DateOnly day, PeriodKind[] kinds, Func<StoredReading, IEnumerable<Cell>> cells)
    {
        var midnight = Beijing.LocalSeconds(BeijingTime.StartOf(day));
        return
        [
            .. from kind in kinds
            from reading in damaged.ReadOrNull(() => store.Read(station.Mn, kind, midnight, midnight + 86_400)) ?? []
            where reading.MayBeFlagged
            from part in MergeReading.Pack(cells(reading))
            select new IncomingReading(station.Mn, kind, reading.Time, part),
        ];
    }

    // Writing also tells rates, amounts, checks, ambient sites and the change feed to look at these periods again.
    public async Task Apply(Station station, DateOnly day, List<IncomingReading> found, string cause, CancellationToken ct)
    {
        var hours = found.Where(each => each.Kind is PeriodKind.Hour or PeriodKind.Minute).Select(each => Beijing.FromLocalSeconds(each.Time).Hour).ToHashSet();
        var lost = PackedParts.Unpack(found.Select(each => each.Part)).FindAll(cell => cell.Marks.HasFlag(FactorMarks.CutFlag));
        foreach (var binding in station.Bindings.Where(each => each.IsValidOn(day)))
            await compare.SaveSnapshot(binding.OutletId, day, hours, lost.Count(cell => station.OutletOf(cell.Code, day) == binding), cause, ct);
        try
        {
            store.WriteAgain(found, db.Now.ToUnixTimeMilliseconds());
        }
        catch (Exception fault) when (fault.IsStoreFault())
        {
            store.Reopen();
            throw;
        }
    }
}
