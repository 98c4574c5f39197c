using Org.BouncyCastle.Crypto.Digests;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>The size, digests and first bytes of a file, collected while it is written to disk. Digests are lower-case hexadecimal.</summary>
internal sealed record WrittenFile(long Size, string Sha256, string Sm3, byte[] Head)
{
    /// <summary>Writes and syncs a new file; null as soon as it grows over <paramref name="max"/> bytes.</summary>
    public static async Task<WrittenFile?> Write(Stream content, string path, long max, CancellationToken ct)
    {
        var diskWatch = new DiskReserve.Watch(Path.GetDirectoryName(path)!);
        using var sha256 = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        await using var file = new FileStream(path, FileMode.CreateNew, FileAccess.Write, FileShare.None, 0);
        var (sm3, buffer, size) = (new SM3Digest(), new byte[1 << 16], 0L);
        byte[] head = [];
        int read;
        while ((read = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct)) > 0)
        {
            if (size == 0)
                head = buffer[..Math.Min(read, FileKinds.HeadBytes)];
            if ((size += read) > max)
                return null;
            diskWatch.BeforeWrite(read);
            sha256.AppendData(buffer, 0, read);
            sm3.BlockUpdate(buffer, 0, read);
            await file.WriteAsync(buffer.AsMemory(0, read), ct);
        }
        file.Flush(flushToDisk: true);
        var digest = new byte[sm3.GetDigestSize()];
        sm3.DoFinal(digest, 0);
        return new(size, Convert.ToHexStringLower(sha256.GetHashAndReset()), Convert.ToHexStringLower(digest), head);
    }
}
