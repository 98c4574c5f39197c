namespace Qingjian.Platform.Files;

/// <summary>The kinds of files that can be attached: what the page offers, the store accepts and the server hands out again. The first bytes decide the kind;
/// the name distinguishes kinds that begin with the same bytes.</summary>
public static class FileKinds
{
    /// <summary>Largest attachment in bytes: about a minute of phone video.</summary>
    public const long MaxBytes = 100L << 20;

    /// <summary>Largest file in bytes that is uploaded in parts: the most that a recorder's memory card holds in one file.</summary>
    public const long MaxBytesInParts = 4L << 30;

    /// <summary>Media type of a file that was kept although it is of no known kind.</summary>
    public const string Unknown = "application/octet-stream";

    /// <summary>The number of leading bytes that identify the kind. A transport stream is recognised by its third packet.</summary>
    internal const int HeadBytes = 400;

    private const string Ebml = "1A45DFA3";
    private const string Zip = "504B0304";
    private const string Ole = "D0CF11E0A1B11AE1";

    // Marks are hexadecimal, ?? stands for any byte. The first row that fits counts.
    private static readonly Kind[] All =
    [
        new("image/jpeg", [".jpg", ".jpeg"], ["FFD8FF"]),
        new("image/png", [".png"], ["89504E470D0A1A0A"]),
        new("image/webp", [".webp"], [RiffMark("WEBP")]),
        new("image/heic", [".heic", ".heif"], [.. IsoBrandMarks("heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1")]),
        new("image/tiff", [".tif", ".tiff"], ["49492A00", "4D4D002A"]),
        new("application/pdf", [".pdf"], ["255044462D"]),
        new("application/ofd", [".ofd"], [Zip]) { ByName = true },
        new("application/vnd.openxmlformats-officedocument.wordprocessingml.document", [".docx"], [Zip]) { ByName = true },
        new("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", [".xlsx"], [Zip]) { ByName = true },
        new("application/msword", [".doc"], [Ole]) { ByName = true },
        new("application/vnd.ms-excel", [".xls"], [Ole]) { ByName = true },
        new("application/wps-office.wps", [".wps"], [Ole, Zip]) { ByName = true },
        new("application/wps-office.et", [".et"], [Ole, Zip]) { ByName = true },
        new("text/csv", [".csv"], []) { ByName = true },
        new("text/plain", [".txt"], []) { ByName = true },
        new("application/zip", [".zip"], [Zip]) { ByName = true },
        new("video/quicktime", [".mov"], [.. IsoBrandMarks("qt  ")]),
        new("audio/mp4", [".m4a"], [.. IsoBrandMarks("M4A ")]),
        new("audio/mp4", [".m4a"], [.. IsoBrandMarks("")]) { ByName = true },
        new("video/mp4", [".mp4"], [.. IsoBrandMarks("isom", "iso2", "iso4", "iso5", "iso6", "mp41", "mp42", "avc1", "M4V ", "MSNV", "3gp4", "3gp5", "3gp6")]),
        new("video/mp4", [".mp4"], [.. IsoBrandMarks("")]) { ByName = true },
        new("video/x-msvideo", [".avi"], [RiffMark("AVI ")]),
        new("audio/webm", [".weba"], [Ebml]) { ByName = true },
        new("video/x-matroska", [".mkv"], [Ebml]) { ByName = true },
        new("video/webm", [".webm"], [Ebml]),
        new("audio/ogg", [".ogg", ".opus"], [Hex("OggS")]),
        new("audio/aac", [".aac"], ["FFF1", "FFF9", "FFF0", "FFF8", Hex("ID3")]) { ByName = true },
        new("audio/wav", [".wav"], [RiffMark("WAVE")]),
        new("audio/mpeg", [".mp3"], ["494433"]),
        new("audio/mpeg", [".mp3"], ["FFFB", "FFFA", "FFF3", "FFF2"]) { ByName = true },
        new("audio/amr", [".amr"], ["2321414D52"]),
        new("video/mp2t", [".mts", ".m2ts", ".ts"], [TransportStreamMark(0), TransportStreamMark(4)]),
    ];

    /// <summary>Endings of the names, with their dot.</summary>
    public static IReadOnlyList<string> Endings { get; } = [.. All.SelectMany(static kind => kind.Endings).Distinct()];

    /// <summary>The usual ending of a media type, with its dot; null for an unknown one.</summary>
    public static string? EndingOf(string type) => All.FirstOrDefault(kind => kind.Type == type)?.Endings[0];

    /// <summary>The media type of a file, or null when it is none of these.</summary>
    /// <param name="head">Its first <see cref="HeadBytes"/> bytes, or all when it is shorter.</param>
    /// <param name="name">Name as sent.</param>
    internal static string? DetectType(ReadOnlySpan<byte> head, string name)
    {
        var ending = Path.GetExtension(name).ToLowerInvariant();
        foreach (var kind in All)
            if ((!kind.ByName || kind.Endings.Contains(ending)) && kind.Fits(head))
                return kind.Type;
        return null;
    }

    /// <summary>Whether a browser may open it in the page's origin: raster pictures, which hold no script. All else is only ever downloaded.</summary>
    public static bool IsInlineImage(string type) => type.StartsWith("image/", StringComparison.Ordinal);

    private static string RiffMark(string form) => $"52494646????????{Hex(form)}";

    private static string TransportStreamMark(int lead) => string.Join(new string('?', 2 * 187), Enumerable.Repeat(new string('?', 2 * lead) + "47", 3));

    private static IEnumerable<string> IsoBrandMarks(params string[] brands) => brands.Select(brand => $"????????{Hex("ftyp")}{Hex(brand)}");

    private static string Hex(string letters) => Convert.ToHexString(Encoding.ASCII.GetBytes(letters));

    /// <param name="Type">Media type.</param>
    /// <param name="Endings">Endings of its names.</param>
    /// <param name="Marks">How such a file begins; none for text.</param>
    private sealed record Kind(string Type, string[] Endings, string[] Marks)
    {
        /// <summary>Other kinds begin with the same bytes, so the file name must confirm this one.</summary>
        public bool ByName { get; init; }

        public bool Fits(ReadOnlySpan<byte> head)
        {
            if (Marks.Length == 0)
                return !head[..Math.Min(head.Length, 64)].Contains((byte)0);
            foreach (var mark in Marks)
                if (StartsWithMark(head, mark))
                    return true;
            return false;
        }

        private static bool StartsWithMark(ReadOnlySpan<byte> head, string mark)
        {
            if (head.Length < mark.Length / 2)
                return false;
            for (var at = 0; at < mark.Length; at += 2)
                if (mark[at] != '?' && head[at / 2] != Convert.ToByte(mark.Substring(at, 2), 16))
                    return false;
            return true;
        }
    }
}
