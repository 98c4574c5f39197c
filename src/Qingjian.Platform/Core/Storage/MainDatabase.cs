using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Caching.Memory;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The main database, which holds the business data (sources, people, orders, matters): one SQLite file or one PostgreSQL schema.</summary>
public sealed class MainDatabase : IDisposable
{
    // By default Entity Framework caches 1,000 compiled queries. The pages use more than that, and beyond the limit every query is compiled again. Each query
    // counts 10 towards the size limit.
    internal static readonly Dictionary<StorageKind, MemoryCache> QueryCaches = Enum.GetValues<StorageKind>()
        .ToDictionary(kind => kind, _ => new MemoryCache(new MemoryCacheOptions { SizeLimit = 100_000 }));

    private readonly StorageOptions options;
    private readonly PostgresServers? postgres;
    private DataFolder? folder;
    private bool? isShared;

    /// <summary>Reads the settings; opens nothing yet.</summary>
    public MainDatabase(IOptions<StorageOptions> options)
    {
        this.options = options.Value;
        Damage = new(this.options.Folder);
        DataFolder.Make(this.options.Folder);
        if (this.options.ReserveMegabytes is { } reserve)
            DiskReserve.Configure(this.options.Folder, reserve);
        if (Kind == StorageKind.Postgres)
            postgres = Connect(this.options.ConnectionString);
    }

    private static PostgresServers Connect(string? address)
    {
        if (string.IsNullOrWhiteSpace(address))
            throw InvalidSetting("使用 PostgreSQL 时要写 Storage:ConnectionString，例如 Host=127.0.0.1;Database=qingjian;Username=qingjian;Password=…");
        try
        {
            return new(address);
        }
        catch (ArgumentException fault)
        {
            throw InvalidSetting($"Storage:ConnectionString 格式不正确（{fault.Message}）");
        }

        static OptionsValidationException InvalidSetting(string sentence) => new("Storage", typeof(StorageOptions), [sentence]);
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

    /// <summary>A file of this name exists in a data folder while a backup is restored into it, so that no program starts on a half-restored
    /// installation.</summary>
    public const string RestoringFileName = "restoring";

    /// <summary>Name of the key that the first program of a cluster leaves in the database.</summary>
    internal const string ClusterMark = "cluster";

    /// <summary>Whether the installation was a cluster at the last check: then files, evidence log and keys are in the database and not in the data folder,
    /// also for a command that has no cluster role.</summary>
    public bool Shared => isShared ?? RefreshShared();

    /// <summary>Queries the database again to see whether the installation is a cluster.</summary>
    public bool RefreshShared()
    {
        isShared =
            Kind == StorageKind.Postgres
            && HasRow("WHERE to_regclass('platform_key') IS NOT NULL")
            && HasRow($"FROM platform_key WHERE name = '{ClusterMark}'");
        return isShared.Value;

        bool HasRow(string sqlTail)
        {
            using var command = Postgres.CreateCommand($"SELECT true {sqlTail}");
            return command.ExecuteScalar() is true;
        }
    }

    /// <summary>The data folder.</summary>
    public string Folder => options.Folder;

    /// <summary>Folder of the keys that seal secrets.</summary>
    public string SealingKeys => options.SealingKeys is { Length: > 0 } folder ? folder : Path.Combine(options.Folder, "keys", "sealing");

    /// <summary>Connections of PostgreSQL, pooled; only for that kind.</summary>
    public PostgresServers Postgres => postgres ?? throw new InvalidOperationException("The main database is embedded.");

    /// <summary>Connection string of <c>house.db</c>.</summary>
    public string SqliteConnectionString =>
        new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(options.Folder, "house.db"),
            ForeignKeys = true,
            DefaultTimeout = 30,
        }.ToString();

    /// <summary>Points a module's context at the main database.</summary>
    public void Configure(DbContextOptionsBuilder builder)
    {
        // A search takes a limited number of matches in any order, to learn whether they are few.
        builder.ConfigureWarnings(warnings => warnings.Ignore(CoreEventId.RowLimitingOperationWithoutOrderByWarning));
        if (Kind == StorageKind.Embedded)
            builder
                // Sends a list as one parameter, whatever its length. Otherwise every length is a separate query to translate and compile.
                .UseSqlite(SqliteConnectionString, sqlite => sqlite.UseParameterizedCollectionMode(ParameterTranslationMode.Parameter))
                .ReplaceService<IExceptionDetector, SqliteInterrupts.Detector>()
                .AddInterceptors(SqliteDurability.Instance, SqliteInterrupts.Instance);
        else
            builder
                .UseNpgsql(Postgres, postgres =>
                    postgres.SetPostgresVersion(PostgresFitness.OldestMajor, 0).ExecutionStrategy(strategy => new RetryReads(strategy, Postgres))
                )
                .AddInterceptors(PreparedQueries.PrepareInterceptor.Instance);
        builder.UseMemoryCache(QueryCaches[Kind]).AddInterceptors(Writes, Committed, TableReads.ReadInterceptor.Instance);
        // No interceptor sees a fault that comes while rows are being read.
        builder.LogTo((_, level) => level == LogLevel.Error, NoticeDamage);
        builder.ReplaceService<IStructuralTypeMaterializerSource, ModuleDb.NoteTasksRead>().ReplaceService<IModelSource, ModuleModels>();
        GivenConstants.AddTo(builder);
    }

    private void NoticeDamage(EventData eventData)
    {
        if (eventData is IErrorEventData failed)
            Damage.Notice(failed.Exception);
    }

    /// <summary>Checks, before anything is written, whether the database can meet the program's guarantees. With SQLite it briefly takes the write lock on
    /// <c>house.db</c>, so that a start on a file that is locked, read-only or not a database fails within seconds instead of waiting as long as a running
    /// program does.</summary>
    /// <exception cref="SqliteException">The SQLite file cannot be written.</exception>
    /// <exception cref="NpgsqlException">The server cannot be reached or refuses.</exception>
    /// <exception cref="UnfitStoreException">The SQLite library may damage the database, or PostgreSQL is too old or has a needed setting off.</exception>
    public async Task VerifyUsable(CancellationToken ct)
    {
        if (Kind == StorageKind.Postgres)
        {
            await using var server = await Postgres.OpenConnectionAsync(ct);
            PostgresFitness.EnsureFit(server);
            PostgresFitness.EnsurePrivateSchema(server);
            MoveMarks.EnsureMoveComplete(server);
            return;
        }
        MoveMarks.EnsureNotMoved(Folder);
        await using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder(SqliteConnectionString) { DefaultTimeout = 3, Pooling = false }.ToString()
        );
        await connection.OpenAsync(ct);
        SqliteLibrary.EnsureFixed(connection.ServerVersion);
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
    /// <param name="settings">Settings of the session, as <c>-c name=value</c>.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<NpgsqlConnection> OpenOwnSession(string name, string settings, CancellationToken ct)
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

    /// <summary>Whether a table exists. Also false when there is no database yet; none is created.</summary>
    public async Task<bool> HasTable(string name, CancellationToken ct)
    {
        if (Kind == StorageKind.Embedded && !File.Exists(Path.Combine(Folder, "house.db")))
            return false;
        await using var connection = await Open(ct);
        await using var command = connection.CreateCommand();
        command.CommandText = Kind == StorageKind.Embedded ? "SELECT count(*) FROM sqlite_master WHERE name = @name" : "SELECT count(to_regclass(@name))";
        var parameter = command.CreateParameter();
        (parameter.ParameterName, parameter.Value) = ("@name", name);
        command.Parameters.Add(parameter);
        return await command.ExecuteScalarAsync(ct) is 1L;
    }

    /// <summary>Locks the data folder for this program until it ends.</summary>
    /// <exception cref="DataFolderException">Another program has locked the folder, the folder cannot be written, or a restore did not finish.</exception>
    public void LockFolder() => folder ??= DataFolder.Hold(options.Folder);

    /// <inheritdoc />
    public void Dispose()
    {
        postgres?.Dispose();
        folder?.Dispose();
    }
}
