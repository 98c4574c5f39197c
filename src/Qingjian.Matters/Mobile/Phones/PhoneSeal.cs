namespace Qingjian.Matters.Mobile.Phones;

/// <summary>How a phone seals: an IV, then AES-GCM, bound to a place.</summary>
internal static class PhoneSeal
{
    private const int Iv = 12;
    public const int Tag = 16;

    /// <summary>Bytes that sealing adds.</summary>
    public const int Overhead = Iv + Tag;

    /// <summary>Decrypts what the phone sealed for this place; null if decryption fails.</summary>
    public static byte[]? Open(AesGcm key, ReadOnlySpan<byte> locked, string place)
    {
        if (locked.Length < Overhead)
            return null;
        var plain = new byte[locked.Length - Overhead];
        try
        {
            key.Decrypt(locked[..Iv], locked[Iv..^Tag], locked[^Tag..], plain, Encoding.UTF8.GetBytes(place));
            return plain;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
