namespace Qingjian.Matters.Mobile.Phones;

/// <summary>How a phone seals: an IV, then AES-GCM, bound to a place.</summary>
internal static class PhoneSeal
{
    private const int IvBytes = 12;
    public const int TagBytes = 16;

    /// <summary>Bytes that sealing adds.</summary>
    public const int Overhead = IvBytes + TagBytes;

    /// <summary>Decrypts what the phone sealed for this place; null if decryption fails.</summary>
    public static byte[]? Open(AesGcm key, ReadOnlySpan<byte> sealedBytes, string place)
    {
        if (sealedBytes.Length < Overhead)
            return null;
        var plain = new byte[sealedBytes.Length - Overhead];
        try
        {
            key.Decrypt(sealedBytes[..IvBytes], sealedBytes[IvBytes..^TagBytes], sealedBytes[^TagBytes..], plain, Encoding.UTF8.GetBytes(place));
            return plain;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
