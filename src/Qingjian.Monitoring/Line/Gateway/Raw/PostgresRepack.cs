using System.Buffers;
using Npgsql;
using Qingjian.Monitoring.Line.Storage;
using Qingjian.Platform.Storage;

namespace Qingjian.Monitoring.Line.Gateway.Raw;

/// <summary>As <see cref="SqliteRepack"/>, in PostgreSQL.</summary>
internal static class PostgresRepack
{
    private const int BlockBytes = 2 * 1024 * 1024;

    public static int Run(PostgresServers source, long before, CancellationToken stop)
    {
        using var connection = source.OpenConnection();
        var moved = 0;
        var cursor = 0L;
        var block = new ArrayBufferWriter<byte>(BlockBytes);
        while (!stop.IsCancellationRequested)
        {
            block.ResetWrittenCount();
            var commits = 0;
            long first = 0,
                last = 0,
                until = 0;
            // The server sends every row of an answer, read or not: so it is asked only for those that fill a block.
            using (
                var next = new NpgsqlCommand(
                    $"""
                    SELECT first, last, bytes, received_until FROM (
                        SELECT *, sum(plain_length) OVER (ORDER BY first) - plain_length AS ahead FROM monitoring.raw_chunk
                        WHERE first > $1 AND NOT packed AND received_until < $2 ORDER BY first LIMIT 2000) waiting
                    WHERE ahead < {BlockBytes} ORDER BY first
                    """,
                    connection
                )
                {
                    Parameters =
                    {
                        new() { Value = cursor },
                        new() { Value = before + Month.BeijingOffset },
                    },
                }
            )
            using (var rows = next.ExecuteReader())
                while (rows.Read())
                {
                    // A block must not span a stretch that is packed already.
                    if (first != 0 && rows.GetInt64(0) != last + 1)
                        break;
                    if (first == 0)
                        first = rows.GetInt64(0);
                    last = rows.GetInt64(1);
                    commits++;
                    until = Math.Max(until, rows.GetInt64(3));
                    block.Write(rows.GetFieldValue<byte[]>(2));
                }
            if (first == 0)
                break;
            moved += Swap(connection, first, last, commits, until, block.WrittenSpan);
            cursor = last;
        }
        return moved;
    }

    private static int Swap(NpgsqlConnection connection, long first, long last, int commits, long until, ReadOnlySpan<byte> plain)
    {
        var packed = RawChunk.Compress(plain);
        if (!RawChunk.Decompress(packed, plain.Length).AsSpan().SequenceEqual(plain))
            throw new InvalidDataException($"raw chunks {first} to {last} did not survive packing");
        using var transaction = connection.BeginTransaction();
        using var delete = new NpgsqlCommand("DELETE FROM monitoring.raw_chunk WHERE first BETWEEN $1 AND $2 AND NOT packed", connection)
        {
            Parameters =
            {
                new() { Value = first },
                new() { Value = last },
            },
        };
        // Another worker has packed some of them since they were read.
        if (delete.ExecuteNonQuery() != commits)
            return 0;
        using var insert = new NpgsqlCommand("INSERT INTO monitoring.raw_chunk VALUES ($1, $2, $3, $4, true, $5)", connection)
        {
            Parameters =
            {
                new() { Value = first },
                new() { Value = last },
                new() { Value = until },
                new() { Value = plain.Length },
                new() { Value = packed },
            },
        };
        insert.ExecuteNonQuery();
        transaction.Commit();
        return commits;
    }
}
