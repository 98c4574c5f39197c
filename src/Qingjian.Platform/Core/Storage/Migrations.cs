using System.Data;
using System.Data.Common;
using System.Reflection;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>
/// Runs each module's numbered SQL files, embedded as <c>Migrations/NNNN-name.sql</c> or <c>NNNN-name.sqlite.sql</c> and <c>.postgres.sql</c>.
/// In a shared file <c>{{serial}}</c> stands for the engine's counting primary key. A released file is never edited: number and digest are kept.
/// </summary>
public sealed partial class Migrations(MainDatabase database, IEnumerable<MigrationSource> sources, TimeProvider clock, ILogger<Migrations> log)
{
    private const long LockKey = 0x716A_6D69_6772; // "qjmigr"

    // An index named …_counted begins with a state. SQLite assumes that every index finds ten rows per value, and would prefer this index to the one that
    // really does. Fixed statistics tell it otherwise, so a query has the same plan in a test as in a ten-year-old database.
    private const string FixedStatisticsSql = """
        ANALYZE sqlite_master;
        INSERT INTO sqlite_stat1
          SELECT tbl_name, name, '1000000 50000 50000 50000' FROM sqlite_master
          WHERE type = 'index' AND name GLOB '*_counted' AND name NOT IN (SELECT idx FROM sqlite_stat1 WHERE idx IS NOT NULL);
        ANALYZE sqlite_master;
        """;

    /// <summary>Brings the main database up to date. Throws when a migration file was changed after it ran, or when the data are newer than the
    /// program.</summary>
    public async Task Run(CancellationToken ct)
    {
        await using var connection = await database.Open(ct);
        if (connection is not NpgsqlConnection postgres)
        {
            await Run(connection, ct);
            return;
        }
        // The session of a start that was killed continues its statement, and may still commit it.
        while (!PostgresLock.TryTake(postgres, LockKey))
            await Task.Delay(TimeSpan.FromMilliseconds(200), ct);
        try
        {
            await Run(connection, ct);
            if (await PostgresPlanner.Tune(postgres, ct))
                database.Postgres.Clear();
        }
        finally
        {
            await using var release = new NpgsqlCommand($"SELECT pg_advisory_unlock({LockKey})", postgres);
            if (postgres.State == ConnectionState.Open)
                await release.ExecuteNonQueryAsync(CancellationToken.None);
        }
    }

    private async Task Run(DbConnection connection, CancellationToken ct)
    {
        await Execute(
            "CREATE TABLE IF NOT EXISTS platform_migration (module TEXT NOT NULL, number INTEGER NOT NULL, name TEXT NOT NULL, digest TEXT NOT NULL, "
                + "applied_at BIGINT NOT NULL, PRIMARY KEY (module, number))"
        );
        var views = database.Kind == StorageKind.Postgres ? new AnalystViews(connection, sources.DistinctBy(s => s.Module)) : null;
        var modules = sources.DistinctBy(s => s.Module).Select(source => (Source: source, Files: ReadFiles(source))).ToList();
        var known = modules.SelectMany(module => module.Files.Select(file => (module.Source.Module, file.Number))).ToHashSet();
        // Checked before anything is changed. It also catches a newer module that this program does not know at all.
        if ((await LoadApplied(ct)).Where(ran => !known.Contains(ran.Key)).Select(ran => ran.Key.Module).FirstOrDefault() is { } newerModule)
            throw new UnfitStoreException($"数据由更新版本的程序写成（{newerModule}），请使用新版本启动。");
        foreach (var (source, files) in modules)
        {
            var applied = await LoadDigests(source.Module);
            foreach (var file in files)
            {
                if (applied.TryGetValue(file.Number, out var digest))
                {
                    if (digest != file.Digest)
                        throw new InvalidOperationException($"Migration {source.Module}/{file.Name} was changed after it ran.");
                    continue;
                }
                await using var transaction = await connection.BeginTransactionAsync(ct);
                if (views is not null)
                    await views.Drop(ct);
                await Execute(AdaptToServer(file.Sql, connection));
                await using (var command = connection.CreateCommand())
                {
                    command.CommandText = "INSERT INTO platform_migration (module, number, name, digest, applied_at) VALUES (@m, @n, @f, @d, @t)";
                    foreach (
                        var (name, value) in new (string, object)[]
                        {
                            ("@m", source.Module),
                            ("@n", file.Number),
                            ("@f", file.Name),
                            ("@d", file.Digest),
                            ("@t", clock.GetUtcNow().ToUnixTimeMilliseconds()),
                        }
                    )
                    {
                        var parameter = command.CreateParameter();
                        (parameter.ParameterName, parameter.Value) = (name, value);
                        command.Parameters.Add(parameter);
                    }
                    await command.ExecuteNonQueryAsync(ct);
                }
                await transaction.CommitAsync(ct);
                log.LogInformation("Migrated {Module} {Name}.", source.Module, file.Name);
            }
        }
        await (views is null ? Execute(FixedStatisticsSql) : views.Renew(ct));

        async Task Execute(string sql)
        {
            await using var command = connection.CreateCommand();
            // An index over ten years of rows takes minutes.
            (command.CommandText, command.CommandTimeout) = (sql, 0);
            await command.ExecuteNonQueryAsync(ct);
        }

        async Task<Dictionary<int, string>> LoadDigests(string module)
        {
            await using var command = connection.CreateCommand();
            command.CommandText = $"SELECT number, digest FROM platform_migration WHERE module = '{module}'";
            await using var reader = await command.ExecuteReaderAsync(ct);
            var rows = new Dictionary<int, string>();
            while (await reader.ReadAsync(ct))
                rows[reader.GetInt32(0)] = reader.GetString(1);
            return rows;
        }
    }

    // Two released files make ids with a function that came with PostgreSQL 13. Their digests stay those of the files.
    private static string AdaptToServer(string sql, DbConnection connection) =>
        connection is NpgsqlConnection { PostgreSqlVersion.Major: < 13 }
            ? sql.Replace("gen_random_uuid()", "md5(random()::text || clock_timestamp()::text)::uuid", StringComparison.Ordinal)
            : sql;

    /// <summary>Compares the migrations of the data with those of this program; changes nothing.</summary>
    public async Task<MigrationState> LoadState(CancellationToken ct)
    {
        var applied = await database.HasTable("platform_migration", ct) ? await LoadApplied(ct) : [];
        var known = sources
            .DistinctBy(source => source.Module)
            .SelectMany(source => ReadFiles(source).Select(file => (source.Module, file.Number, file.Name)))
            .ToDictionary(file => (file.Module, file.Number), file => file.Name);
        return new MigrationState(
            [.. known.Where(file => applied.All(ran => ran.Key != file.Key)).Select(file => $"{file.Key.Module}/{file.Value}")],
            [.. applied.Where(ran => !known.ContainsKey(ran.Key)).Select(ran => $"{ran.Key.Module}/{ran.Name}")],
            [.. applied.Select(ran => ran.At)]
        );
    }

    private async Task<List<((string Module, int Number) Key, string Name, DateTimeOffset At)>> LoadApplied(CancellationToken ct)
    {
        await using var connection = await database.Open(ct);
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT module, number, name, applied_at FROM platform_migration";
        await using var reader = await command.ExecuteReaderAsync(ct);
        var rows = new List<((string, int), string, DateTimeOffset)>();
        while (await reader.ReadAsync(ct))
            rows.Add(((reader.GetString(0), reader.GetInt32(1)), reader.GetString(2), DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64(3))));
        return rows;
    }

    private List<MigrationFile> ReadFiles(MigrationSource source)
    {
        var ownSuffix = database.Kind == StorageKind.Embedded ? ".sqlite.sql" : ".postgres.sql";
        var otherSuffix = database.Kind == StorageKind.Embedded ? ".postgres.sql" : ".sqlite.sql";
        var serial = database.Kind == StorageKind.Embedded ? "INTEGER PRIMARY KEY AUTOINCREMENT" : "BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY";
        var files = new List<MigrationFile>();
        foreach (
            var resource in source
                .Assembly.GetManifestResourceNames()
                .Where(n => n.EndsWith(".sql", StringComparison.Ordinal) && !n.EndsWith(otherSuffix, StringComparison.Ordinal))
        )
        {
            if (MigrationName().Match(resource) is not { Success: true } match)
                continue;
            using var reader = new StreamReader(source.Assembly.GetManifestResourceStream(resource)!, Encoding.UTF8);
            var text = reader.ReadToEnd();
            var name = match.Groups["name"].Value.Replace(ownSuffix, "", StringComparison.Ordinal);
            files.Add(
                new(
                    int.Parse(match.Groups["number"].ValueSpan, System.Globalization.CultureInfo.InvariantCulture),
                    name,
                    text.Replace("{{serial}}", serial, StringComparison.Ordinal),
                    Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))
                )
            );
        }
        var sorted = files.OrderBy(f => f.Number).ToList();
        if (sorted.Select(f => f.Number).Distinct().Count() != sorted.Count)
            throw new InvalidOperationException($"{source.Module}: two migrations share a number.");
        return sorted;
    }

    private sealed record MigrationFile(int Number, string Name, string Sql, string Digest);

    [GeneratedRegex(@"Migrations\.(?<name>(?<number>\d{4})-.+)$")]
    private static partial Regex MigrationName();
}

/// <summary>What the migrations say about data and program.</summary>
/// <param name="Waiting">The migrations that the next start of this program runs.</param>
/// <param name="Foreign">The migrations that only a newer program knows; this program cannot open the data.</param>
/// <param name="RanAt">When each applied migration ran.</param>
public sealed record MigrationState(IReadOnlyList<string> Waiting, IReadOnlyList<string> Foreign, IReadOnlyList<DateTimeOffset> RanAt);

/// <summary>Where a module's migrations are stored.</summary>
/// <param name="Module">Module name, lower case.</param>
/// <param name="Assembly">Assembly with the embedded files.</param>
public sealed record MigrationSource(string Module, Assembly Assembly);
