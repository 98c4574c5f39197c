using System.Buffers.Binary;

namespace Qingjian.Platform.Files;

/// <summary>Finds the bytes in which a photo or video records where and by whom it was made: Exif, XMP, and the position of a video as ISO 6709 text or 3GPP
/// box. It scans all bytes, because phones embed further pictures and videos inside a photo.</summary>
internal static partial class EmbeddedPosition
{
    private const int Window = 1 << 20,
        Overlap = 1 << 17,
        MaxFinds = 200,
        EntryBytes = 12;

    private const ushort GpsDirectory = 0x8825;

    // The tags for artist, copyright, and the author as Windows writes it.
    private static readonly ushort[] OwnerTags = [0x013B, 0x8298, 0x9C9D];

    // Bytes of one value, by its type.
    private static readonly int[] TypeSizes = [1, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];

    /// <param name="content">A seekable stream of the file.</param>
    public static List<Blank> Find(Stream content)
    {
        var (blanks, finds) = (new HashSet<Blank>(), 0);
        for (var from = 0L; from < content.Length; from += Window - Overlap)
            foreach (var found in PositionMarks().Matches(Encoding.Latin1.GetString(Read(content, from, Window))).TakeWhile(_ => finds++ < MaxFinds))
            {
                var at = from + found.Index;
                if (found.Groups["tiff"].Success)
                    blanks.UnionWith(FindInExif(content, at));
                else if (found.Groups["box"].Success)
                    blanks.Add(new(at + found.Length, found.Value[3] - found.Length, 0));
                else if ((found.Groups["value"].Success ? found.Groups["value"] : found) is var text)
                    blanks.Add(new(from + text.Index, text.Length, (byte)' '));
            }
        return [.. blanks.Where(blank => blank.Length > 0).OrderBy(blank => blank.At)];
    }

    private static IEnumerable<Blank> FindInExif(Stream content, long start)
    {
        var head = Read(content, start, 8);
        var littleEndian = head[0] == 'I';
        foreach (var (at, entry) in Entries(head.Length < 8 ? 0 : ReadNumber(head, 4, 4)))
            if (ReadNumber(entry, 0, 2) == GpsDirectory)
            {
                var directory = ReadNumber(entry, 8, 4);
                var entries = Entries(directory);
                foreach (var (inner, value) in entries)
                    yield return BlankValue(inner, value);
                // Leaves an empty directory without a successor.
                yield return new(start + directory, entries.Count == 0 ? 0 : 2 + (entries.Count * EntryBytes), 0);
            }
            else if (OwnerTags.Contains((ushort)ReadNumber(entry, 0, 2)))
                yield return BlankValue(at, entry);

        long ReadNumber(byte[] bytes, int at, int length) =>
            (length, littleEndian) switch
            {
                (2, true) => BinaryPrimitives.ReadUInt16LittleEndian(bytes.AsSpan(at)),
                (2, false) => BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(at)),
                (_, true) => BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(at)),
                _ => BinaryPrimitives.ReadUInt32BigEndian(bytes.AsSpan(at)),
            };

        List<(long At, byte[] Bytes)> Entries(long offset) =>
            offset >= 8 && Read(content, start + offset, 2) is { Length: 2 } count && ReadNumber(count, 0, 2) is var entryCount and < 128
                ?
                [
                    .. Read(content, start + offset + 2, (int)entryCount * EntryBytes)
                        .Chunk(EntryBytes)
                        .Where(entry => entry.Length == EntryBytes)
                        .Select((entry, index) => (start + offset + 2 + (index * EntryBytes), entry)),
                ]
                : [];

        // A value of up to four bytes is stored in the entry itself.
        Blank BlankValue(long at, byte[] entry) =>
            TypeSizes.ElementAtOrDefault((int)ReadNumber(entry, 2, 2)) * ReadNumber(entry, 4, 4) is var length and > 4
                ? new(start + ReadNumber(entry, 8, 4), (int)Math.Min(length, 1024), 0)
                : new(at + 8, 4, 0);
    }

    private static byte[] Read(Stream content, long at, int max)
    {
        var bytes = new byte[Math.Clamp(content.Length - at, 0, max)];
        if (bytes.Length > 0)
        {
            content.Position = at;
            content.ReadExactly(bytes);
        }
        return bytes;
    }

    [GeneratedRegex(
        @"(?<tiff>II\*\x00(?=[\s\S]{3}\x00)|MM\x00\*(?=\x00))|(?<box>\x00\x00\x00[\x1B-\xFF]loci\x00\x00\x00\x00)"
            + @"|[+-][0-9]{2}\.[0-9]{2,10}[+-][0-9]{2,3}\.[0-9]{2,10}"
            + @"|(?:GPS|Gps)(?:Dest)?(?:Latitude|Longitude|Longtitude|Coordinates)(?:=[""']|>)(?<value>[^""'<]{1,60})"
    )]
    private static partial Regex PositionMarks();
}
