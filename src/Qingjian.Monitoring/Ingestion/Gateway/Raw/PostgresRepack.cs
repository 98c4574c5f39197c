using System.Buffers;
using Npgsql;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway.Raw;

/// <summary>As <see cref="SqliteRepack"/>, in PostgreSQL.</summary>
internal static class PostgresRepack
{
    private const int BlockBytes = 2 * 1024 * 1024;

    // The server sends every row of a result whether it is read or not, so the query selects only enough rows to fill a block.
    private static readonly string UnpackedChunksSql = $"""
        (SELECT *, sum(plain_length) OVER (ORDER BY first) - plain_length AS ahead FROM monitoring.raw_chunk
            WHERE first > $1 AND NOT packed AND received_until < $2 ORDER BY first LIMIT 2000) waiting
        WHERE ahead < {BlockBytes} ORDER BY first
        """;

    public static int Run(PostgresServers source, PostgresRawBlocks blocks, long before, CancellationToken ct)
    {
        using var connection = source.OpenConnection();
        var (moved, cursor) = (0, 0L);
        var block = new ArrayBufferWriter<byte>(BlockBytes);
        while (!ct.IsCancellationRequested && blocks.Read(connection, UnpackedChunksSql, cursor, before + Month.BeijingOffset) is [var first, ..] read)
        {
            // A block must not span a stretch that is packed already, nor a damaged commit.
            var commits = read.TakeWhile((commit, place) => !commit.IsDamaged && commit.First == first.First + place).ToList();
            cursor = commits.Count == 0 ? first.First : commits[^1].Last;
            if (commits.Count == 0)
                continue;
            block.ResetWrittenCount();
            commits.ForEach(commit => block.Write(commit.Bytes.Span));
            moved += ReplaceWithBlock(
                connection,
                first.First,
                cursor,
                commits.Count,
                commits.Max(commit => commit.ReceivedUntil) + Month.BeijingOffset,
                block.WrittenSpan
            );
        }
        return moved;
    }

    private static int ReplaceWithBlock(NpgsqlConnection connection, long first, long last, int commits, long until, ReadOnlySpan<byte> plain)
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
