using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Files;

/// <summary>Files read one after the other, only one of them open at a time.</summary>
internal sealed class JoinedFiles(IEnumerable<Func<Stream>> files) : ReadOnlyStream
{
    private readonly Queue<Func<Stream>> waiting = new(files);
    private Stream? open;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            if (open?.Read(buffer) is int read and > 0)
                return read;
            open?.Dispose();
            open = null;
            if (!waiting.TryDequeue(out var next))
                break;
            open = next();
        }
        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            open?.Dispose();
        base.Dispose(disposing);
    }
}
