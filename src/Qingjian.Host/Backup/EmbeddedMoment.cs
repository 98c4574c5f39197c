using Microsoft.Data.Sqlite;

namespace Qingjian.Host.Backup;

/// <summary>All SQLite files of a house as they were at one moment, while it goes on writing them.</summary>
internal sealed class EmbeddedMoment : IDisposable
{
    private const int Busy = 5,
        Attempts = 60;
    private readonly List<(string Name, SqliteConnection Snapshot)> files = [];

    /// <summary>Waits for the moment.</summary>
    /// <exception cref="SqliteException">A file is locked for minutes, or cannot be read.</exception>
    public static async Task<EmbeddedMoment> Take(string folder, CancellationToken ct)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                if (TryTake(folder) is { } moment)
                    return moment;
            }
            catch (SqliteException fault) when (fault.SqliteErrorCode == Busy && attempt < Attempts) { }
            await Task.Delay(Random.Shared.Next(100, 500), ct);
        }
    }

    // Nobody commits to two files at once. So whoever has the writer's turn at every file holds all of them still, for some milliseconds, until a snapshot
    // of each is open. The turn of house.db is asked for last: its transactions are the longest.
    private static EmbeddedMoment? TryTake(string folder)
    {
        var moment = new EmbeddedMoment();
        var turns = new List<SqliteConnection>();
        try
        {
            var names = Names(folder);
            foreach (var name in names)
                turns.Add(Open(Path.Combine(folder, name), "BEGIN IMMEDIATE"));
            // A month that began meanwhile has a file whose writer was not held.
            if (!Names(folder).SequenceEqual(names))
                return null;
            foreach (var name in names)
                moment.files.Add((name, Open(Path.Combine(folder, name), "BEGIN; SELECT count(*) FROM sqlite_master")));
            return moment;
        }
        catch
        {
            moment.Dispose();
            throw;
        }
        finally
        {
            turns.ForEach(turn => turn.Dispose());
        }
    }

    // By month, house.db last.
    private static List<string> Names(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*.db").Select(path => Path.GetFileName(path)).OrderBy(name => name.Split('-', 2)[^1]).ThenBy(name => name)];

    // Two seconds at each file: shorter than any writer of the house is willing to wait for us.
    private static SqliteConnection Open(string path, string begin)
    {
        var settings = new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = SqliteOpenMode.ReadWrite,
            Pooling = false,
            DefaultTimeout = 2,
        };
        var connection = new SqliteConnection(settings.ToString());
        try
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = begin;
            command.ExecuteNonQuery();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Writes the files into a folder, the busiest first: a log of SQLite cannot begin anew while its snapshot is read.</summary>
    /// <param name="wanted">Asked with the name of each.</param>
    public void CopyTo(string folder, Func<string, bool> wanted)
    {
        for (; files is [.., var (name, snapshot)]; files.RemoveAt(files.Count - 1))
            using (snapshot)
                if (wanted(name))
                    Copy(snapshot, Path.Combine(folder, name));
    }

    // Whoever keeps the copy puts it on the disk; one that is only cut into pieces need never get there.
    private static void Copy(SqliteConnection snapshot, string to)
    {
        using var copy = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = to, Pooling = false }.ToString());
        copy.Open();
        using (var hurry = copy.CreateCommand())
        {
            hurry.CommandText = "PRAGMA journal_mode=OFF; PRAGMA synchronous=OFF";
            hurry.ExecuteNonQuery();
        }
        snapshot.BackupDatabase(copy);
    }

    public void Dispose() => files.ForEach(file => file.Snapshot.Dispose());
}
