using Npgsql;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway.Raw;

/// <summary>The chunks of the table <c>monitoring.raw_chunk</c>.</summary>
internal sealed class PostgresRawBlocks(PostgresServers source) : RawBlocks
{
    private const string Columns = "first, last, received_until, plain_length, packed",
        UpTo = "monitoring.raw_chunk WHERE first <= $1 ORDER BY first DESC LIMIT 1";

    public PostgresNames<string> Stations { get; } = new(source, "monitoring.raw_station", "mn", 0, row => row.GetString(0));

    public override RawChunk? FindAfter(long commit)
    {
        using var connection = source.OpenConnection();
        return After(connection, commit);
    }

    // The block that contains the position may extend beyond it.
    public RawChunk? After(NpgsqlConnection connection, long commit) =>
        Read(connection, $"monitoring.raw_chunk WHERE last > $1 AND first >= coalesce((SELECT first FROM {UpTo}), $1) ORDER BY first LIMIT 1", commit)
            .FirstOrDefault();

    public override RawChunk? FindContaining(long commit)
    {
        using var connection = source.OpenConnection();
        return Read(connection, UpTo, commit).Find(chunk => chunk.Last >= commit);
    }

    /// <param name="from">The part of the query that follows FROM.</param>
    public List<RawChunk> Read(NpgsqlConnection connection, string from, params object[] values)
    {
        try
        {
            return ReadRows(connection, $"SELECT {Columns}, bytes FROM {from}", values).ConvertAll(each => Open(each.Row, each.Bytes, Stations));
        }
        // Large byte values are stored apart from their rows, so the rows can still be read, and then the bytes of each row separately.
        catch (PostgresException fault) when (fault.IsDamage())
        {
            connection.OpenAgain();
            return ReadRows(connection, $"SELECT {Columns}, ''::bytea FROM {from}", values).ConvertAll(each => Open(each.Row, BytesOf(each.Row), Stations));
        }

        byte[] BytesOf(RawRow row) => connection.BytesOrEmpty("SELECT bytes FROM monitoring.raw_chunk WHERE first = $1", row.First);
    }

    private static List<(RawRow Row, byte[] Bytes)> ReadRows(NpgsqlConnection connection, string sql, object[] values)
    {
        using var command = connection.Command(sql, values);
        using var row = command.ExecuteReader();
        var rows = new List<(RawRow, byte[])>();
        while (row.Read())
            rows.Add(
                (new(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2) - Month.BeijingOffset, row.GetInt32(3), row.GetBoolean(4)), row.GetFieldValue<byte[]>(5))
            );
        return rows;
    }

    public override (Month Month, long? ReceivedBefore) PlaceOf(RawChunk chunk)
    {
        using var connection = source.OpenConnection();
        using var before = connection.Command($"SELECT received_until FROM {UpTo}", chunk.First - 1);
        return (Month.OfInstant(chunk.ReceivedUntil), (long?)before.ExecuteScalar() - Month.BeijingOffset);
    }

    public override IEnumerable<RawId> IdsIn(IReadOnlyList<RawChunk> chunks, CancellationToken ct)
    {
        using var connection = source.OpenConnection();
        using var command = connection.Command($"SELECT id FROM monitoring.raw_packet WHERE {BuildIdCondition(chunks)}");
        command.CommandTimeout = 0;
        using var cancel = ct.Register(command.Cancel);
        using var keys = command.ExecuteReader();
        while (keys.Read())
            yield return new(keys.GetInt64(0));
    }
}
