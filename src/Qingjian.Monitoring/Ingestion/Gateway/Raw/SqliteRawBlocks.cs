using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway.Raw;

/// <summary>The chunks of the month files. A row is read separately from its bytes, so that a broken page in the bytes still leaves the row's numbers
/// readable.</summary>
internal sealed class SqliteRawBlocks(MonthFiles files) : RawBlocks
{
    public const string SelectRowsSql = "SELECT first, last, received_until, plain_length, packed FROM chunk";
    private const string UpToSql = $"{SelectRowsSql} WHERE first <= ?1 ORDER BY first DESC LIMIT 1",
        BeyondSql = $"{SelectRowsSql} WHERE first > ?1 ORDER BY first LIMIT 1";

    private readonly Lock namesLock = new();
    private readonly Dictionary<Month, IReadOnlyList<string>> stationNames = [];

    public static RawRow RowOf(SqliteStatement row) => new(row.Int64(0), row.Int64(1), row.Int64(2), row.Int32(3), row.Int64(4) != 0);

    public static byte[] BytesOf(SqliteFile file, RawRow row) => file.BlobOrEmpty("SELECT bytes FROM chunk WHERE first = ?1", row.First);

    public RawChunk Read(SqliteFile file, RawRow row, IReadOnlyList<string> stations) => Open(row, BytesOf(file, row), stations);

    public override RawChunk? FindAfter(long commit)
    {
        foreach (var month in files.List())
        {
            using var lease = files.Rent(month);
            if (lease is null)
                continue;
            // A block that holds commits on both sides of the cursor begins at or before it.
            var around = Row(lease.File, UpToSql, commit);
            if ((around?.Last > commit ? around : Row(lease.File, BeyondSql, commit)) is { } row)
                return Read(lease.File, row, StationNames(month, lease.File));
        }
        return null;
    }

    public override RawChunk? FindContaining(long commit)
    {
        foreach (var month in files.List().Reverse())
        {
            using var lease = files.Rent(month);
            if (lease is not null && Row(lease.File, UpToSql, commit) is { } row && row.Last >= commit)
                return Read(lease.File, row, StationNames(month, lease.File));
        }
        return null;
    }

    public override (Month Month, long? ReceivedBefore) PlaceOf(RawChunk chunk)
    {
        foreach (var month in files.List())
        {
            using var lease = files.Rent(month);
            if (lease is not null && Row(lease.File, UpToSql, chunk.First)?.First == chunk.First)
                return (month, Row(lease.File, UpToSql, chunk.First - 1)?.ReceivedUntil);
        }
        return (Month.OfInstant(chunk.ReceivedUntil), null);
    }

    public override IEnumerable<RawId> IdsIn(IReadOnlyList<RawChunk> chunks, CancellationToken ct)
    {
        foreach (var month in chunks.GroupBy(chunk => PlaceOf(chunk).Month))
        {
            ct.ThrowIfCancellationRequested();
            using var lease = files.Rent(month.Key);
            using var keys = lease?.File.Prepare($"SELECT id FROM packet WHERE {BuildIdCondition(month)}");
            while (keys?.Step() == true)
                yield return new(keys.Int64(0));
        }
    }

    // Numbers are only ever added, so a longer list replaces a shorter one.
    public IReadOnlyList<string> StationNames(Month month, SqliteFile file)
    {
        lock (namesLock)
        {
            stationNames.TryGetValue(month, out var known);
            if (known is not null && known.Count == file.Scalar("SELECT count(*) FROM station"))
                return known;
            var names = new List<string>();
            using var all = file.Prepare("SELECT mn FROM station ORDER BY no");
            while (all.Step())
                names.Add(all.Text(0));
            stationNames[month] = names;
            return names;
        }
    }

    private static RawRow? Row(SqliteFile file, string sql, long commit)
    {
        using var row = file.Prepare(sql);
        return row.Bind(1, commit).Step() ? RowOf(row) : null;
    }
}
