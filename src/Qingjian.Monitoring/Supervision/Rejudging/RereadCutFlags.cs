using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <summary>Reads the flags of which only the first letter was kept again from the raw packets, the oldest day first.</summary>
internal sealed class RereadCutFlags(MonitoringDb db, IStations stations, FlaggedValues values, RecoverFlags recover, CompareVerdicts compare, LiveSignals live)
    : IDataMigration
{
    private const int LoggerDaysAtOnce = 3_000;

    private IEnumerable<Station> Loggers => stations.All.Concat(stations.Others);

    public async Task<bool> Run(CancellationToken ct)
    {
        var progress = await RereadProgress.Read(db, ct) ?? await Begin(ct);
        var day = progress.Next;
        for (var done = 0; day <= progress.Last && done < LoggerDaysAtOnce; day = day.AddDays(1))
        {
            foreach (var station in Loggers)
            {
                ct.ThrowIfCancellationRequested();
                done++;
                // Realtime values are many and nothing is judged by them, so they are read only on days on which others were cut.
                if (values.Find(station, day, FlaggedValues.Periods, Recovered) is { Count: > 0 } found)
                    await values.Apply(station, day, [.. found, .. values.Find(station, day, [PeriodKind.Realtime], Recovered)], "按原始报文重读数据标记", ct);

                IEnumerable<Cell> Recovered(StoredReading reading) => recover.RecoverCells(station, reading);
            }
            await compare.JudgeAndCompare(day, ct);
            await db.SavePosition(RereadProgress.NextKey, day.DayNumber + 1, ct);
            live.Raise("verdict-changes");
        }
        return day > progress.Last;
    }

    private async Task<RereadProgress> Begin(CancellationToken ct)
    {
        await stations.Refresh(ct);
        var (first, last) = (Loggers.Min(values.FirstDayOf) ?? db.Today, db.Today);
        await db.SavePosition(RereadProgress.FirstKey, first.DayNumber, ct);
        await db.SavePosition(RereadProgress.LastKey, last.DayNumber, ct);
        await db.SavePosition(RereadProgress.NextKey, first.DayNumber, ct);
        return new(first, last, first);
    }
}
