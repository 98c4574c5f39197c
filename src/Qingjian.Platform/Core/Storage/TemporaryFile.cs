namespace Qingjian.Platform.Core.Storage;

/// <summary>Files without a name, for what is too large to be made in memory.</summary>
public static class TemporaryFile
{
    /// <summary>Opens an empty file that is already unlinked, so its space is freed when it is closed or the program dies. It does not grow into the
    /// <see cref="DiskReserve"/>.</summary>
    /// <param name="folder">Decides the disk; the system's temporary folder when null.</param>
    /// <exception cref="IOException">The disk is full or cannot be written.</exception>
    public static FileStream Open(string? folder = null)
    {
        var path = NewPathIn(folder);
        DiskReserve.EnsureRoom(Path.GetDirectoryName(path)!, 0);
        var file = new ReserveAwareStream(path);
        File.Delete(path);
        return file;
    }

    /// <summary>Creates an unlinked file that only occupies space.</summary>
    internal static FileStream CreateBallast(string folder, long bytes)
    {
        var path = NewPathIn(folder);
        var file = new FileStream(
            path,
            new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                Share = FileShare.Delete,
                PreallocationSize = bytes,
            }
        );
        File.Delete(path);
        return file;
    }

    private static string NewPathIn(string? folder) =>
        Path.Combine(folder is null ? Path.GetTempPath() : Directory.CreateDirectory(folder).FullName, "qj-" + Path.GetRandomFileName());

    private sealed class ReserveAwareStream(string path)
        : FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete, 1 << 16, FileOptions.Asynchronous)
    {
        private readonly DiskReserve.Watch reserveWatch = new(Path.GetDirectoryName(path)!);

        public override void Write(byte[] buffer, int offset, int count)
        {
            reserveWatch.BeforeWrite(count);
            base.Write(buffer, offset, count);
        }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            reserveWatch.BeforeWrite(buffer.Length);
            base.Write(buffer);
        }

        public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken ct)
        {
            reserveWatch.BeforeWrite(count);
            return base.WriteAsync(buffer, offset, count, ct);
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken ct = default)
        {
            reserveWatch.BeforeWrite(buffer.Length);
            return base.WriteAsync(buffer, ct);
        }
    }
}
