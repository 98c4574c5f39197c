using Microsoft.AspNetCore.DataProtection;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Seals secrets that are to stay sealed in memory too, until the one place that needs them opens them. A column that keeps them bears
/// <see cref="EncryptedAttribute"/> with <see cref="EncryptedAttribute.ByBox"/>, so that a new key reaches it.</summary>
public sealed class SecretBox
{
    private readonly DataKeys keys;

    // What was sealed before the house had a data key lies under the sealing keys themselves.
    private readonly IDataProtector ring;

    internal SecretBox(DataKeys keys, IDataProtectionProvider provider) => (this.keys, ring) = (keys, provider.CreateProtector("qingjian.secret-box.1"));

    /// <summary>The sealed form, text.</summary>
    public string Seal(string secret) => keys.Newest?.Encrypt(secret) ?? ring.Protect(secret);

    /// <summary>The secret again.</summary>
    /// <exception cref="LostKeyException">Its key is gone.</exception>
    public string Open(string sealedSecret)
    {
        if (DataKey.HeadOf(sealedSecret) is { } head)
            return keys.Of(head).Decrypt(sealedSecret);
        try
        {
            return ring.Unprotect(sealedSecret);
        }
        catch (CryptographicException fault)
        {
            throw new LostKeyException(fault);
        }
    }

    /// <summary>Has the sealing keys read, and the first one made.</summary>
    internal void UseRing() => ring.Protect("");
}
