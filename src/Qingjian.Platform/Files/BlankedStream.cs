using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Files;

/// <summary>Bytes of a file that are replaced when it is shown.</summary>
/// <param name="At">Offset of the first.</param>
/// <param name="Length">How many.</param>
/// <param name="Fill">The byte that replaces them.</param>
internal sealed record Blank(long At, int Length, byte Fill);

/// <summary>Reads a file with some of its bytes replaced. Its length stays, so every offset inside it still holds.</summary>
internal sealed class BlankedStream(Stream inner, IReadOnlyList<Blank> blanks) : ReadOnlyStream
{
    public static Stream Wrap(Stream inner, IReadOnlyList<Blank> blanks) => blanks.Count == 0 ? inner : new BlankedStream(inner, blanks);

    public override bool CanSeek => true;
    public override long Length => inner.Length;

    public override long Position
    {
        get => inner.Position;
        set => inner.Position = value;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        var from = inner.Position;
        return Replace(from, buffer[..inner.Read(buffer)]);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken ct) => ReadAsync(buffer.AsMemory(offset, count), ct).AsTask();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken ct = default)
    {
        var from = inner.Position;
        var read = await inner.ReadAsync(buffer, ct);
        return Replace(from, buffer.Span[..read]);
    }

    public override long Seek(long offset, SeekOrigin origin) => inner.Seek(offset, origin);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            inner.Dispose();
        base.Dispose(disposing);
    }

    private int Replace(long from, Span<byte> read)
    {
        foreach (var blank in blanks)
            if ((Math.Max(blank.At, from), Math.Min(blank.At + blank.Length, from + read.Length)) is var (start, end) && start < end)
                read[(int)(start - from)..(int)(end - from)].Fill(blank.Fill);
        return read.Length;
    }
}
