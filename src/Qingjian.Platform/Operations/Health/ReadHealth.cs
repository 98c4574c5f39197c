using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Health.Alarms;

namespace Qingjian.Platform.Operations.Health;

/// <summary>系统健康: the installation, and each program that serves it.</summary>
internal static class ReadHealth
{
    /// <param name="State">The worst of all parts.</param>
    /// <param name="Programs">The program that answers the request comes first.</param>
    /// <param name="AlarmsHeard">Somebody is notified of alarms outside this program.</param>
    internal sealed record View(
        HealthLevel State,
        DateTimeOffset At,
        IReadOnlyList<HealthPart> Parts,
        IReadOnlyList<Process> Programs,
        IReadOnlyList<Standby> Standbys,
        bool AlarmsHeard
    );

    /// <param name="At">When the program last reported.</param>
    internal sealed record Process(
        string Id,
        string Machine,
        string Version,
        DateTimeOffset StartedAt,
        DateTimeOffset At,
        IReadOnlyList<HealthPart> Parts,
        bool Silent,
        IReadOnlyList<string> Roles
    );

    public static async Task<Ok<View>> Handle(
        ProcessHealth processHealth,
        Standbys standbys,
        StandbyWatch watch,
        AlarmNotifier notifier,
        PlatformDb db,
        CancellationToken ct
    )
    {
        var ownReport = await processHealth.BuildReport(ct);
        List<Process> programs =
        [
            .. (await processHealth.LoadOthers(db, ct))
                .Prepend(ownReport)
                .Select(report => new Process(
                    report.Id,
                    report.Machine,
                    ShortenVersion(report.Version),
                    report.StartedAt,
                    report.At,
                    OrderForDisplay(PartsOf(report, ownReport)),
                    report.IsSilent(ownReport.At),
                    report.Roles
                )),
        ];
        var shared = OrderForDisplay([.. ownReport.Parts.Where(part => part.OfHouse)]);
        var worst = programs.SelectMany(each => each.Parts).Concat(shared).Max(part => part.State);
        return TypedResults.Ok(new View(worst, ownReport.At, shared, programs, await standbys.Read(ct), (await notifier.ListSubscribers(ct)).Count > 0));

        List<HealthPart> OrderForDisplay(List<HealthPart> parts) => watch.CannotCommit ? Standbys.PutCauseFirst(parts) : parts;
    }

    // What a silent program last reported about itself no longer applies. In a cluster it is shown as missing among the installation-wide parts.
    private static List<HealthPart> PartsOf(ProgramReport report, ProgramReport ownReport)
    {
        if (report.IsSilent(ownReport.At))
            return report.Roles.Count > 0 ? [] : [MissedPrograms.BuildSilentPart("程序", HealthLevel.Doubtful, report)];
        List<HealthPart> parts = [.. report.Parts.Where(part => !part.OfHouse)];
        if (report.Version != ownReport.Version)
            parts.Add(new("版本", HealthLevel.Doubtful, "不一致", "该程序与当前访问的程序版本不一致。") { Advice = "请将所有程序升级到同一版本。" });
        return parts;
    }

    // The commit hash follows the plus sign; its first characters are enough.
    private static string ShortenVersion(string version) => version.Split('+') is [var number, { Length: > 8 } commit] ? $"{number}+{commit[..8]}" : version;
}
