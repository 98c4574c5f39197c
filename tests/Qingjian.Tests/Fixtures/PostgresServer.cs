using System.Diagnostics;
using Npgsql;

namespace Qingjian.Tests.Fixtures;

/// <summary>
/// One PostgreSQL of our own for the whole run, on a free loopback port, with the durability settings the product asks for.
/// <c>QINGJIAN_TEST_POSTGRES</c> may name a running one instead. Each test class takes a database of its own.
/// </summary>
public static class PostgresServer
{
    private static readonly Lazy<string> Server = new(() => Start(checksums: true));
    private static readonly Lazy<string> Ordinary = new(() => Start(checksums: false));
    private static int databases;

    // The same choice as that of postgres_bin in scripts/setup.sh.
    private static string Bin =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(':')
            .Concat(Enumerable.Range(15, 85).Select(version => $"/usr/lib/postgresql/{version}/bin"))
            .Select(folder => new FileInfo(Path.Combine(folder, "initdb")))
            .Where(program => program.Exists)
            .Select(program => Path.GetDirectoryName((program.ResolveLinkTarget(returnFinalTarget: true) ?? program).FullName))
            .FirstOrDefault()
        ?? throw new InvalidOperationException("PostgreSQL 15 or later is not installed; ./test installs it.");

    /// <summary>Connection string of a fresh database: an empty one, or a copy of another that nobody is connected to.</summary>
    /// <param name="copyOf">Name of the database to copy.</param>
    /// <param name="checksums">False for a server of its own without them, as <c>initdb</c> makes it before version 18.</param>
    public static string NewDatabase(string? copyOf = null, bool checksums = true)
    {
        var server = (checksums ? Server : Ordinary).Value;
        var name = $"t{Environment.ProcessId}_{Interlocked.Increment(ref databases)}";
        using var connection = new NpgsqlConnection(server);
        connection.Open();
        using var command = new NpgsqlCommand($"CREATE DATABASE {name} TEMPLATE {copyOf ?? "template1"}", connection);
        command.ExecuteNonQuery();
        return new NpgsqlConnectionStringBuilder(server) { Database = name, MaxPoolSize = 20 }.ToString();
    }

    /// <summary>Connection string of a server that nobody else uses, for a test that changes its settings.</summary>
    public static string Apart(string name) => Start(checksums: true, $"-{name}");

    /// <summary>Connection string of a fresh database with what a dump of <c>pg_dump -Fc</c> holds.</summary>
    public static string Restore(string dump)
    {
        var database = NewDatabase();
        var to = new NpgsqlConnectionStringBuilder(database);
        Run(
            $"{Bin}/pg_restore",
            "--no-owner",
            "--single-transaction",
            "--dbname",
            $"host={to.Host} port={to.Port} user={to.Username} password='{to.Password}' dbname={to.Database}",
            dump
        );
        return database;
    }

    /// <summary>Ends the remaining connections to a database and frees its disk space.</summary>
    public static void Drop(string database)
    {
        var name = new NpgsqlConnectionStringBuilder(database).Database;
        Ask(
            Server.Value,
            $"ALTER DATABASE {name} ALLOW_CONNECTIONS false",
            $"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = '{name}'",
            $"DROP DATABASE {name}"
        );
    }

    /// <summary>Runs the statements one by one, in a session that ends with them.</summary>
    public static void Ask(string database, params string[] statements)
    {
        using var connection = new NpgsqlConnection($"{database};Pooling=false");
        connection.Open();
        foreach (var sql in statements)
        {
            using var command = new NpgsqlCommand(sql, connection);
            command.ExecuteNonQuery();
        }
    }

    private static string Start(bool checksums, string apart = "")
    {
        if (checksums && apart.Length == 0 && Environment.GetEnvironmentVariable("QINGJIAN_TEST_POSTGRES") is { Length: > 0 } given)
            return given;
        var root = Directory.Exists("/dev/shm") ? "/dev/shm" : Path.GetTempPath();
        var folder = Path.Combine(root, $"qingjian-pg-{Environment.ProcessId}{(checksums ? apart : "-ordinary")}");
        Directory.CreateDirectory(folder);
        var asRoot = Environment.UserName == "root";
        if (asRoot)
            Run("chown", "postgres", folder);
        var port = Ports.Free();
        Execute(
            asRoot,
            $"{Bin}/initdb",
            ["-D", $"{folder}/data", "-U", "qingjian", "-A", "trust", "-E", "UTF8", "--locale=C.UTF-8", "--no-sync", "--data-checksums"]
        );
        if (!checksums)
            Execute(asRoot, $"{Bin}/pg_checksums", "--disable", "--no-sync", "-D", $"{folder}/data");
        Execute(
            asRoot,
            $"{Bin}/pg_ctl",
            "-D",
            $"{folder}/data",
            "-w",
            "-t",
            "30",
            "-l",
            $"{folder}/pg.log",
            "-o",
            $"-p {port} -c listen_addresses=127.0.0.1 -c unix_socket_directories='{folder}' -c max_connections=200",
            "start"
        );
        Clear(folder, $"{Bin}/pg_ctl", asRoot);
        var server = $"Host=127.0.0.1;Port={port};Username=qingjian";
        // What the manual asks for on a version before 15.
        Ask($"{server};Database=template1", "REVOKE CREATE ON SCHEMA public FROM PUBLIC");
        return $"{server};Database=postgres";
    }

    // The runner may end or kill this program without letting it clean up, and what is left in memory would be missing for the next run:
    // a shell of its own waits for its end.
    private static void Clear(string folder, string control, bool asRoot)
    {
        var stop = $"{(asRoot ? "setpriv --reuid=postgres --regid=postgres --clear-groups env HOME=/tmp " : "")}{control} -D {folder}/data -m immediate stop";
        using var watcher = Process.Start(
            new ProcessStartInfo(
                "setsid",
                ["sh", "-c", $"exec >/dev/null 2>&1 </dev/null; while kill -0 {Environment.ProcessId}; do sleep 1; done; {stop}; rm -rf {folder}"]
            )
            {
                UseShellExecute = false,
            }
        );
    }

    private static void Execute(bool asPostgres, string program, params string[] arguments)
    {
        if (asPostgres)
            Run("setpriv", ["--reuid=postgres", "--regid=postgres", "--clear-groups", "env", "HOME=/tmp", program, .. arguments]);
        else
            Run(program, arguments);
    }

    private static void Run(string program, params string[] arguments)
    {
        // Output is not piped: the server inherits the pipes and would keep them open.
        if (Process.Run(program, arguments, silent: true).ExitCode is not 0 and var code)
            throw new InvalidOperationException($"{program} {string.Join(' ', arguments)} ended with {code}.");
    }
}
