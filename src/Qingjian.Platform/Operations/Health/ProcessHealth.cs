using System.Diagnostics;
using System.Reflection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Operations.Health;

/// <summary>The last report of a program, for the others that share its database. Not business data: it is overwritten without an audit record.</summary>
internal sealed class ProgramRow
{
    public required string Id { get; init; }

    /// <summary>A <see cref="ProgramReport"/> as JSON, read leniently: another version may have written it.</summary>
    public required string Report { get; init; }
}

internal sealed record ProgramReport(
    string Id,
    string Machine,
    string Version,
    DateTimeOffset StartedAt,
    DateTimeOffset At,
    IReadOnlyList<HealthPart> Parts,
    IReadOnlyList<JobRun> Jobs
)
{
    /// <summary>The name of the part that reports that other parts could not be checked.</summary>
    public const string SelfCheckPart = "自检";

    /// <summary>Empty for a standalone program.</summary>
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>The parts that are worth an alarm: faulty at two beats in a row, and not yet well at two in a row.</summary>
    public IReadOnlyList<HealthPart> Lasting { get; init; } = [];

    public bool IsSilent(DateTimeOffset now) => At < now - ProcessHealth.SilentAfter;

    /// <summary>Returns this report with its lasting faults calculated from the previous report.</summary>
    public ProgramReport CarryOverFaults(ProgramReport? earlier)
    {
        if (earlier is null)
            return this;
        var confirmedFaults = ListFaulty().Where(part => earlier.ListFaulty().Concat(earlier.Lasting).Any(before => before.Name == part.Name));
        // A part that could not be checked does not count as healthy.
        var uncheckedFaults = earlier.Lasting.Where(part => Parts.Any(each => each.Name == SelfCheckPart) && Parts.All(each => each.Name != part.Name));
        var recentFaults = earlier.Lasting.Where(part => earlier.ListFaulty().Any(before => before.Name == part.Name)).Concat(uncheckedFaults);
        return this with { Lasting = [.. confirmedFaults.Concat(recentFaults).DistinctBy(part => part.Name)] };
    }

    private IEnumerable<HealthPart> ListFaulty() => Parts.Where(part => part.State == HealthLevel.Faulty);
}

/// <summary>The health of this program, and the last reports of the others.</summary>
internal sealed class ProcessHealth(
    MainDatabase database,
    Node node,
    Jobs jobs,
    IEnumerable<ITrafficSource> trafficSources,
    IServiceScopeFactory scopes,
    TimeProvider clock,
    ILogger<ProcessHealth> log
)
{
    public static readonly TimeSpan SilentAfter = TimeSpan.FromMinutes(5);
    public static readonly string Version = Assembly.GetEntryAssembly()!.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    private readonly DateTimeOffset startedAt = clock.GetUtcNow();
    private (long At, TimeSpan Cpu) before = (Stopwatch.GetTimestamp(), Environment.CpuUsage.TotalTime);

    /// <summary>An embedded store has only one program, wherever it is moved; a program of a cluster is identified by its name.</summary>
    public string Id { get; } =
        database.Kind == StorageKind.Embedded ? "only"
        : node.Clustered ? $"named {node.Name}"
        : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Environment.MachineName} {Path.GetFullPath(database.Folder)}")))[..16];

    public string Name => node.Name;

    /// <summary>The disk of the data folder.</summary>
    public DriveInfo Disk => new(Path.GetFullPath(database.Folder));

    /// <summary>This program's report at the last beat; null before the first.</summary>
    public ProgramReport? Last { get; private set; }

    public async Task<ProgramReport> BuildReport(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var (parts, failedSources) = (new List<HealthPart>(), 0);
        foreach (var source in scope.ServiceProvider.GetServices<IHealthSource>())
            try
            {
                parts.AddRange(await source.CheckHealth(ct));
            }
            // A failing source must not stop the others from reporting.
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogError(fault, "{Source} could not say how it is.", source.GetType().Name);
                failedSources++;
            }
        if (failedSources > 0)
            parts.Add(
                new(ProgramReport.SelfCheckPart, HealthLevel.Faulty, $"{failedSources} 项无法检查", "这些部分的状况暂时未知。")
                {
                    Advice = "请查看该程序的日志，或联系技术支持。",
                }
            );
        return new(Id, Name, Version, startedAt, clock.GetUtcNow(), parts, jobs.Runs) { Roles = node.Roles };
    }

    public async Task<List<ProgramReport>> LoadOthers(PlatformDb db, CancellationToken ct) => (await LoadReports(db, ct)).FindAll(report => report.Id != Id);

    /// <summary>The runs that this program last reported. Those from before an upgrade, a restore or a change of law do not count.</summary>
    public async Task<List<JobRun>> LoadEarlierRuns(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var since = await scope.ServiceProvider.GetRequiredService<CaughtUp>().FindEndTime(ct);
        var stored = await LoadReports(scope.ServiceProvider.GetRequiredService<PlatformDb>(), ct);
        return [.. stored.Where(report => report.Id == Id).SelectMany(report => report.Jobs).Where(run => run.StartedAt > since)];
    }

    public async Task SaveReport(PlatformDb db, CancellationToken ct)
    {
        var stored = await LoadReports(db, ct);
        var earlier = Last ?? stored.Find(report => report.Id == Id);
        if (Last is null && earlier is not null)
            jobs.RestoreFaults(earlier.Jobs);
        await (await Measure(db, ct)).Save(db, ct);
        var ownReport = (await BuildReport(ct)).CarryOverFaults(earlier);
        foreach (var part in ownReport.Lasting.Where(part => node.Clustered && Last?.Lasting.Any(before => before.Name == part.Name) != true))
            log.LogWarning("{Part}需处理：{Advice}", part.Name, part.Advice);
        var text = JsonSerializer.Serialize(ownReport, JsonSerializerOptions.Web);
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO platform_program (id, report) VALUES ({Id}, {text}) ON CONFLICT (id) DO UPDATE SET report = excluded.report",
            ct
        );
        Last = ownReport;
        foreach (var gone in stored.Where(report => report.Id != Id && report.At < ownReport.At - Beat.Retention))
        {
            await db.Set<Beat>().Where(beat => beat.Program == gone.Id).ExecuteDeleteAsync(ct);
            await db.Set<ProgramRow>().Where(row => row.Id == gone.Id).ExecuteDeleteAsync(ct);
        }
    }

    private async Task<Beat> Measure(PlatformDb db, CancellationToken ct)
    {
        var now = (At: Stopwatch.GetTimestamp(), Cpu: Environment.CpuUsage.TotalTime);
        var share = (now.Cpu - before.Cpu) / Stopwatch.GetElapsedTime(before.At, now.At) / Environment.ProcessorCount;
        before = now;
        await db.Database.ExecuteSqlAsync($"SELECT count(*) FROM platform_program", ct);
        var took = Stopwatch.GetElapsedTime(now.At).TotalMilliseconds.RoundTo(1);
        var traffic = trafficSources.FirstOrDefault()?.Take();
        return new()
        {
            Program = Id,
            At = clock.GetUtcNow().ToUnixTimeMilliseconds(),
            Cpu = (int)Math.Clamp(100 * share, 0, 100),
            MemoryBytes = Environment.WorkingSet,
            StoreMillis = took,
            FreeBytes = Disk.AvailableFreeSpace,
            Packets = traffic?.Packets,
            AnswerMillis = traffic?.AnswerMillis,
            Backlog = traffic?.Backlog,
        };
    }

    /// <summary>The last reports of all programs.</summary>
    public static async Task<List<ProgramReport>> LoadReports(PlatformDb db, CancellationToken ct) =>
        (await db.Set<ProgramRow>().OrderBy(row => row.Id).Select(row => row.Report).ToListAsync(ct)).ConvertAll(text =>
            JsonSerializer.Deserialize<ProgramReport>(text, JsonSerializerOptions.Web)!
        );
}

/// <summary>Records this program's health.</summary>
[Job("记录运行状况", RunsOnEachNodeWith = Node.AnyRole)]
internal sealed class TellPulse(ProcessHealth processHealth, PlatformDb db) : IRecurringJob
{
    public Task Run(CancellationToken ct) => processHealth.SaveReport(db, ct);
}
