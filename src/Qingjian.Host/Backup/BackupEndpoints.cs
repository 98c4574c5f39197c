using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

internal enum BackupState
{
    [Label("核验相符", Tone.Good)]
    Checked,

    [Label("未核验", Tone.Blue)]
    Made,

    [Label("核验不符", Tone.Bad)]
    Damaged,

    [Label("失败", Tone.Bad)]
    Failed,
}

/// <summary>The endpoints of the 备份 page. No backup can be downloaded, because it contains the keys.</summary>
internal static class BackupEndpoints
{
    public const int BackupsListed = 60;
    private const int DrillsListed = 12;

    /// <param name="Folder">Where the page makes backups; null where it cannot.</param>
    /// <param name="Doing">The backup task that the installation is running; null for none.</param>
    /// <param name="Backups">The newest, newest first.</param>
    /// <param name="EveryMinutes">From one scheduled backup to the next; null while there are none.</param>
    /// <param name="Encrypted">Whether new backups are encrypted.</param>
    /// <param name="Archive">Null outside a cluster.</param>
    /// <param name="Drilling">Null where no drill was made or is expected.</param>
    /// <param name="Drills">The newest, newest first.</param>
    /// <param name="Progress">The progress of the running task, if this process runs it and can measure it.</param>
    /// <param name="RestoredFrom">The time of the backup behind a restored copy that is still read-only; null for the real system.</param>
    internal sealed record View(
        HealthPart Health,
        string? Folder,
        string? Doing,
        IReadOnlyList<Row> Backups,
        int? EveryMinutes,
        bool Encrypted,
        string? SecondFolder,
        HealthPart? Archive,
        HealthPart? Drilling,
        IReadOnlyList<DrillRow> Drills,
        BackupProgress.View? Progress,
        DateTimeOffset? RestoredFrom
    );

    /// <param name="BackupAt">The time of the data in the backup.</param>
    /// <param name="GoalSeconds">Two minutes for each GB, and two more.</param>
    internal sealed record DrillRow(
        string Id,
        DateTimeOffset At,
        string MadeBy,
        DateTimeOffset? BackupAt,
        long? Bytes,
        long? Entries,
        int Seconds,
        int GoalSeconds,
        string? Fault
    );

    /// <param name="Runs">The number of scheduled backups of one day that this row represents; null for a manual backup.</param>
    /// <param name="Added">The bytes that those scheduled backups wrote.</param>
    /// <param name="There">The backup is still in its folder, as far as this program can see.</param>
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
        string? Fault,
        int? Runs,
        long? Added,
        string? SecondFault
    );

    public static IServiceCollection AddBackups(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddOptions<BackupOptions>()
            .BindChecked("Backup")
            .PostConfigure(options =>
                options.UseDefaults(configuration.GetSection("Storage").Get<StorageOptions>()!.Folder, configuration.GetValue<bool>("Demo:Enabled"))
            )
            .Services.AddSingleton<Disks>()
            .AddSingleton<ReadOnlyCopy>()
            .AddSingleton<BackupRoom>()
            .AddSingleton<BackupQueue>()
            .AddScoped<IInboxSource, BackupInbox>()
            .AddScoped<BackupHealth>()
            .AddScoped<IHealthSource, BackupHealth>()
            .AddRecurring<RunBackups>(TimeSpan.FromHours(1))
            .AddRecurring<BackUpOnSchedule>(TimeSpan.FromMinutes(1))
            .AddRecurring<DrillMonthly>(TimeSpan.FromHours(1));

    public static void MapBackups(this IEndpointRouteBuilder app)
    {
        var backups = app.MapGroup("/api/backups").WithTags("running").ForWholeInstallation();
        backups.MapGet("/", List).Requires(Permission.ManageSettings).WithSummary("备份记录和当前状态");
        backups.MapPost("/", RequestBackup).Requires(Permission.ManageSettings).WithSummary("立即备份");
        backups.MapPost("/{id}/check", RequestCheck).Requires(Permission.ManageSettings).WithSummary("校验一份备份");
        backups.MapPost("/drills", BeginDrill).Requires(Permission.ManageSettings).WithSummary("发起恢复演练");
        backups
            .MapPost("/confirm-restore", ConfirmRestore.ConfirmFromPage)
            .Requires(Permission.ManageSettings)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("把恢复出的只读副本确认为正式系统");
    }

    private static async Task<Ok<View>> List(
        BackupBook book,
        BackupHealth health,
        BackupQueue queue,
        MainDatabase database,
        IOptions<BackupOptions> options,
        CancellationToken ct
    )
    {
        var doing = await queue.FindRunningChore(ct) switch
        {
            BackupOperation.Make => "正在备份并核验",
            BackupOperation.Check => "正在核验",
            BackupOperation.Drill => "正在演练",
            _ => null,
        };
        var rows = (await book.ListLatest(BackupsListed, ct)).ConvertAll(note => new Row(
            note.Id,
            note.At,
            StateOf(note),
            note.MadeBy,
            note.Folder,
            CheckBackup.IsPresent(note),
            note.Bytes,
            note.Seconds,
            note.CheckedAt,
            note.Fault ?? note.Mismatch,
            note.Runs,
            note.Added,
            note.SecondFault
        ));
        var drills = (await book.ListDrills(DrillsListed, ct)).ConvertAll(note => new DrillRow(
            note.Id,
            note.At,
            note.MadeBy,
            note.BackupAt,
            note.Bytes,
            note.Entries,
            note.Seconds,
            Drill.GoalSeconds(note.Bytes ?? 0),
            note.Fault
        ));
        return TypedResults.Ok(
            new View(
                await health.AssessBackups(ct),
                FullPath(options.Value.Folder),
                doing,
                rows,
                options.Value.ScheduleInterval(database.Shared) is { } every ? (int)Math.Ceiling(every.TotalMinutes) : null,
                options.Value.CurrentKey() is not null,
                FullPath(options.Value.SecondFolder),
                await health.AssessArchive(ct),
                await health.AssessDrills(ct),
                drills,
                queue.Progress?.ToView() is { Bytes: > 0 } progress ? progress : null,
                await RestoreMark.FindUnconfirmed(database, ct)
            )
        );
    }

    private static async Task<Refusal?> RequestBackup(
        IOptions<BackupOptions> options,
        BackupQueue queue,
        Jobs jobs,
        AuditTrail auditTrail,
        CallerContext caller,
        TimeProvider clock
    )
    {
        if (FullPath(options.Value.Folder) is not { } backupFolder)
            return Refusal.Of("backup-folder-unset", "尚未设置备份目录。请先在“系统设置”中设置备份。");
        var wish = new BackupRequest(
            BackupOperation.Make,
            NewId.Make(),
            Path.Combine(backupFolder, $"{BeijingTime.ClockOf(clock.GetUtcNow()):yyyy-MM-dd-HHmmss}"),
            caller.Current.Name
        );
        return await EnqueueRequest(wish, new AuditRecord("backup.ask", "backup", wish.Id, "发起备份"), queue, jobs, auditTrail);
    }

    private static async Task<Refusal?> RequestCheck(
        string id,
        BackupBook book,
        BackupQueue queue,
        Jobs jobs,
        AuditTrail auditTrail,
        CallerContext caller,
        IOptions<BackupOptions> options,
        CancellationToken ct
    )
    {
        if (await book.Find(id, ct) is not { } note)
            return Refusal.NotFound;
        if (!CheckBackup.IsPresent(note))
            return Refusal.Of("backup-away", "该备份不在原来的目录，或程序无法读取。请在其所在的机器上用命令 qingjian check 核验。");
        if (options.Value.FormerKeyNumberOf(note.Folder) is { } number)
            return Refusal.Of("backup-former-key", $"该备份用的是以前的密钥（编号 {number}）。请在服务器上用命令 qingjian check 和原密钥核验。");
        return await EnqueueRequest(
            new(BackupOperation.Check, id, note.Folder, caller.Current.Name),
            new AuditRecord("backup.check", "backup", id, "发起备份核验"),
            queue,
            jobs,
            auditTrail
        );
    }

    private static async Task<Refusal?> BeginDrill(
        BackupBook book,
        BackupQueue queue,
        Jobs jobs,
        AuditTrail auditTrail,
        CallerContext caller,
        MainDatabase database,
        IOptions<BackupOptions> options,
        CancellationToken ct
    )
    {
        if (!options.Value.CanDrill(database.Kind))
            return Refusal.Of("drill-server-unset", "尚未指定演练用的数据库服务器。请按备份手册设置后重启。");
        if (await Drill.FindNewestBackup(book, options.Value, ct) is not { } backup)
            return Refusal.Of("backup-none", "没有可演练的备份。请先进行一次备份。");
        var wish = new BackupRequest(BackupOperation.Drill, NewId.Make(), backup, caller.Current.Name);
        return await EnqueueRequest(wish, new AuditRecord("backup.drill", "backup", wish.Id, "发起恢复演练"), queue, jobs, auditTrail);
    }

    private static async Task<Refusal?> EnqueueRequest(BackupRequest wish, AuditRecord audit, BackupQueue queue, Jobs jobs, AuditTrail auditTrail)
    {
        jobs.DemandTrustedClock();
        if (!await queue.TryEnqueue(wish))
            return Refusal.Of("backup-running", "正在备份、核验或演练，请等待其结束。");
        try
        {
            await auditTrail.Record(audit, CancellationToken.None);
        }
        catch
        {
            await queue.Clear();
            throw;
        }
        jobs.RequestRun(typeof(RunBackups));
        return null;
    }

    private static string? FullPath(string? folder) => folder is { Length: > 0 } ? Path.GetFullPath(folder) : null;

    private static BackupState StateOf(BackupNote note) =>
        note switch
        {
            { Fault: not null } => BackupState.Failed,
            { Mismatch: not null } => BackupState.Damaged,
            { CheckedAt: null } => BackupState.Made,
            _ => BackupState.Checked,
        };
}
