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

    private const long Turn = 0x716A_6D6F_7665; // "qjmove"

    public static async Task<int> Run(string[] settings, TextWriter output)
    {
        var began = Stopwatch.GetTimestamp();
        await using var old = CompositionRoot.Build(settings, builder =>
            (builder.Configuration["Storage:Kind"], builder.Configuration["Cluster:Roles"]) = ("Embedded", null)
        );
        var database = old.Services.GetRequiredService<MainDatabase>();
        await using var target = new NpgsqlConnection(AddressOf(old.Configuration["To"]));
        await DemandCurrent(old.Services.GetRequiredService<Migrations>(), database);
        var last = TryHold(database);
        await target.OpenAsync();
        var carrier = new Carrier(target, output);
        await Claim(carrier, database);

        await using var fresh = CompositionRoot.Build(settings, builder =>
        {
            (builder.Configuration["Storage:Kind"], builder.Configuration["Storage:ConnectionString"]) = ("Postgres", old.Configuration["To"]);
            builder.Logging.AddFilter(typeof(Migrations).FullName, LogLevel.Warning);
        });
        await fresh.Services.GetRequiredService<Migrations>().Run(CancellationToken.None);
        await output.WriteLineAsync(last ? "原系统已停止，这是最后一遍。" : "原系统正在运行，先迁移已有的数据。");
        carrier.CarryLine(database.Folder);
        CopyMainTables.Run(carrier, database);
        if (!last)
        {
            await output.WriteLineAsync(
                $"这一遍用时 {Stopwatch.GetElapsedTime(began).TotalSeconds:0} 秒，迁移还没有完成。现在请停止原系统，再运行一次同样的命令：它只补上变化的部分。"
            );
            return RunAgain;
        }
        await End(carrier, database, fresh.Services);
        await output.WriteLineAsync(Report(carrier, database, Stopwatch.GetElapsedTime(began)));
        return 0;
    }

    private static string AddressOf(string? to)
    {
        const string example = "例如 --to \"Host=127.0.0.1;Database=qingjian;Username=qingjian\"";
        if (string.IsNullOrWhiteSpace(to))
            throw Wrong($"move 要用 --to 指出新的数据库，{example}");
        try
        {
            // Disable timeouts: one statement may copy a month of readings, and the session idles while SQLite is read.
            var address = PostgresServers.Settings(to);
            (address.Pooling, address.CommandTimeout) = (false, 0);
            address.Options = $"{address.Options} -c statement_timeout=0 -c idle_in_transaction_session_timeout=0".Trim();
            return address.ToString();
        }
        catch (ArgumentException fault)
        {
            throw Wrong($"--to 写得不对（{fault.Message}），{example}");
        }

        static OptionsValidationException Wrong(string sentence) => new("To", typeof(MoveToPostgres), [sentence]);
    }

    private static async Task DemandCurrent(Migrations migrations, MainDatabase database)
    {
        var state = await migrations.Look(CancellationToken.None);
        if (state.RanAt.Count == 0)
            throw new DataFolderException($"数据目录 {Path.GetFullPath(database.Folder)} 里没有 SQLite 数据。请用 --Storage:Folder 指出要迁移的目录。");
        if (state.Foreign.Count > 0)
            throw new UnfitStoreException("数据由更新版本的程序写成，请用那个版本迁移。");
        if (state.Waiting.Count > 0)
            throw new UnfitStoreException("数据还是旧版本的格式。请先备份，用这个版本启动一次，再迁移。");
    }

    private static bool TryHold(MainDatabase database)
    {
        try
        {
            database.Hold();
            return true;
        }
        catch (DataFolderException running) when (running.Held)
        {
            return false;
        }
    }

    // The database must be empty, or the target of a move of this same installation.
    private static async Task Claim(Carrier carrier, MainDatabase database)
    {
        PostgresFitness.Demand(carrier.Target);
        PostgresFitness.DemandPrivateSchema(carrier.Target);
        if (!PostgresLock.TryTake(carrier.Target, Turn))
            throw new UnfitStoreException("另一个 move 正在写这个数据库。请等它结束；如果它刚被中止，请稍后再运行。");
        var own = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(await BackupContents.FirstEntry(database) ?? "")));
        if (MoveMarks.IsUnderWay(carrier.Target))
        {
            await using var whose = new NpgsqlCommand($"SELECT obj_description('{MoveMarks.Schema}'::regnamespace, 'pg_namespace')", carrier.Target);
            if (!own.Equals(await whose.ExecuteScalarAsync()))
                throw new UnfitStoreException("另一个系统正在迁入这个数据库。请新建一个空数据库，写进 --to。");
            // A move that was killed at its very end may be finished; a move that was abandoned for another database may not.
            var mark = Path.Combine(database.Folder, MoveMarks.Moved);
            if (!File.Exists(mark) || (await File.ReadAllTextAsync(mark)).EndsWith(PlaceOf(carrier.Target), StringComparison.Ordinal))
                return;
        }
        MoveMarks.DemandInhabited(database.Folder);
        await using var tables = new NpgsqlCommand("SELECT 1 FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema')", carrier.Target);
        if (await tables.ExecuteScalarAsync() is not null)
            throw new UnfitStoreException("PostgreSQL 数据库里已经有表。请新建一个空数据库，写进 --to。");
        carrier.Run($"{Carrier.Schema} COMMENT ON SCHEMA {MoveMarks.Schema} IS '{own}'");
    }

    private static string PlaceOf(NpgsqlConnection target) => $"，{target.Host}:{target.Port} 上的 {target.Database}\n";

    // Marks the old files as moved before releasing the new database. If the command is killed in between, neither is served, and it must be run again.
    private static async Task End(Carrier carrier, MainDatabase database, IServiceProvider fresh)
    {
        await using var scope = fresh.AsSystem();
        var title = $"数据从 SQLite 迁到 PostgreSQL：{carrier.Tables.Count} 张表，{carrier.Tables.Values.Sum(table => table.Rows)} 行";
        await scope.ServiceProvider.GetRequiredService<AuditTrail>().Record(new AuditRecord("backup.move", "backup", NewId.Make(), title), CancellationToken.None);
        var (now, target) = (BeijingTime.ClockOf(fresh.GetRequiredService<TimeProvider>().GetUtcNow()), carrier.Target);
        var draft = Path.Combine(database.Folder, $"{MoveMarks.Moved}.new");
        await File.WriteAllTextAsync(draft, $"{now:yyyy-MM-dd HH:mm}{PlaceOf(target)}");
        File.Move(draft, Path.Combine(database.Folder, MoveMarks.Moved), overwrite: true);
        DurableCopy.Seal(Path.Combine(database.Folder, MoveMarks.Moved));
        await using var transaction = await target.BeginTransactionAsync();
        carrier.SettleLine();
        carrier.Run($"DROP SCHEMA {MoveMarks.Schema} CASCADE");
        await transaction.CommitAsync();
    }

    private static string Report(Carrier carrier, MainDatabase database, TimeSpan took)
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
