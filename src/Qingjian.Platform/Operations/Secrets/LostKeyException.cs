namespace Qingjian.Platform.Operations.Secrets;

/// <summary>A stored value does not open because the sealing key that it depends on is missing. The value itself is whole.</summary>
/// <param name="inner">What the key ring said, if it was asked.</param>
public sealed class LostKeyException(Exception? inner = null) : CryptographicException("A value depends on a sealing key that is missing.", inner)
{
    /// <summary>Whether a fault is this one, or was caused by it.</summary>
    public static bool Caused(Exception? fault) => fault is not null && (fault is LostKeyException || Caused(fault.InnerException));
}
