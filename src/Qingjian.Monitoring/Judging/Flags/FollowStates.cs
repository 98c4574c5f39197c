using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>Marks the p99101 states of the last hours that no hour value followed, as at a plant that has stopped.</summary>
[Job("按数采仪上报的工况作标记")]
internal sealed class FollowStates(MonitoringDb db, IReadingStore store, IStations stations, MarkReportedStates states, JudgingLock judgingLock) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(30);

    private const int HoursBack = 6,
        Hour = 3600;

    public async Task Run(CancellationToken ct)
    {
        var currentHour = Beijing.LocalSeconds(db.Now) / Hour * Hour;
        for (var hour = currentHour - HoursBack * Hour; hour < currentHour; hour += Hour)
        {
            var start = Beijing.FromLocalSeconds(hour);
            var mns = store.ReadAll(PeriodKind.FacilityState, hour, hour + Hour).Where(NoticeFlags.ReportsState).Select(reading => reading.Mn).Distinct();
            foreach (var station in mns.Select(mn => stations.Find(mn)).OfType<Station>())
            {
                await using var heldLock = await judgingLock.Take(db, ct);
                foreach (var binding in station.Bindings.Where(each => each.IsValidOn(BeijingTime.DayOf(start))))
                    await states.MarkStates(station, binding.OutletId, start, start.AddHours(1), ct);
                db.ChangeTracker.Clear();
            }
        }
    }
}
