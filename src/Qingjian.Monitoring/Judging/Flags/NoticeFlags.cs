using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>Looks at the flags of hours before they are judged: an unknown one goes to the engineers, and an operating state becomes a mark, so that no
/// order is issued for an hour that is exempt. The caller holds the <see cref="JudgingLock"/>.</summary>
internal sealed class NoticeFlags(
    MonitoringDb db,
    IReadingStore store,
    IStations stations,
    FlagMeanings meanings,
    KnowDeviceFlags deviceFlags,
    MarkReportedStates states,
    DamagedHours damaged,
    Workflow<DeviceFlag> workflow
)
{
    // A logger that sends garbage must not fill the inbox.
    private const int MaxFlagsPerLogger = 20;

    public async Task InspectFlags(IEnumerable<JudgeDays.DayToJudge> wanted, CancellationToken ct)
    {
        var stretches = wanted
            .Where(each => each.Hours.Count > 0)
            .GroupBy(each => (each.Day, First: each.Hours.Min(), Last: each.Hours.Max()), each => each.OutletId);
        foreach (var outlets in stretches.OrderBy(each => each.Key))
        {
            var midnight = BeijingTime.StartOf(outlets.Key.Day);
            await InspectFlags([.. outlets], midnight.AddHours(outlets.Key.First), midnight.AddHours(outlets.Key.Last + 1), ct);
        }
    }

    public static bool ReportsState(StoredReading reading) => reading.Parts.Any(part => part.Layout.Factors.Any(factor => factor.Code == PackPacket.StateCode));

    private async Task InspectFlags(List<string> outlets, DateTimeOffset start, DateTimeOffset end, CancellationToken ct)
    {
        var mns = outlets.SelectMany(stations.ListForOutlet).Select(station => station.Mn).ToHashSet(StringComparer.Ordinal);
        var reportingMns = Read(PeriodKind.FacilityState).Where(ReportsState).Select(reading => reading.Mn).ToHashSet();
        var flagged = Read(PeriodKind.Hour).Concat(Read(PeriodKind.Minute)).Where(reading => reading.MayBeFlagged).ToList();
        // Another process may have registered a meaning a moment ago.
        if (flagged.Count > 0)
            await deviceFlags.Reload(ct);
        var unknown = new HashSet<(string Mn, string Flag)>();
        foreach (var reading in flagged)
        foreach (var cell in reading.UnpackCells().Where(cell => !cell.Marks.HasFlag(FactorMarks.CutFlag)))
        {
            var meaning = meanings.FindMeaning(reading, cell.Flag, cell.FlagText, cell.Marks);
            if (meaning is { Standard: null } && meaning.Sent == (cell.FlagText ?? cell.Flag.ToString()))
                unknown.Add((reading.Mn, meaning.Sent));
            else if (meaning is { StateMarks.Count: > 0 })
                reportingMns.Add(reading.Mn);
        }
        await AskEngineers(unknown, ct);
        foreach (var outlet in outlets)
        foreach (var station in stations.ListForOutlet(outlet).Where(station => reportingMns.Contains(station.Mn)))
            await damaged.RunUntilDamaged(() => states.MarkStates(station, outlet, start, end, ct));

        IReadOnlyList<StoredReading> Read(PeriodKind kind) =>
            damaged.ReadOrNull(() => store.ReadAll(kind, Beijing.LocalSeconds(start), Beijing.LocalSeconds(end), mns)) ?? [];
    }

    private async Task AskEngineers(HashSet<(string Mn, string Flag)> unknown, CancellationToken ct)
    {
        foreach (var flags in unknown.GroupBy(each => each.Mn, each => each.Flag))
        {
            if (stations.Find(flags.Key) is not { } station)
                continue;
            var knownFlags = await db.Set<DeviceFlag>().Where(each => each.Mn == station.Mn).Select(each => each.Flag).ToListAsync(ct);
            foreach (var row in flags.Except(knownFlags).Take(MaxFlagsPerLogger - knownFlags.Count).Select(flag => DeviceFlag.Of(station, flag, db.Now)))
                await workflow.Commit(row, workflow.BeginCreate(row, "find", $"收到标准以外的标记“{row.Flag}”，登记含义之前按存疑处理", ct));
        }
    }
}
