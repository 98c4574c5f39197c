using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Caching.Memory;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The main database, which holds the business data (sources, people, orders, matters): one SQLite file or one PostgreSQL schema.</summary>
public sealed class MainDatabase : IDisposable
{
    // Entity Framework keeps 1,000 compiled queries. The pages ask more than that, and beyond it every one is compiled again. A query weighs 10.
    internal static readonly Dictionary<StorageKind, MemoryCache> Queries = Enum.GetValues<StorageKind>()
        .ToDictionary(kind => kind, _ => new MemoryCache(new MemoryCacheOptions { SizeLimit = 100_000 }));

    private readonly StorageOptions options;
    private readonly PostgresServers? postgres;
    private DataFolder? folder;
    private bool? shared;

    /// <summary>Reads the settings; opens nothing yet.</summary>
    public MainDatabase(IOptions<StorageOptions> options)
    {
        this.options = options.Value;
        Damage = new(this.options.Folder);
        DataFolder.Make(this.options.Folder);
        if (this.options.ReserveMegabytes is { } reserve)
            DiskReserve.Choose(this.options.Folder, reserve);
        if (Kind == StorageKind.Postgres)
            postgres = Connect(this.options.ConnectionString);
    }

    private static PostgresServers Connect(string? address)
    {
        if (string.IsNullOrWhiteSpace(address))
            throw Wrong("使用 PostgreSQL 时要写 Storage:ConnectionString，例如 Host=127.0.0.1;Database=qingjian;Username=qingjian;Password=…");
        try
        {
            return new(address);
        }
        catch (ArgumentException fault)
        {
            throw Wrong($"Storage:ConnectionString 写得不对（{fault.Message}）");
        }

        static OptionsValidationException Wrong(string sentence) => new("Storage", typeof(StorageOptions), [sentence]);
    }

    /// <summary>The engine in use.</summary>
    public StorageKind Kind => options.Kind;

    /// <summary>Whether the data are a restored copy that only reads.</summary>
    public RestoredCopy Restored { get; } = new();

    /// <summary>Whether the database was found damaged.</summary>
    public DatabaseDamage Damage { get; }

    /// <summary>Rings after each commit of a module.</summary>
    internal CommitSignal Committed { get; } = new();

    /// <summary>Which tables the modules have written.</summary>
    internal TableWrites Writes { get; } = new();

    /// <summary>A file of this name stands in a data folder while a backup is put into it: no program starts on half of a house.</summary>
    public const string Restoring = "restoring";

    /// <summary>Name of the key that the first program of a cluster leaves in the database.</summary>
    internal const string ClusterMark = "cluster";

    /// <summary>Whether it is a cluster's house, as it was at the last look: then files, evidence log and keys lie in the database and not in the data
    /// folder, also for a command that plays no role.</summary>
    public bool Shared => shared ?? LookIfShared();

    /// <summary>Asks the database anew.</summary>
    public bool LookIfShared()
    {
        shared =
            Kind == StorageKind.Postgres && Finds("WHERE to_regclass('platform_key') IS NOT NULL") && Finds($"FROM platform_key WHERE name = '{ClusterMark}'");
        return shared.Value;

        bool Finds(string rows)
        {
            using var ask = Postgres.CreateCommand($"SELECT true {rows}");
            return ask.ExecuteScalar() is true;
        }
    }

    /// <summary>The data folder.</summary>
    public string Folder => options.Folder;

    /// <summary>Folder of the keys that seal secrets.</summary>
    public string SealingKeys => options.SealingKeys is { Length: > 0 } folder ? folder : Path.Combine(options.Folder, "keys", "sealing");

    /// <summary>Connections of PostgreSQL, pooled; only for that kind.</summary>
    public PostgresServers Postgres => postgres ?? throw new InvalidOperationException("The house is embedded.");

    /// <summary>Connection string of <c>house.db</c>.</summary>
    public string SqliteConnectionString =>
        new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(options.Folder, "house.db"),
            ForeignKeys = true,
            DefaultTimeout = 30,
        }.ToString();

    /// <summary>Points a module's context at the house.</summary>
    public void Configure(DbContextOptionsBuilder builder)
    {
        // A search takes a limited number of matches in any order, to learn whether they are few.
        builder.ConfigureWarnings(warnings => warnings.Ignore(CoreEventId.RowLimitingOperationWithoutOrderByWarning));
        if (Kind == StorageKind.Embedded)
            builder
                // One parameter for a list, whatever its length: else every length is a query of its own to translate and compile.
                .UseSqlite(SqliteConnectionString, sqlite => sqlite.UseParameterizedCollectionMode(ParameterTranslationMode.Parameter))
                .ReplaceService<IExceptionDetector, SqliteInterrupts.Detector>()
                .AddInterceptors(SqliteDurability.Instance, SqliteInterrupts.Instance);
        else
            builder
                .UseNpgsql(Postgres, postgres =>
                    postgres.SetPostgresVersion(PostgresFitness.OldestMajor, 0).ExecutionStrategy(strategy => new RetryReads(strategy, Postgres))
                )
                .AddInterceptors(PreparedQueries.Prepare.Instance);
        builder.UseMemoryCache(Queries[Kind]).AddInterceptors(Writes, Committed, TableReads.Collect.Instance);
        // No interceptor sees a fault that comes while rows are being read.
        builder.LogTo((_, level) => level == LogLevel.Error, NoticeDamage);
        builder.ReplaceService<IStructuralTypeMaterializerSource, ModuleDb.NoteTasksRead>();
    }

    private void NoticeDamage(EventData happened)
    {
        if (happened is IErrorEventData failed)
            Damage.Notice(failed.Exception);
    }

    /// <summary>Looks whether the database can keep what the program promises, before anything is written. With SQLite it takes the writer's
    /// turn at <c>house.db</c> for a moment, so that a start on a file that is locked, read-only or no database fails within seconds instead of
    /// waiting as long as a running house does.</summary>
    /// <exception cref="SqliteException">It cannot be written.</exception>
    /// <exception cref="NpgsqlException">The server cannot be reached or refuses.</exception>
    /// <exception cref="UnfitStoreException">The SQLite library may damage it; PostgreSQL is too old or has a needed setting off.</exception>
    public async Task Prove(CancellationToken ct)
    {
        if (Kind == StorageKind.Postgres)
        {
            await using var server = await Postgres.OpenConnectionAsync(ct);
            PostgresFitness.Demand(server);
            PostgresFitness.DemandPrivateSchema(server);
            MoveMarks.DemandWhole(server);
            return;
        }
        MoveMarks.DemandInhabited(Folder);
        await using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder(SqliteConnectionString) { DefaultTimeout = 3, Pooling = false }.ToString()
        );
        await connection.OpenAsync(ct);
        SqliteLibrary.Demand(connection.ServerVersion);
        await using var command = connection.CreateCommand();
        command.CommandText = "BEGIN IMMEDIATE; ROLLBACK;";
        await command.ExecuteNonQueryAsync(ct);
    }

    /// <summary>An open connection for plain SQL (migrations, bulk reads).</summary>
    public async Task<DbConnection> Open(CancellationToken ct)
    {
        DbConnection connection = Kind == StorageKind.Embedded ? new SqliteConnection(SqliteConnectionString) : Postgres.CreateConnection();
        await connection.OpenAsync(ct);
        if (connection is SqliteConnection sqlite)
            SqliteDurability.Apply(sqlite);
        return connection;
    }

    /// <summary>An open session of PostgreSQL outside the pool, which ends when it is disposed of. It waits 5 s for the server.</summary>
    /// <param name="name">Shown in <c>pg_stat_activity</c>.</param>
    /// <param name="settings">Of the session, as <c>-c name=value</c>.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<NpgsqlConnection> OwnSession(string name, string settings, CancellationToken ct)
    {
        var address = new NpgsqlConnectionStringBuilder(Postgres.ConnectionString)
        {
            Pooling = false,
            ApplicationName = name,
            KeepAlive = 0,
            Timeout = 5,
            CommandTimeout = 5,
            CancellationTimeout = -1,
        };
        address.Options = $"{address.Options} {settings}".Trim();
        var session = new NpgsqlConnection(address.ToString());
        await session.OpenAsync(ct);
        return session;
    }

    /// <summary>Whether a table is there; false also when there is no database yet, and none is made.</summary>
    public async Task<bool> HasTable(string name, CancellationToken ct)
    {
        if (Kind == StorageKind.Embedded && !File.Exists(Path.Combine(Folder, "house.db")))
            return false;
        await using var connection = await Open(ct);
        await using var ask = connection.CreateCommand();
        ask.CommandText = Kind == StorageKind.Embedded ? "SELECT count(*) FROM sqlite_master WHERE name = @name" : "SELECT count(to_regclass(@name))";
        var parameter = ask.CreateParameter();
        (parameter.ParameterName, parameter.Value) = ("@name", name);
        ask.Parameters.Add(parameter);
        return await ask.ExecuteScalarAsync(ct) is 1L;
    }

    /// <summary>Holds the data folder for this program until its end.</summary>
    /// <exception cref="DataFolderException">Another program holds it, it cannot be written, or a restore did not come to its end.</exception>
    public void Hold() => folder ??= DataFolder.Hold(options.Folder);

    /// <inheritdoc />
    public void Dispose()
    {
        postgres?.Dispose();
        folder?.Dispose();
    }
}
