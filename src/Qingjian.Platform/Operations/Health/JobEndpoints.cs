using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Operations.Health;

internal enum JobState
{
    [Label("失败", Tone.Bad)]
    Failed,

    [Label("运行中", Tone.Blue)]
    Running,

    [Label("正常", Tone.Good)]
    Done,

    [Label("尚未运行", Tone.Paused)]
    Idle,
}

/// <summary>定时任务: every recurring job over all programs.</summary>
internal static class JobEndpoints
{
    /// <param name="Machine">Where it last ran, or fails; null while there is one program.</param>
    /// <param name="Runs">Counted since the programs started, like <paramref name="Failures"/>.</param>
    internal sealed record Row(
        string Key,
        string Title,
        JobState State,
        int EverySeconds,
        DateTimeOffset? StartedAt,
        long? Millis,
        DateTimeOffset? NextAt,
        int Runs,
        int Failures,
        DateTimeOffset? FaultAt,
        string? Fault,
        string? Machine
    );

    private static readonly ListDefinition<Row, Row> Definition = new ListDefinition<Row, Row>(
        "定时任务",
        Permission.ManageSettings,
        ("job.export", "list", "jobs"),
        ListRows
    )
    {
        Tabs = new Tabs<Row, JobState>(row => row.State),
        OnlyDeclaredSortKeys = true,
        ["title"] = new("任务", 31),
        ["state"] = new("状态"),
        ["everySeconds"] = new("间隔（秒）", 15),
        ["startedAt"] = new("上次运行") { EmptyText = "尚未运行" },
        ["millis"] = new("用时（毫秒）") { EmptyText = "未结束" },
        ["nextAt"] = new("下次运行") { EmptyText = "未安排" },
        ["runs"] = new("运行（次）") { Hidden = true },
        ["failures"] = new("失败（次）") { Hidden = true },
        ["faultAt"] = new("最近失败"),
        ["fault"] = new("失败原因", 34) { Hidden = true },
    }.SortedByEveryColumn();

    public static void Map(IEndpointRouteBuilder app)
    {
        var jobs = app.MapGroup("/api/jobs").WithTags("running").ForWholeInstallation();
        Definition.Map(jobs);
        jobs.MapPost("/{key}/run", Run).Requires(Permission.ManageSettings).WithSummary("立即运行定时任务");
    }

    private static async Task<Refusal?> Run(string key, Jobs jobs, PlatformDb db, CancellationToken ct)
    {
        jobs.DemandTrustedClock();
        if (jobs.Kinds.FirstOrDefault(kind => kind.Key == key) is not { } job)
            return Refusal.NotFound;
        if (jobs.Runs.Exists(run => run.Key == key && run.Running))
            return Refusal.Of("job-running", $"“{job.Title}”正在运行，请等待其结束。");
        await db.Commit(new AuditRecord("job.run", "job", key, $"立即运行：{job.Title}"), ct);
        jobs.AskInstallation(job);
        return null;
    }

    private static async Task<List<Row>> ListRows(ListQuery query, Jobs jobs, ProcessHealth processHealth, PlatformDb db, CancellationToken ct)
    {
        var others = (await processHealth.LoadOthers(db, ct)).FindAll(report => report.At >= db.Now - ProcessHealth.SilentAfter);
        var runs = jobs
            .Runs.Select(run => (Run: run, Machine: processHealth.Name))
            .Concat(others.SelectMany(report => report.Jobs.Select(run => (Run: run, report.Machine))))
            .ToLookup(each => each.Run.Key);
        // Without a requested order, failing jobs come first and the others keep their places.
        var usesDefaultOrder = !Definition.SortKeys.ContainsKey(query.Sort?.TrimStart('-') ?? "");
        return
        [
            .. from kind in jobs.Kinds
            let all = runs[kind.Key].Select(each => each.Run).ToList()
            let last = runs[kind.Key].MaxBy(each => (each.Run.Failing > 0, each.Run.StartedAt))
            let fault = all.MaxBy(run => run.FaultAt)!
            where query.Matches(kind.Title, kind.Key, fault.Fault)
            orderby usesDefaultOrder && StateOf(last.Run) != JobState.Failed
            select new Row(
                kind.Key,
                kind.Title,
                StateOf(last.Run),
                (int)kind.Every.TotalSeconds,
                last.Run.StartedAt,
                last.Run.Millis,
                all.Min(run => run.NextAt),
                all.Sum(run => run.Runs),
                all.Sum(run => run.Failures),
                fault.FaultAt,
                fault.Fault,
                others.Count > 0 ? last.Machine : null
            ),
        ];
    }

    private static JobState StateOf(JobRun run) =>
        run switch
        {
            { Failing: > 0 } => JobState.Failed,
            { Running: true } => JobState.Running,
            { StartedAt: null } => JobState.Idle,
            _ => JobState.Done,
        };
}
