using Npgsql;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files;

/// <summary>Reads one of the <see cref="SharedContents"/>, a piece at a time. Between pieces it holds no connection: a slow reader costs the database
/// nothing.</summary>
internal sealed class PieceStream(PostgresServers database, string sha256, long length) : ReadOnlyStream
{
    private (int Place, byte[] Bytes) currentPiece = (-1, []);

    public override bool CanSeek => true;
    public override long Length => length;
    public override long Position { get; set; }

    private int Place => (int)(Position / SharedContents.PieceBytes);

    private bool NeedsPiece => Position < length && currentPiece.Place != Place;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    // Fills the buffer unless the content ends first, as a file stream does.
    public override int Read(Span<byte> buffer)
    {
        var filled = 0;
        while (filled < buffer.Length && Position < length)
        {
            if (NeedsPiece)
                SetPiece(CreatePieceQuery().ReadValue());
            filled += CopyFromPiece(buffer[filled..]);
        }
        return filled;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken ct) => ReadAsync(buffer.AsMemory(offset, count), ct).AsTask();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken ct = default)
    {
        if (NeedsPiece)
        {
            await using var query = CreatePieceQuery();
            SetPiece(await query.ExecuteScalarAsync(ct));
        }
        return Position < length ? CopyFromPiece(buffer.Span) : 0;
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

    private NpgsqlCommand CreatePieceQuery() => database.Sql("SELECT bytes FROM platform_content WHERE sha256 = $1 AND place = $2", sha256, Place);

    private void SetPiece(object? piece) =>
        currentPiece =
            piece is byte[] bytes && bytes.Length == Math.Min(SharedContents.PieceBytes, length - ((long)Place * SharedContents.PieceBytes))
                ? (Place, bytes)
                : throw new IOException($"Piece {Place} of the content {sha256} is missing or has another length.");

    private int CopyFromPiece(Span<byte> buffer)
    {
        var rest = currentPiece.Bytes.AsSpan((int)(Position % SharedContents.PieceBytes));
        var count = Math.Min(rest.Length, buffer.Length);
        rest[..count].CopyTo(buffer);
        Position += count;
        return count;
    }
}
