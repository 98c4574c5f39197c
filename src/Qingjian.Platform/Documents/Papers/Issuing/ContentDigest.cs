using System.IO.Compression;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A digest of what a DOCX holds. Two files that are written from the same text differ in their bytes, because the zip notes the time, and the
/// library draws the ids of relationships and the name of the properties' part at random.</summary>
internal static partial class ContentDigest
{
    [GeneratedRegex(@"\bR[0-9a-f]{16}\b|\b[0-9a-f]{32}\.psmdcp\b")]
    private static partial Regex RandomName { get; }

    /// <param name="docx">The file.</param>
    /// <param name="setup">Whatever else decides how it is printed.</param>
    public static string Compute(byte[] docx, string setup)
    {
        using var zip = new ZipArchive(new MemoryStream(docx));
        // Only the names that a list of relationships declares are replaced, so a text that looks like one still counts.
        var numbers = new Dictionary<string, string>();
        foreach (var entry in zip.Entries.Where(entry => entry.FullName.EndsWith(".rels", StringComparison.Ordinal)))
        foreach (var name in RandomName.Matches(Read(entry)).Select(match => match.Value))
            numbers.TryAdd(name, FormattableString.Invariant($"\0{numbers.Count}\0"));

        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Append(setup);
        foreach (var entry in zip.Entries)
        {
            Append(ReplaceNames(entry.FullName));
            if (Path.GetExtension(entry.Name) is ".xml" or ".rels")
                Append(ReplaceNames(Read(entry)));
            else
                using (var content = entry.Open())
                    digest.AppendData(SHA256.HashData(content));
        }
        return Convert.ToHexStringLower(digest.GetHashAndReset());

        void Append(string text) => digest.AppendData(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

        string ReplaceNames(string text) => RandomName.Replace(text, name => numbers.GetValueOrDefault(name.Value, name.Value));
    }

    // Latin-1 has a character for each byte, so nothing is lost whichever encoding a part has.
    private static string Read(ZipArchiveEntry entry)
    {
        using var reader = new StreamReader(entry.Open(), Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
        return reader.ReadToEnd();
    }
}
