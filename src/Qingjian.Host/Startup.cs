using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.Data.Sqlite;
using Npgsql;
using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;
using Qingjian.Host.Damage;
using Qingjian.Host.Demo;
using Qingjian.Host.Tls;
using Qingjian.Monitoring.Ingestion;
using Qingjian.Platform;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.ClusterSetup;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry;

namespace Qingjian.Host;

/// <summary>Starts the program, and reports a failed start with one sentence and an exit code instead of a stack trace.</summary>
internal static class Startup
{
    /// <summary>Exit codes: 0 stopped in order, 3 address in use, 4 store unusable, 5 settings wrong, 1 anything else.</summary>
    /// <param name="actionName">The attempted action in Chinese, for the error message.</param>
    /// <param name="run">Gives the exit code when nothing fails.</param>
    public static async Task<int> Guard(string actionName, Func<Task<int>> run)
    {
        try
        {
            return await run();
        }
        // A stop requested during startup is a clean exit, as no work was accepted yet. A timeout is a fault and has its own reason.
        catch (OperationCanceledException stopped) when (stopped.InnerException is not TimeoutException)
        {
            return 0;
        }
        catch (Exception fault) when (ExplainFailure(fault) is var (code, sentence))
        {
            await Console.Error.WriteLineAsync($"无法{actionName}：{sentence}");
            return code;
        }
    }

    private static (int, string)? ExplainFailure(Exception fault)
    {
        for (var e = fault; e is not null; e = e.InnerException)
        {
            switch (e)
            {
                case IOException { InnerException: AddressInUseException } pages:
                    return (
                        3,
                        $"网页地址 {ExtractAddress(pages.Message)} 的端口已被占用。请停止占用它的程序，或换一个端口（./run --port，或 --Urls；给手机的是 --Https:Port）。"
                    );
                case IOException { InnerException: SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse } } gateway:
                    return (3, $"{gateway.Message}。请停止占用它的程序，或换一个端口（./run --gateway-port，或 --Gateway:Port）。");
                case SocketException { SocketErrorCode: SocketError.AccessDenied }:
                    return (3, "没有权限使用这个端口，请换用 1024 以上的端口。");
                case SqliteException { SqliteErrorCode: 5 or 6 }:
                    return (4, "数据库被另一个程序锁住。请确认没有第二个清鉴在使用同一个数据目录。");
                case SqliteException { SqliteErrorCode: 8 }:
                    return (4, "数据库是只读的。请检查数据目录的写权限。");
                case SqliteException { SqliteErrorCode: 13 }:
                    return (4, "磁盘已满。请腾出空间后再启动。");
                case SqliteException { SqliteErrorCode: 10 }:
                    return (4, $"读写数据库时磁盘出错（{e.Message}）。请检查数据目录所在的磁盘是否已满或有故障。");
                case SqliteException { SqliteErrorCode: 11 or 26 }:
                    return (4, "数据库文件损坏或不是数据库。请从备份恢复，不要删除原文件。");
                case SqliteException { SqliteErrorCode: 14 }:
                    return (4, "打不开数据库文件。请检查数据目录是否存在、是否可写。");
                case NpgsqlException postgres:
                    return (4, PostgresFaults.Describe(postgres));
                case UnauthorizedAccessException:
                    return (4, $"没有权限：{e.Message}");
                case NetworkDiskException or DataFolderException or UnfitStoreException or DamagedBackupException:
                    return (4, e.Message);
                case IOException io when (io.HResult & 0xFFFF) == 28:
                    return (4, "磁盘已满。请腾出空间后再启动。");
                case IOException io when (io.HResult & 0xFFFF) == 30:
                    return (4, "数据目录所在的磁盘是只读的。请检查磁盘的挂载方式。");
                case OptionsValidationException wrong:
                    return (5, $"设置不对：{string.Join("；", wrong.Failures)}");
                // The binder has no exception of its own; it names the setting in its English sentence.
                case InvalidOperationException when e.Message.Split('\'') is [.., var setting, " to type ", _, _]:
                    return (5, $"设置不对：读不懂 {setting} 的值。请对照运维手册改正。");
                case InvalidDataException { InnerException: FormatException { InnerException: JsonException json } }:
                    return (5, $"设置不对：appsettings.json 第 {json.LineNumber + 1} 行不是有效的 JSON。请检查引号、逗号和括号。");
            }
        }
        return null;
    }

    // Kestrel names the address in its own English sentence.
    private static string ExtractAddress(string message) =>
        message.Split(' ').FirstOrDefault(word => word.StartsWith("http", StringComparison.Ordinal))?.TrimEnd(':', '.') ?? "";

    /// <summary>Runs the program until it is told to stop.</summary>
    public static async Task<int> Serve(string[] settings)
    {
        await using (var app = CompositionRoot.Build(settings, builder => WarmUp.AddTo(builder.Services.AddHostedService<ReturnMemory>())))
        {
            try
            {
                await app.Start();
                await Task.WhenAll(Addresses.MaintainAddressFile(app), app.WaitForShutdownAsync());
                return 0;
            }
            catch (Exception fault) when (app.Services.GetRequiredService<MainDatabase>().Damage.IsMarkedBy(fault))
            {
                app.Logger.LogCritical(fault, "The start met a damaged database.");
            }
        }
        // The second start finds the damage mark, and serves only the notice.
        return await Serve(settings);
    }

    /// <summary>Verifies the store, migrates, opens the loggers' port, runs the <see cref="Preparation"/>, then opens the port of the pages.</summary>
    public static async Task Start(this WebApplication app)
    {
        if (!Background.IsEnabled)
        {
            BuiltEndpoints.DemandAccessRules(app.Services.GetRequiredService<EndpointDataSource>());
            // The build only reads the API description, so no data or ports are opened.
            await app.StartAsync();
            return;
        }
        var database = app.Services.GetRequiredService<MainDatabase>();
        // Nothing awaits this work. It needs no store, so it fills the second core. A model that fails here fails again where it is needed.
        _ = Task.Factory.StartNew(app.Services.BuildModels, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await LostData.RefuseNewStart(database, app.Configuration);
        if (database.Kind == StorageKind.Embedded)
            LocalDisk.EnsureLocal(database.Folder);
        database.LockFolder();
        Console.WriteLine($"数据目录：{Path.GetFullPath(database.Folder)}");
        foreach (var torn in TornLog.FindAll(database.Folder))
            Console.WriteLine(torn);
        if (!await StopOnDamage.IsFoundAtStart(database))
            await database.VerifyUsable(CancellationToken.None);
        if (database.Damage.IsFound || await StopOnDamage.IsLost(database))
        {
            await Console.Error.WriteLineAsync(DatabaseDamage.Refusal.Message);
            app.PrepareTls();
            await StartOrStop(app);
            return;
        }
        if (
            database.Kind == StorageKind.Postgres
            && PostgresFitness.DescribeOldVersion(await database.Postgres.ServerVersion(CancellationToken.None)) is { } warning
        )
            Console.WriteLine(warning);
        await using var startLock = await app.Services.TakeTurnToStart(Console.WriteLine, CancellationToken.None);
        await app.Services.WaitForStores(Console.WriteLine, CancellationToken.None);
        var migrations = app.Services.GetRequiredService<Migrations>();
        var state = await migrations.LoadState(CancellationToken.None);
        if (state.Waiting.Count > 0)
        {
            app.Services.DemandOthersStopped();
            await app.Services.GetRequiredService<CaughtUp>().Forget(CancellationToken.None);
        }
        ProgramVersions.Note(database.Folder, app.Services.GetRequiredService<TimeProvider>().GetUtcNow(), state);
        await migrations.Run(CancellationToken.None);
        // Before anything asks for the ScheduleHold, which is made from this state.
        if (await RestoreMark.IsPending(database, CancellationToken.None))
            database.Restored.MakeReadOnly();
        if (await RestoreMark.FindUnconfirmed(database, CancellationToken.None) is not null)
            Console.WriteLine("这是从备份恢复的只读副本。如原系统已停用，请执行 qingjian confirm-restore。");
        var wrongClock = await app.Services.CheckClock(CancellationToken.None);
        if (wrongClock is not null)
            Console.WriteLine($"{wrongClock}。办理和定时任务已暂停。请校正时钟；如时间无误，请在页面上确认日期，或执行 qingjian confirm-date 年-月-日。");
        await app.Services.JoinInstallation(Console.WriteLine, CancellationToken.None);
        await KeyRotation.EnsureKey(app.Services, Console.WriteLine, CancellationToken.None);
        await app.Services.LoadStoredSettings(CancellationToken.None);
        await app.Services.GetRequiredService<ReadOnlyCopy>().ReleaseIfConfirmed(CancellationToken.None);
        var demo = app.Configuration.GetSection("Demo").Get<DemoOptions>() ?? new DemoOptions();
        // The demo's loggers must be registered before the gateway listens, and a gateway of a cluster must not listen on what it read minutes ago.
        if (demo.Enabled || app.Services.GetRequiredService<Node>().Clustered)
            await app.Services.GetRequiredService<Preparation>().StartingAsync(CancellationToken.None);
        if (demo.Enabled && wrongClock is null)
            await DemoSeed.Run(app);
        app.PrepareTls();
        await StartOrStop(app);
        app.PrintPhoneInvitation(Console.Out);
        if (!demo.Enabled && await app.Services.FirstAdministratorCode() is { } code)
            Console.WriteLine(Addresses.DescribeFirstUse(app, code));
        foreach (var paper in app.Services.FindUnknownPapers())
            Console.WriteLine($"文书目录 law/documents 中没有 {paper.Code}，{paper.Issuer} 不能制作这种文书。请在目录中补上这一行。");
    }

    // After a failed start, stops the services that did start. Disposed of while running, they would log errors that obscure the real cause.
    private static async Task StartOrStop(WebApplication app)
    {
        try
        {
            await app.StartAsync();
        }
        catch
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(1));
            try
            {
                await app.StopAsync(limit.Token);
            }
            catch (Exception stopFault)
            {
                app.Logger.LogDebug(stopFault, "Ending after a failed start.");
            }
            throw;
        }
    }
}
