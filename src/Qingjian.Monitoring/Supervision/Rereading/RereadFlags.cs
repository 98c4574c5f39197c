using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Line.Readings;
using Qingjian.Monitoring.Line.Storage;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Rereading;

/// <summary>Goes over stored values whose flags are read differently now: those of a logger whose flag has a new meaning, and, once after the upgrade, those
/// of which only the first letter was kept. The oldest day comes first, because marks use their allowances in order of time.</summary>
[Job("重读数据标记")]
internal sealed class RereadFlags(
    MonitoringDb db,
    IReadingStore store,
    IStations stations,
    RecoverFlags recover,
    KnowDeviceFlags registered,
    FlagMeanings meanings,
    MarkReportedStates states,
    CompareVerdicts compare,
    DamagedHours damaged,
    LiveSignals live
) : IRecurring
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(20);

    private const int LoggerDaysAtOnce = 3_000;
    private static readonly PeriodKind[] Periods = [PeriodKind.Hour, PeriodKind.Minute, PeriodKind.FiveMinute, PeriodKind.Day];

    private IEnumerable<Station> Loggers => stations.All.Concat(stations.Others);

    public async Task Run(CancellationToken stop)
    {
        foreach (var flag in await db.Set<DeviceFlag>().AsNoTracking().Where(each => each.Rejudging).ToListAsync(stop))
            await ByNewMeaning(flag, stop);
        await FromRawPackets(stop);
    }

    private async Task ByNewMeaning(DeviceFlag flag, CancellationToken stop)
    {
        await registered.Changed(stop);
        List<DateOnly> days = [];
        if (stations.Find(flag.Mn) is { } station)
            for (var day = FirstDayOf(station) ?? db.Today; day <= db.Today; day = day.AddDays(1))
            {
                var found = Find(station, day, Periods, reading =>
                    reading.Cells().Where(cell => !cell.Marks.HasFlag(FactorMarks.CutFlag) && (cell.FlagText ?? cell.Flag.ToString()) == flag.Flag)
                );
                if (found.Count == 0)
                    continue;
                await Apply(station, day, found, $"设备自定标记“{flag.Flag}”的含义变更", stop);
                days.Add(day);
            }
        await states.WithdrawOutdated(flag.Mn, meanings.Of(flag.Mn, flag.Flag, FlagTable.Of2025, db.Today), stop);
        foreach (var day in days)
            await compare.Settle(day, stop);
        // A meaning that was changed again meanwhile still waits.
        await db.Set<DeviceFlag>()
            .Where(each => each.Id == flag.Id && each.Version == flag.Version)
            .ExecuteUpdateAsync(set => set.SetProperty(each => each.Rejudging, false), stop);
    }

    private async Task FromRawPackets(CancellationToken stop)
    {
        var progress = await RereadProgress.Read(db, stop) ?? await Begin(stop);
        for (var (day, done) = (progress.Next, 0); day <= progress.Last && done < LoggerDaysAtOnce; day = day.AddDays(1))
        {
            foreach (var station in Loggers)
            {
                stop.ThrowIfCancellationRequested();
                done++;
                // Realtime values are many and nothing is judged by them, so they are read only on days on which others were cut.
                if (Find(station, day, Periods, Recovered) is { Count: > 0 } found)
                    await Apply(station, day, [.. found, .. Find(station, day, [PeriodKind.Realtime], Recovered)], "按原始报文重读数据标记", stop);

                IEnumerable<Cell> Recovered(StoredReading reading) => recover.Of(station, reading);
            }
            await compare.Settle(day, stop);
            await db.MoveTo(RereadProgress.NextKey, day.DayNumber + 1, stop);
            live.Raise("verdict-changes");
        }
    }

    private async Task<RereadProgress> Begin(CancellationToken stop)
    {
        await stations.Refresh(stop);
        var (first, last) = (Loggers.Min(FirstDayOf) ?? db.Today, db.Today);
        await db.MoveTo(RereadProgress.FirstKey, first.DayNumber, stop);
        await db.MoveTo(RereadProgress.LastKey, last.DayNumber, stop);
        await db.MoveTo(RereadProgress.NextKey, first.DayNumber, stop);
        return new(first, last, first);
    }

    private DateOnly? FirstDayOf(Station station) =>
        damaged.OrNull(() => store.Take(station.Mn, PeriodKind.Hour, 0, Beijing.LocalSeconds(db.Now), 1, newestFirst: false)) switch
        {
            [var first] => BeijingTime.DayOf(Beijing.FromLocalSeconds(first.Time)),
            null => station.Bindings.Min(binding => (DateOnly?)binding.From),
            _ => null,
        };

    private List<IncomingReading> Find(Station station, DateOnly day, PeriodKind[] kinds, Func<StoredReading, IEnumerable<Cell>> cells)
    {
        var midnight = Beijing.LocalSeconds(BeijingTime.StartOf(day));
        return
        [
            .. from kind in kinds
            from reading in damaged.OrNull(() => store.Read(station.Mn, kind, midnight, midnight + 86_400)) ?? []
            where reading.MayBeFlagged
            from part in MergeReading.Pack(cells(reading))
            select new IncomingReading(station.Mn, kind, reading.Time, part),
        ];
    }

    // Writing also tells rates, amounts, checks, ambient sites and the change feed to look at these periods again.
    private async Task Apply(Station station, DateOnly day, List<IncomingReading> found, string cause, CancellationToken stop)
    {
        var hours = found.Where(each => each.Kind is PeriodKind.Hour or PeriodKind.Minute).Select(each => Beijing.FromLocalSeconds(each.Time).Hour).ToHashSet();
        var lost = PackedParts.Unpack(found.Select(each => each.Part)).FindAll(cell => cell.Marks.HasFlag(FactorMarks.CutFlag));
        foreach (var binding in station.Bindings.Where(each => each.Holds(day)))
            await compare.Remember(binding.OutletId, day, hours, lost.Count(cell => station.OutletOf(cell.Code, day) == binding), cause, stop);
        try
        {
            store.WriteAgain(found, db.Now.ToUnixTimeMilliseconds());
        }
        catch (Exception fault) when (fault.IsOfStore())
        {
            store.Reopen();
            throw;
        }
    }
}
