using Microsoft.Data.Sqlite;

namespace Qingjian.Host.Backup;

/// <summary>All SQLite files of an installation as they were at one moment, while the program goes on writing them.</summary>
internal sealed class EmbeddedMoment : IDisposable
{
    private const int SqliteBusy = 5,
        MaxAttempts = 60;
    private readonly List<(string Name, SqliteConnection Snapshot)> files = [];

    /// <summary>Takes a consistent snapshot of all files, retrying while a file is locked.</summary>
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
            catch (SqliteException fault) when (fault.SqliteErrorCode == SqliteBusy && attempt < MaxAttempts) { }
            await Task.Delay(Random.Shared.Next(100, 500), ct);
        }
    }

    // Nobody commits to two files at once. So holding the write lock of every file freezes all of them, for some milliseconds, until a snapshot of each is
    // open. The lock of house.db is taken last: its transactions are the longest.
    private static EmbeddedMoment? TryTake(string folder)
    {
        var moment = new EmbeddedMoment();
        var writeLocks = new List<SqliteConnection>();
        try
        {
            var names = ListDatabaseFiles(folder);
            foreach (var name in names)
                writeLocks.Add(Open(Path.Combine(folder, name), "BEGIN IMMEDIATE"));
            // If a new month began meanwhile, its file was not locked, so the attempt is abandoned.
            if (!ListDatabaseFiles(folder).SequenceEqual(names))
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
            writeLocks.ForEach(turn => turn.Dispose());
        }
    }

    // By month, house.db last.
    private static List<string> ListDatabaseFiles(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*.db").Select(path => Path.GetFileName(path)).OrderBy(name => name.Split('-', 2)[^1]).ThenBy(name => name)];

    // Two seconds for each file: shorter than any of the program's writers will wait for this lock.
    private static SqliteConnection Open(string path, string beginSql)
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
            command.CommandText = beginSql;
            command.ExecuteNonQuery();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Writes the files into a folder, the busiest first, because SQLite cannot restart a file's log while its snapshot is open.</summary>
    /// <param name="isWanted">Decides by name whether a file is copied.</param>
    public void CopyTo(string folder, Func<string, bool> isWanted)
    {
        for (; files is [.., var (name, snapshot)]; files.RemoveAt(files.Count - 1))
            using (snapshot)
                if (isWanted(name))
                    Copy(snapshot, Path.Combine(folder, name));
    }

    // The copy is not flushed. A caller that retains it must flush it; a copy that is only cut into pieces need never reach the disk.
    private static void Copy(SqliteConnection snapshot, string to)
    {
        using var copy = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = to, Pooling = false }.ToString());
        copy.Open();
        using (var pragmas = copy.CreateCommand())
        {
            pragmas.CommandText = "PRAGMA journal_mode=OFF; PRAGMA synchronous=OFF";
            pragmas.ExecuteNonQuery();
        }
        snapshot.BackupDatabase(copy);
    }

    public void Dispose() => files.ForEach(file => file.Snapshot.Dispose());
}
