using Npgsql;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Bench.Nation;

/// <summary>An empty folder, and for PostgreSQL an empty database on the server that <c>QINGJIAN_POSTGRES</c> names. Both go with it.</summary>
internal sealed class Ground : IDisposable
{
    private readonly string name = $"growth_{Guid.NewGuid():N}";
    private readonly string? server;

    /// <param name="store"><c>sqlite</c> or <c>postgres</c>.</param>
    public Ground(string store)
    {
        server = store switch
        {
            "sqlite" => null,
            "postgres" => Environment.GetEnvironmentVariable("QINGJIAN_POSTGRES") ?? throw new InvalidOperationException("Start this part by bench/growth."),
            _ => throw new ArgumentException($"The store is sqlite or postgres, not {store}.", nameof(store)),
        };
        Folder = Directory.CreateTempSubdirectory("qj-growth").FullName;
        if (server is not null)
        {
            OnServer($"CREATE DATABASE {name}");
            Address = new NpgsqlConnectionStringBuilder(server) { Database = name }.ToString();
            Database = new PostgresServers(Address);
        }
        Processor = Processor.Beside(Database);
    }

    public string Folder { get; }
    public string? Address { get; }
    public PostgresServers? Database { get; }
    public Processor Processor { get; }
    public string Store => Database is null ? "SQLite" : "PostgreSQL";

    public IRawStore OpenRaw() => Database is null ? new SqliteRawStore(Folder) : new PostgresRawStore(Database);

    public IReadingStore OpenReadings() => Database is null ? new SqliteReadingStore(Folder) : new PostgresReadingStore(Database);

    /// <summary>Runs a statement, if it is PostgreSQL.</summary>
    public void OnPostgres(string sql)
    {
        using var command = Database?.CreateCommand(sql);
        command?.CommandTimeout = 0;
        command?.ExecuteNonQuery();
    }

    public void Dispose()
    {
        Database?.Dispose();
        if (server is not null)
            OnServer($"DROP DATABASE {name} WITH (FORCE)");
        Directory.Delete(Folder, recursive: true);
    }

    private void OnServer(string sql)
    {
        using var source = new PostgresServers(server!);
        using var command = source.CreateCommand(sql);
        command.CommandTimeout = 0;
        command.ExecuteNonQuery();
    }
}
