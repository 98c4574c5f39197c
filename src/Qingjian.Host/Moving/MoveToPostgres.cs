using System.Diagnostics;
using Npgsql;
using Qingjian.Evidence.Verification;
using Qingjian.Host.Backup;
using Qingjian.Monitoring.Ingestion.Moving;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Host.Moving;

/// <summary>The command <c>move</c>: copies the SQLite files of an installation to an empty PostgreSQL database. While the program runs it copies what is
/// there; with the program stopped it copies what changed since, and ends the move. Files, evidence log and keys stay in the data folder.</summary>
internal static class MoveToPostgres
{
    /// <summary>Exit code of a pass made while the program is running.</summary>
    public const int RunAgain = 2;

    private const long MoveLockKey = 0x716A_6D6F_7665; // "qjmove"

    public static async Task<int> Run(string[] settings, TextWriter output)
    {
        var began = Stopwatch.GetTimestamp();
        await using var sourceApp = CompositionRoot.Build(settings, builder =>
            (builder.Configuration["Storage:Kind"], builder.Configuration["Cluster:Roles"]) = ("Embedded", null)
        );
        var database = sourceApp.Services.GetRequiredService<MainDatabase>();
        await using var target = new NpgsqlConnection(BuildConnectionString(sourceApp.Configuration["To"]));
        await DemandCurrentSchema(sourceApp.Services.GetRequiredService<Migrations>(), database);
        var isFinalPass = TryLockSource(database);
        await target.OpenAsync();
        var carrier = new Carrier(target, output);
        await ClaimTarget(carrier, database);

        await using var targetApp = CompositionRoot.Build(settings, builder =>
        {
            (builder.Configuration["Storage:Kind"], builder.Configuration["Storage:ConnectionString"]) = ("Postgres", sourceApp.Configuration["To"]);
            builder.Logging.AddFilter(typeof(Migrations).FullName, LogLevel.Warning);
        });
        await targetApp.Services.GetRequiredService<Migrations>().Run(CancellationToken.None);
        await output.WriteLineAsync(isFinalPass ? "原系统已停止，这是最后一遍。" : "原系统正在运行，先迁移已有的数据。");
        carrier.CopyIngestionData(database.Folder);
        CopyMainTables.Run(carrier, database);
        if (!isFinalPass)
        {
            await output.WriteLineAsync(
                $"这一遍用时 {Stopwatch.GetElapsedTime(began).TotalSeconds:0} 秒，迁移还没有完成。现在请停止原系统，再运行一次同样的命令：它只补上变化的部分。"
            );
            return RunAgain;
        }
        await FinishMove(carrier, database, targetApp.Services);
        await output.WriteLineAsync(FormatReport(carrier, database, Stopwatch.GetElapsedTime(began)));
        return 0;
    }

    private static string BuildConnectionString(string? to)
    {
        const string example = "例如 --to \"Host=127.0.0.1;Database=qingjian;Username=qingjian\"";
        if (string.IsNullOrWhiteSpace(to))
            throw InvalidSetting($"move 要用 --to 指出新的数据库，{example}");
        try
        {
            // Disable timeouts: one statement may copy a month of readings, and the session idles while SQLite is read.
            var address = PostgresServers.ParseSettings(to);
            (address.Pooling, address.CommandTimeout) = (false, 0);
            address.Options = $"{address.Options} -c statement_timeout=0 -c idle_in_transaction_session_timeout=0".Trim();
            return address.ToString();
        }
        catch (ArgumentException fault)
        {
            throw InvalidSetting($"--to 写得不对（{fault.Message}），{example}");
        }

        static OptionsValidationException InvalidSetting(string sentence) => new("To", typeof(MoveToPostgres), [sentence]);
    }

    private static async Task DemandCurrentSchema(Migrations migrations, MainDatabase database)
    {
        var state = await migrations.LoadState(CancellationToken.None);
        if (state.RanAt.Count == 0)
            throw new DataFolderException($"数据目录 {Path.GetFullPath(database.Folder)} 里没有 SQLite 数据。请用 --Storage:Folder 指出要迁移的目录。");
        if (state.Foreign.Count > 0)
            throw new UnfitStoreException("数据由更新版本的程序写成，请用那个版本迁移。");
        if (state.Waiting.Count > 0)
            throw new UnfitStoreException("数据还是旧版本的格式。请先备份，用这个版本启动一次，再迁移。");
    }

    private static bool TryLockSource(MainDatabase database)
    {
        try
        {
            database.LockFolder();
            return true;
        }
        catch (DataFolderException running) when (running.Held)
        {
            return false;
        }
    }

    // The database must be empty, or the target of a move of this same installation.
    private static async Task ClaimTarget(Carrier carrier, MainDatabase database)
    {
        PostgresFitness.EnsureFit(carrier.Target);
        PostgresFitness.EnsurePrivateSchema(carrier.Target);
        if (!PostgresLock.TryTake(carrier.Target, MoveLockKey))
            throw new UnfitStoreException("另一个 move 正在写这个数据库。请等它结束；如果它刚被中止，请稍后再运行。");
        var installationDigest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(await BackupContents.ReadFirstEntryId(database) ?? "")));
        if (MoveMarks.IsUnderWay(carrier.Target))
        {
            await using var ownerQuery = new NpgsqlCommand($"SELECT obj_description('{MoveMarks.Schema}'::regnamespace, 'pg_namespace')", carrier.Target);
            if (!installationDigest.Equals(await ownerQuery.ExecuteScalarAsync()))
                throw new UnfitStoreException("另一个系统正在迁入这个数据库。请新建一个空数据库，写进 --to。");
            // A move that was killed at its very end may be finished; a move that was abandoned for another database may not.
            var mark = Path.Combine(database.Folder, MoveMarks.MovedFileName);
            if (!File.Exists(mark) || (await File.ReadAllTextAsync(mark)).EndsWith(DescribeTarget(carrier.Target), StringComparison.Ordinal))
                return;
        }
        MoveMarks.EnsureNotMoved(database.Folder);
        await using var tables = new NpgsqlCommand("SELECT 1 FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema')", carrier.Target);
        if (await tables.ExecuteScalarAsync() is not null)
            throw new UnfitStoreException("PostgreSQL 数据库里已经有表。请新建一个空数据库，写进 --to。");
        carrier.Run($"{Carrier.Schema} COMMENT ON SCHEMA {MoveMarks.Schema} IS '{installationDigest}'");
    }

    private static string DescribeTarget(NpgsqlConnection target) => $"，{target.Host}:{target.Port} 上的 {target.Database}\n";

    // Marks the old files as moved before releasing the new database. If the command is killed in between, neither is served, and it must be run again.
    private static async Task FinishMove(Carrier carrier, MainDatabase database, IServiceProvider targetServices)
    {
        await using var scope = targetServices.AsSystem();
        var title = $"数据从 SQLite 迁到 PostgreSQL：{carrier.Tables.Count} 张表，{carrier.Tables.Values.Sum(table => table.Rows)} 行";
        await scope
            .ServiceProvider.GetRequiredService<AuditTrail>()
            .Record(new AuditRecord("backup.move", "backup", NewId.Make(), title), CancellationToken.None);
        var (now, target) = (BeijingTime.ClockOf(targetServices.GetRequiredService<TimeProvider>().GetUtcNow()), carrier.Target);
        var draft = Path.Combine(database.Folder, $"{MoveMarks.MovedFileName}.new");
        await File.WriteAllTextAsync(draft, $"{now:yyyy-MM-dd HH:mm}{DescribeTarget(target)}");
        File.Move(draft, Path.Combine(database.Folder, MoveMarks.MovedFileName), overwrite: true);
        DurableCopy.FlushAndDigest(Path.Combine(database.Folder, MoveMarks.MovedFileName));
        await using var transaction = await target.BeginTransactionAsync();
        carrier.DropMoveIndex();
        carrier.Run($"DROP SCHEMA {MoveMarks.Schema} CASCADE");
        await transaction.CommitAsync();
    }

    private static string FormatReport(Carrier carrier, MainDatabase database, TimeSpan took)
    {
        var checkpoint = Path.Combine(database.Folder, DataVerification.LogFolder, "checkpoint");
        string[] lines =
        [
            "",
            "从 PostgreSQL 读回的表、行数和校验和，都与 SQLite 相同：",
            .. carrier.Tables.Where(table => table.Value.Rows > 0).Select(table => $"{table.Key, -44}{table.Value.Rows, 15:N0}  {table.Value.Sum:x32}"),
            $"另有 {carrier.Tables.Values.Count(table => table.Rows == 0)} 张表两边都是空的。",
            File.Exists(checkpoint) && File.ReadAllLines(checkpoint) is [_, var size, var root, ..] ? $"存证日志原样留在数据目录：{size} 条，根 {root}" : "",
            $"迁移完成，这一遍用时 {took.TotalSeconds:0} 秒。请设置 Storage:Kind=Postgres 和 Storage:ConnectionString，数据目录不变；启动之后运行 qingjian check 并做一次备份。",
        ];
        return string.Join('\n', lines);
    }
}
