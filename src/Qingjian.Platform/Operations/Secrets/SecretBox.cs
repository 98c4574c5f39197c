using Microsoft.AspNetCore.DataProtection;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Seals secrets that must stay sealed in memory too, until the one place that needs them opens them. A column that stores them is marked with
/// <see cref="EncryptedAttribute"/> and <see cref="EncryptedAttribute.ByBox"/>, so that it is re-encrypted with a new key.</summary>
public sealed class SecretBox
{
    private readonly DataKeys keys;

    // What was sealed before the installation had a data key is encrypted with the sealing keys themselves.
    private readonly IDataProtector ring;

    internal SecretBox(DataKeys keys, IDataProtectionProvider provider) => (this.keys, ring) = (keys, provider.CreateProtector("qingjian.secret-box.1"));

    /// <summary>Returns the sealed form of a secret, as text.</summary>
    public string Seal(string secret) => keys.Newest?.Encrypt(secret) ?? ring.Protect(secret);

    /// <summary>Returns the original secret.</summary>
    /// <exception cref="LostKeyException">Its key is gone.</exception>
    public string Open(string sealedSecret)
    {
        if (DataKey.HeadOf(sealedSecret) is { } head)
            return keys.FindByHead(head).Decrypt(sealedSecret);
        try
        {
            return ring.Unprotect(sealedSecret);
        }
        catch (CryptographicException fault)
        {
            throw new LostKeyException(fault);
        }
    }

    /// <summary>Loads the sealing keys, and creates the first if there is none.</summary>
    internal void LoadRing() => ring.Protect("");
}
