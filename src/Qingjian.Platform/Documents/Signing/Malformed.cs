namespace Qingjian.Platform.Documents.Signing;

/// <summary>The readers of ASN.1, PEM and zip report malformed input with many unrelated types of exception.</summary>
internal static class Malformed
{
    /// <summary>What was read from bytes in memory, or null where they are malformed.</summary>
    public static T? OrNull<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return null;
        }
    }
}
