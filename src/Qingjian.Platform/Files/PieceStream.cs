using Npgsql;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files;

/// <summary>Reads one of the <see cref="SharedContents"/>, a piece at a time. Between pieces it holds no connection: a slow reader costs the database
/// nothing.</summary>
internal sealed class PieceStream(PostgresServers database, string sha256, long length) : ReadOnlyStream
{
    private (int Place, byte[] Bytes) held = (-1, []);

    public override bool CanSeek => true;
    public override long Length => length;
    public override long Position { get; set; }

    private int Place => (int)(Position / SharedContents.Piece);

    private bool Lacks => Position < length && held.Place != Place;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    // Fills the buffer unless the content ends first, as a file stream does.
    public override int Read(Span<byte> buffer)
    {
        var filled = 0;
        while (filled < buffer.Length && Position < length)
        {
            if (Lacks)
                Hold(Ask().Value());
            filled += Give(buffer[filled..]);
        }
        return filled;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken ct) =>
        ReadAsync(buffer.AsMemory(offset, count), ct).AsTask();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken ct = default)
    {
        if (Lacks)
        {
            await using var ask = Ask();
            Hold(await ask.ExecuteScalarAsync(ct));
        }
        return Position < length ? Give(buffer.Span) : 0;
    }

    public override long Seek(long offset, SeekOrigin origin) =>
        Position =
            offset
            + origin switch
            {
                SeekOrigin.Current => Position,
                SeekOrigin.End => length,
                _ => 0,
            };

    private NpgsqlCommand Ask() => database.Sql("SELECT bytes FROM platform_content WHERE sha256 = $1 AND place = $2", sha256, Place);

    private void Hold(object? piece) =>
        held =
            piece is byte[] bytes && bytes.Length == Math.Min(SharedContents.Piece, length - ((long)Place * SharedContents.Piece))
                ? (Place, bytes)
                : throw new IOException($"Piece {Place} of the content {sha256} is missing or has another length.");

    private int Give(Span<byte> buffer)
    {
        var rest = held.Bytes.AsSpan((int)(Position % SharedContents.Piece));
        var count = Math.Min(rest.Length, buffer.Length);
        rest[..count].CopyTo(buffer);
        Position += count;
        return count;
    }
}
