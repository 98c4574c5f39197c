using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <summary>Goes over the stored values of a logger whose flag has a new meaning. The oldest day comes first, because marks use their allowances in order
/// of time.</summary>
[Job("重读数据标记")]
internal sealed class RereadFlags(
    MonitoringDb db,
    IStations stations,
    FlaggedValues values,
    KnowDeviceFlags registered,
    FlagMeanings meanings,
    MarkReportedStates states,
    CompareVerdicts compare
) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(20);

    public async Task Run(CancellationToken ct)
    {
        foreach (var flag in await db.Set<DeviceFlag>().AsNoTracking().Where(each => each.Rejudging).ToListAsync(ct))
            await ApplyNewMeaning(flag, ct);
    }

    private async Task ApplyNewMeaning(DeviceFlag flag, CancellationToken ct)
    {
        await registered.AnnounceChange(ct);
        List<DateOnly> days = [];
        if (stations.Find(flag.Mn) is { } station)
            for (var day = values.FirstDayOf(station) ?? db.Today; day <= db.Today; day = day.AddDays(1))
            {
                var found = values.Find(station, day, FlaggedValues.Periods, reading =>
                    reading.UnpackCells().Where(cell => !cell.Marks.HasFlag(FactorMarks.CutFlag) && (cell.FlagText ?? cell.Flag.ToString()) == flag.Flag)
                );
                if (found.Count == 0)
                    continue;
                await values.Apply(station, day, found, $"设备自定标记“{flag.Flag}”的含义变更", ct);
                days.Add(day);
            }
        await states.WithdrawOutdated(flag.Mn, meanings.FindMeaning(flag.Mn, flag.Flag, FlagTable.Edition2025, db.Today), ct);
        foreach (var day in days)
            await compare.JudgeAndCompare(day, ct);
        // A meaning that was changed again meanwhile still waits.
        await db.Set<DeviceFlag>()
            .Where(each => each.Id == flag.Id && each.Version == flag.Version)
            .ExecuteUpdateAsync(set => set.SetProperty(each => each.Rejudging, false), ct);
    }
}
