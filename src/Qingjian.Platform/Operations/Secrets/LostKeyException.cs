namespace Qingjian.Platform.Operations.Secrets;

/// <summary>A stored value cannot be decrypted because the sealing key that it depends on is missing. The value itself is intact.</summary>
/// <param name="inner">The key ring's error, if there was one.</param>
public sealed class LostKeyException(Exception? inner = null) : CryptographicException("A value depends on a sealing key that is missing.", inner)
{
    /// <summary>Whether a fault is this one, or was caused by it.</summary>
    public static bool IsCauseOf(Exception? fault) => fault is not null && (fault is LostKeyException || IsCauseOf(fault.InnerException));
}
