using System.Buffers.Text;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Engines;
using Org.BouncyCastle.Crypto.Modes;
using Org.BouncyCastle.Crypto.Parameters;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>What a data key encrypts with.</summary>
public enum CipherSuite
{
    /// <summary>AES-256-GCM.</summary>
    [Label("国际算法 AES-256", Tone.Blue)]
    Aes,

    /// <summary>SM4-GCM, in software.</summary>
    [Label("国密算法 SM4", Tone.Accent)]
    Sm4,
}

/// <summary>One key for values in tables. What it encrypts begins with its head, such as <c>qj1.aes.0123456789abcdef.</c>; nonce, cipher text and tag
/// follow, in a text as base64url. The tag covers the head too.</summary>
internal sealed class DataKey(CipherSuite suite, string id, byte[] secret)
{
    public const int HeadLength = 25;
    private const string HeadPrefix = "qj1.";
    private const int NonceLength = 12,
        TagLength = 16;

    private readonly byte[] head = Encoding.ASCII.GetBytes(HeadOf(suite, id));

    public string Head { get; } = HeadOf(suite, id);

    public static string NewId() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    public static byte[] NewSecret(CipherSuite suite) => RandomNumberGenerator.GetBytes(suite == CipherSuite.Sm4 ? 16 : 32);

    public static string HeadOf(CipherSuite suite, string id) => $"{HeadPrefix}{(suite == CipherSuite.Sm4 ? "sm4" : "aes")}.{id}.";

    /// <summary>The head of a stored text; null for one that no data key encrypted.</summary>
    public static string? HeadOf(string stored) =>
        stored.Length >= HeadLength && stored.StartsWith(HeadPrefix, StringComparison.Ordinal) ? stored[..HeadLength] : null;

    public static string? HeadOf(byte[] stored) => stored.Length >= HeadLength ? HeadOf(Encoding.ASCII.GetString(stored, 0, HeadLength)) : null;

    public string Encrypt(string clear) => Head + Base64Url.EncodeToString(Encrypt(Encoding.UTF8.GetBytes(clear)).AsSpan(HeadLength));

    public byte[] Encrypt(byte[] clear)
    {
        var stored = new byte[HeadLength + NonceLength + clear.Length + TagLength];
        head.CopyTo(stored, 0);
        var nonce = stored.AsSpan(HeadLength, NonceLength);
        var rest = stored.AsSpan(HeadLength + NonceLength);
        RandomNumberGenerator.Fill(nonce);
        if (suite == CipherSuite.Sm4)
            RunSm4(encrypt: true, nonce, clear, rest);
        else
        {
            using var aes = new AesGcm(secret, TagLength);
            aes.Encrypt(nonce, clear, rest[..^TagLength], rest[^TagLength..], head);
        }
        return stored;
    }

    /// <exception cref="CryptographicException">The stored value was altered.</exception>
    public string Decrypt(string stored)
    {
        try
        {
            return Encoding.UTF8.GetString(DecryptBody(Base64Url.DecodeFromChars(stored.AsSpan(HeadLength))));
        }
        catch (FormatException)
        {
            throw new AuthenticationTagMismatchException();
        }
    }

    /// <exception cref="CryptographicException">The stored value was altered.</exception>
    public byte[] Decrypt(byte[] stored) => DecryptBody(stored.AsSpan(HeadLength));

    private byte[] DecryptBody(ReadOnlySpan<byte> body)
    {
        if (body.Length < NonceLength + TagLength)
            throw new AuthenticationTagMismatchException();
        var clear = new byte[body.Length - NonceLength - TagLength];
        if (suite == CipherSuite.Sm4)
            RunSm4(encrypt: false, body[..NonceLength], body[NonceLength..], clear);
        else
        {
            using var aes = new AesGcm(secret, TagLength);
            aes.Decrypt(body[..NonceLength], body[NonceLength..^TagLength], body[^TagLength..], clear, head);
        }
        return clear;
    }

    private void RunSm4(bool encrypt, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> from, Span<byte> to)
    {
        var cipher = new GcmBlockCipher(new SM4Engine());
        cipher.Init(encrypt, new AeadParameters(new KeyParameter(secret), 8 * TagLength, nonce.ToArray(), head));
        try
        {
            cipher.DoFinal(to[cipher.ProcessBytes(from, to)..]);
        }
        catch (InvalidCipherTextException)
        {
            throw new AuthenticationTagMismatchException();
        }
    }
}
