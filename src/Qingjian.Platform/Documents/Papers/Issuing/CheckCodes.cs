namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A document whose printed check code is the beginning of its digest.</summary>
public interface IHasCheckCode
{
    /// <summary>SHA-256 of its content, hexadecimal in lower case.</summary>
    string ContentSha256 { get; }
}

/// <summary>Finds documents by a check code that was scanned or typed.</summary>
public static class CheckCodes
{
    /// <summary>Those whose digest begins with the code. The bounds let both engines use an index, which neither does for a prefix alone.</summary>
    public static IQueryable<T> WithCheckCode<T>(this IQueryable<T> documents, string code)
        where T : class, IHasCheckCode
    {
        ArgumentNullException.ThrowIfNull(code);
        var first = code.ToLowerInvariant();
        var beyond = first + "g";
        return documents.Where(each =>
            each.ContentSha256.CompareTo(first) >= 0 && each.ContentSha256.CompareTo(beyond) < 0 && each.ContentSha256.StartsWith(first)
        );
    }
}
