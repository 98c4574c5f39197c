using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Files;

/// <summary>Files read one after the other, only one of them open at a time.</summary>
internal sealed class JoinedFiles(IEnumerable<Func<Stream>> files) : ReadOnlyStream
{
    private readonly Queue<Func<Stream>> remainingFiles = new(files);
    private Stream? current;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            if (current?.Read(buffer) is int read and > 0)
                return read;
            current?.Dispose();
            current = null;
            if (!remainingFiles.TryDequeue(out var next))
                break;
            current = next();
        }
        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            current?.Dispose();
        base.Dispose(disposing);
    }
}
