using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>Reads the blocks of both kinds to see whether they are sound. It opens no writer, so the command <c>check</c> may use it beside a running
/// program.</summary>
internal sealed class StoredBlocks : IDisposable
{
    private readonly MainDatabase database;
    private readonly MonthFiles packetFiles,
        readingFiles;

    public StoredBlocks(MainDatabase database)
    {
        (this.database, packetFiles, readingFiles) = (database, new(database.Folder, SqliteRawStore.Prefix), new(database.Folder, "readings"));
        Packets = InPostgres ? new PostgresRawBlocks(database.Postgres) : new SqliteRawBlocks(packetFiles);
    }

    public RawBlocks Packets { get; }

    private bool InPostgres => database.Kind == StorageKind.Postgres;

    /// <summary>The chunks after a commit, in order.</summary>
    public IEnumerable<RawChunk> ListChunks(long after)
    {
        if (InPostgres && !HasTable("monitoring.raw_chunk"))
            yield break;
        for (; Packets.FindAfter(after) is { } chunk; after = Math.Max(chunk.First, chunk.Last))
            yield return chunk;
    }

    /// <summary>The next moment at which blocks of hours start; null after the last.</summary>
    public long? FindNextStart(long start)
    {
        if (!InPostgres)
            return FilesWithBlocks().Select(file => (long?)file.Scalar($"SELECT min(time) FROM block WHERE time > {start}")).FirstOrDefault(next => next > 0);
        if (!HasTable("monitoring.reading_block"))
            return null;
        using var next = database.Postgres.CreateCommand($"SELECT min(time) FROM monitoring.reading_block WHERE time > {start}");
        return next.ExecuteScalar() as long?;
    }

    /// <summary>The blocks of hours with one start, of one logger or of all.</summary>
    public List<(string Mn, bool Sound)> CheckHourBlocks(long start, string? mn = null)
    {
        if (InPostgres)
            return CheckHoursInPostgres(start, mn);
        var found = new List<(string, bool)>();
        foreach (var file in FilesWithBlocks())
        {
            using var row = file.Prepare("SELECT mn, block.rowid FROM block CROSS JOIN station ON no = station WHERE time = ?1 AND mn = coalesce(?2, mn)");
            for (row.Bind(1, start).Bind(2, mn); row.Step(); )
                found.Add((row.Text(0), HourBlock.IsSound(file.BlobOrEmpty(SqliteReadingFile.BlockBytes, row.Int64(1)))));
        }
        return found;
    }

    private List<(string Mn, bool Sound)> CheckHoursInPostgres(long start, string? mn)
    {
        const string from = "FROM monitoring.reading_block JOIN monitoring.reading_station ON no = station WHERE time = $1 AND ($2 = '' OR mn = $2)";
        using var connection = database.Postgres.OpenConnection();
        try
        {
            return Read("hours");
        }
        catch (Exception fault) when (fault.IsDamage())
        {
            connection.OpenAgain();
            return Read("''::bytea").ConvertAll(each => (each.Mn, HourBlock.IsSound(connection.BytesOrEmpty($"SELECT hours {from}", start, each.Mn))));
        }

        List<(string Mn, bool Sound)> Read(string bytes)
        {
            using var command = connection.Command($"SELECT mn, {bytes} {from}", start, mn ?? "");
            using var row = command.ExecuteReader();
            var found = new List<(string, bool)>();
            while (row.Read())
                found.Add((row.GetString(0), HourBlock.IsSound(row.GetFieldValue<byte[]>(1))));
            return found;
        }
    }

    private IEnumerable<SqliteFile> FilesWithBlocks()
    {
        foreach (var month in readingFiles.List())
        {
            using var lease = readingFiles.Rent(month);
            if (lease?.File.Scalar("SELECT count(*) FROM sqlite_master WHERE name = 'block'") == 1)
                yield return lease.File;
        }
    }

    // The stores make their tables when they are first opened.
    private bool HasTable(string table)
    {
        using var ask = database.Postgres.CreateCommand($"SELECT to_regclass('{table}') IS NOT NULL");
        return ask.ExecuteScalar() is true;
    }

    public void Dispose()
    {
        packetFiles.Dispose();
        readingFiles.Dispose();
    }
}
