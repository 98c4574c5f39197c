using System.IO.Compression;

namespace Qingjian.Host.Backup.Library;

/// <summary>Names and wraps the contents of a library: Brotli, then AES-256-GCM under the <see cref="BackupKey"/>, or a leading SHA-256 if there is no key.
/// Either way, content can be unwrapped only if unchanged and under its original name.</summary>
internal sealed class Envelope
{
    private const int KeyLength = 32,
        NonceLength = 12,
        TagLength = 16;
    private readonly byte[]? namingKey,
        encryptionKey;

    private Envelope(byte[]? key)
    {
        (namingKey, encryptionKey) = (DeriveKey("names"), DeriveKey("contents"));
        Fingerprint = DeriveKey("fingerprint") is { } print ? Convert.ToHexStringLower(print, 0, 8) : null;

        byte[]? DeriveKey(string purpose) =>
            key is null ? null : HKDF.DeriveKey(HashAlgorithmName.SHA256, key, KeyLength, info: Encoding.ASCII.GetBytes($"qingjian backup {purpose}"));
    }

    /// <summary>Identifies the key without revealing it; null without a key.</summary>
    public string? Fingerprint { get; }

    /// <param name="key">Null for none.</param>
    /// <exception cref="DataFolderException">The key cannot be read.</exception>
    public static Envelope Of(BackupKey? key) => new(key?.Read());

    /// <summary>Equal content gives an equal digest. With a key, the digest does not reveal to an outsider whether a known file is in the library.</summary>
    public byte[] Digest(ReadOnlySpan<byte> content) => namingKey is null ? SHA256.HashData(content) : HMACSHA256.HashData(namingKey, content);

    /// <param name="buffer">Backs the returned span, which is valid until the buffer is reused.</param>
    public ReadOnlySpan<byte> Wrap(string name, ReadOnlySpan<byte> content, MemoryStream buffer)
    {
        buffer.SetLength(buffer.Position = HeadLength);
        using (var brotli = new BrotliStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
            brotli.Write(content);
        var wrapped = buffer.GetBuffer().AsSpan(0, (int)buffer.Length);
        var packed = wrapped[HeadLength..];
        if (encryptionKey is null)
            ComputeChecksum(name, packed).CopyTo(wrapped);
        else
        {
            RandomNumberGenerator.Fill(wrapped[..NonceLength]);
            using var cipher = CreateCipher(encryptionKey, name);
            cipher.Encrypt(wrapped[..NonceLength], packed, packed, wrapped[NonceLength..HeadLength]);
        }
        return wrapped;
    }

    /// <param name="wrapped">Is overwritten.</param>
    /// <returns>The content; null when it is not what was wrapped under this name.</returns>
    public Stream? Unwrap(string name, ArraySegment<byte> wrapped)
    {
        if (wrapped.Count < HeadLength)
            return null;
        var (head, packed) = (wrapped[..HeadLength], wrapped[HeadLength..]);
        return (encryptionKey is null ? ComputeChecksum(name, packed).AsSpan().SequenceEqual(head.AsSpan()) : TryDecrypt(encryptionKey, name, head, packed))
            ? new BrotliStream(new MemoryStream(packed.Array!, packed.Offset, packed.Count), CompressionMode.Decompress)
            : null;
    }

    private int HeadLength => encryptionKey is null ? SHA256.HashSizeInBytes : NonceLength + TagLength;

    private static bool TryDecrypt(byte[] key, string name, ReadOnlySpan<byte> head, Span<byte> packed)
    {
        using var cipher = CreateCipher(key, name);
        try
        {
            cipher.Decrypt(head[..NonceLength], packed, head[NonceLength..], packed);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }

    // Derives a separate key for each name, so random nonces never collide under one key, however many pieces accumulate.
    private static AesGcm CreateCipher(byte[] key, string name) => new(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(name)), TagLength);

    private static byte[] ComputeChecksum(string name, ReadOnlySpan<byte> packed)
    {
        using var sum = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        sum.AppendData(Encoding.UTF8.GetBytes(name));
        sum.AppendData(packed);
        return sum.GetHashAndReset();
    }
}
