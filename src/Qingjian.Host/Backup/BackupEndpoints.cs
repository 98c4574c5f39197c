using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Access;
using Qingjian.Platform.Audit;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Running;
using Qingjian.Platform.Schedule;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Host.Backup;

internal enum BackupState
{
    [Says("核验相符", Tone.Good)]
    Checked,

    [Says("未核验", Tone.Blue)]
    Made,

    [Says("核验不符", Tone.Bad)]
    Damaged,

    [Says("失败", Tone.Bad)]
    Failed,
}

/// <summary>备份 on the page. Where one goes is a setting of the machine and never typed here, and none can be downloaded: it holds the keys.</summary>
internal static class BackupEndpoints
{
    private const int Listed = 60;

    /// <param name="Folder">Where the page makes backups; null where it cannot.</param>
    /// <param name="Doing">What this program is at; null for nothing.</param>
    /// <param name="Backups">The newest, newest first.</param>
    internal sealed record View(HealthPart Health, string? Folder, string? Doing, IReadOnlyList<Row> Backups);

    /// <param name="There">It lies where it was put, as far as this program can see.</param>
    internal sealed record Row(
        string Id,
        DateTimeOffset At,
        BackupState State,
        string MadeBy,
        string Folder,
        bool There,
        long? Bytes,
        int Seconds,
        DateTimeOffset? CheckedAt,
        string? Fault
    );

    public static IServiceCollection AddBackups(this IServiceCollection services, IConfiguration configuration) =>
        services
            .Configure<BackupOptions>(configuration.GetSection("Backup"))
            .AddSingleton<BackupQueue>()
            .AddScoped<BackupHealth>()
            .AddScoped<IHealthSource, BackupHealth>()
            .AddRecurring<RunBackups>(TimeSpan.FromHours(1));

    public static void MapBackups(this IEndpointRouteBuilder app)
    {
        var backups = app.MapGroup("/api/backups").WithTags("running");
        backups.MapGet("/", List).Requires(Duty.ManageSettings);
        backups.MapPost("/", Make).Requires(Duty.ManageSettings);
        backups.MapPost("/{id}/check", Check).Requires(Duty.ManageSettings);
    }

    private static async Task<Ok<View>> List(BackupBook book, BackupHealth health, BackupQueue queue, IOptions<BackupOptions> options, CancellationToken stop)
    {
        var doing = queue.Wish is { } wish ? (wish.By is null ? "正在核验" : "正在备份并核验") : null;
        var rows = (await book.Latest(Listed, stop)).ConvertAll(note => new Row(
            note.Id,
            note.At,
            StateOf(note),
            note.MadeBy,
            note.Folder,
            IsThere(note),
            note.Bytes,
            note.Seconds,
            note.CheckedAt,
            note.Fault ?? note.Mismatch
        ));
        return TypedResults.Ok(new View(await health.Part(stop), FolderOf(options), doing, rows));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Make(
        IOptions<BackupOptions> options,
        BackupQueue queue,
        Jobs jobs,
        AuditTrail trail,
        CallerContext caller,
        TimeProvider clock
    )
    {
        if (FolderOf(options) is not { } below)
            return Refusal.Of("backup-folder-unset", "还没有设置备份目录 Backup:Folder。请设置后重启，或者在服务器上用命令备份。").ToProblem();
        var wish = new BackupWish(NewId.Make(), Path.Combine(below, $"{BeijingTime.ClockOf(clock.GetUtcNow()):yyyy-MM-dd-HHmmss}"), caller.Current.Name);
        return await Ask(wish, new Act("backup.ask", "backup", wish.Id, "发起备份"), queue, jobs, trail);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Check(
        string id,
        BackupBook book,
        BackupQueue queue,
        Jobs jobs,
        AuditTrail trail,
        CancellationToken stop
    )
    {
        if (await book.Find(id, stop) is not { } note)
            return Problems.NotFound();
        if (!IsThere(note))
            return Refusal.Of("backup-away", "这份备份不在原来的目录，或者程序读不到它。请在它所在的机器上用命令 qingjian check 核验。").ToProblem();
        return await Ask(new(id, note.Folder, null), new Act("backup.check", "backup", id, "发起备份核验"), queue, jobs, trail);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Ask(BackupWish wish, Act act, BackupQueue queue, Jobs jobs, AuditTrail trail)
    {
        if (!queue.Take(wish))
            return Refusal.Of("backup-running", "正在备份或者核验，请等它结束。").ToProblem();
        try
        {
            await trail.Note(act, CancellationToken.None);
        }
        catch
        {
            queue.Clear();
            throw;
        }
        jobs.Ask(typeof(RunBackups));
        return TypedResults.NoContent();
    }

    private static string? FolderOf(IOptions<BackupOptions> options) => options.Value.Folder is { Length: > 0 } folder ? Path.GetFullPath(folder) : null;

    private static bool IsThere(BackupNote note) => note.Fault is null && File.Exists(Path.Combine(note.Folder, Manifest.Name));

    private static BackupState StateOf(BackupNote note) =>
        note switch
        {
            { Fault: not null } => BackupState.Failed,
            { Mismatch: not null } => BackupState.Damaged,
            { CheckedAt: null } => BackupState.Made,
            _ => BackupState.Checked,
        };
}
