using System.IO.Compression;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>Reads map files, whatever their names say: GeoJSON, TopoJSON, the JSON of ArcGIS, KML, GPX, and zip archives of Shapefiles or of any of these
/// (KMZ is one). Projected coordinates are converted to degrees.</summary>
public static class ShapeReader
{
    /// <summary>Most features of one file.</summary>
    public const int MaxShapes = 50_000;

    /// <summary>Most corners of all features together.</summary>
    internal const int MaxCorners = 3_000_000;

    private const int LargestFile = 30 << 20;
    private const long MaxUnpacked = 120L << 20;
    private const int MaxLayers = 20;
    private static readonly string[] Endings = [".shp", ".kml", ".gpx", ".geojson", ".topojson", ".json"];

    internal static Refusal Unreadable { get; } =
        Refusal.Of("shape-unreadable", "无法识别该文件中的图形。请选择 GeoJSON、TopoJSON、KML、KMZ、GPX 文件，或将 Shapefile 的各个文件压缩为一个 zip。");

    internal static Refusal TooLarge { get; } =
        Refusal.Of("shape-too-large", $"文件过大：一次最多{MaxShapes}个图形、{MaxCorners / 10_000}万个点。请只导出本地区，或先抽稀再导出。");

    internal static Refusal NoSystem { get; } =
        Refusal.Of("shape-no-system", "文件中的坐标以米为单位，但未写明投影，无法换算。Shapefile 请将同名的 .prj 一并压缩；其他格式请导出为CGCS2000经纬度。");

    private static Refusal DatabaseRefusal =>
        Refusal.Of("shape-database", "这是地理数据库或其他数据库文件，本系统不能读取。请将要用的图层导出为 Shapefile 或 KML。");

    /// <summary>The features of a file, or why it cannot be read.</summary>
    public static Outcome<ShapeLayer> Read(byte[] file) => RequireDegrees(ReadAllowingMetres(file));

    /// <summary>Reads the features of GeoJSON or TopoJSON that came within a request.</summary>
    public static Outcome<ShapeLayer> Read(JsonElement json) => RequireDegrees(CatchReadErrors(() => JsonShapes.Read(json)));

    /// <summary>Reads the features of a file, but leaves metres without a declared projection unconverted.</summary>
    internal static Outcome<ShapeLayer> ReadAllowingMetres(byte[] file) =>
        CatchReadErrors(() =>
            file switch
            {
                { Length: > LargestFile } => throw new ShapeException(
                    Refusal.Of("border-too-large", $"文件超过{LargestFile >> 20} MB。请压缩为 zip，或只导出本地区。")
                ),
                [(byte)'P', (byte)'K', 3, 4, ..] => FromZip(file),
                [(byte)'R', (byte)'a', (byte)'r', (byte)'!', ..] or [(byte)'7', (byte)'z', 0xBC, 0xAF, ..] => throw new ShapeException(
                    Refusal.Of("shape-archive", "rar 和 7z 压缩包无法打开。请解压后重新压缩为 zip。")
                ),
                _ => CheckUnsupportedFormat(file) is { } why ? throw new ShapeException(why) : FromText(EncodedText.Read(file) ?? ""),
            }
        );

    /// <summary>As <see cref="ReadAllowingMetres"/>, for the text of a cell.</summary>
    internal static Outcome<ShapeLayer> Read(string text) => CatchReadErrors(() => FromText(text));

    /// <summary>Whether a text that begins with a tag is KML or GPX.</summary>
    internal static bool IsXmlMap(string text) =>
        text[..Math.Min(text.Length, 4_000)] is var head
        && (head.Contains("<kml", StringComparison.Ordinal) || head.Contains("<gpx", StringComparison.Ordinal));

    /// <summary>Refuses a map file whose first bytes show an unsupported format; null otherwise.</summary>
    internal static Refusal? CheckUnsupportedFormat(ReadOnlySpan<byte> head) =>
        head is [0, 0, 0x27, 0x0A, ..] ? Refusal.Of("shape-incomplete", "Shapefile 由几个文件组成。请将同名的 .shp、.dbf 和 .prj 一起压缩为一个 zip 再选择。")
        : head.StartsWith("SQLite format 3"u8) ? DatabaseRefusal
        : (head.StartsWith("AC10"u8) && head is [_, _, _, _, _, _, 0, ..]) || IsDxf(head.TrimStart(" "u8))
            ? Refusal.Of("shape-drawing", "这是 CAD 图纸，本系统不能读取。请制图单位导出 Shapefile、KML，或拐点坐标表。")
        : null;

    private static bool IsDxf(ReadOnlySpan<byte> head) => head.StartsWith("0\r\nSECTION"u8) || head.StartsWith("0\nSECTION"u8);

    private static Outcome<ShapeLayer> RequireDegrees(Outcome<ShapeLayer> read) => read.Try(out var layer, out _) && layer.InMetres ? NoSystem : read;

    private static Outcome<ShapeLayer> CatchReadErrors(Func<ShapeLayer> read)
    {
        try
        {
            return read();
        }
        catch (ShapeException refused)
        {
            return refused.Why;
        }
        // The libraries may throw any kind of exception for a broken file.
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return Unreadable;
        }
    }

    private static ShapeLayer FromText(string text)
    {
        if (text.AsSpan().TrimStart() is ['<', ..])
            return KmlShapes.Read(text.TrimStart());
        using var json = JsonDocument.Parse(text);
        return JsonShapes.Read(json.RootElement);
    }

    private static ShapeLayer FromZip(byte[] file)
    {
        using var zip = new ZipArchive(new MemoryStream(file), ZipArchiveMode.Read);
        // macOS adds a second entry of the same ending for each file.
        var entries = zip.Entries.Where(entry => !entry.Name.StartsWith("._", StringComparison.Ordinal)).ToList();
        var bytesLeft = Math.Min(MaxUnpacked, (8L << 20) + (100L * file.Length));
        var (ending, found) = Endings
            .Select(end => (End: end, Found: entries.FindAll(entry => entry.Name.EndsWith(end, StringComparison.OrdinalIgnoreCase))))
            .FirstOrDefault(each => each.Found.Count > 0);
        if (found is null)
            throw new ShapeException(
                entries.Exists(entry => entry.Name.EndsWith(".gdbtable", StringComparison.OrdinalIgnoreCase)) ? DatabaseRefusal : Unreadable
            );
        if (found.Count > MaxLayers)
            throw new ShapeException(Refusal.Of("shape-layers", $"压缩包中有{found.Count}个图层，一次最多{MaxLayers}个。请只将要用的图层一并压缩。"));
        var layers = found.ConvertAll(entry =>
            ending == ".shp"
                ? EsriShapes.Read(Unpack(entry), UnpackSibling(entry, ".dbf"), UnpackSibling(entry, ".prj"))
                : FromText(EncodedText.Read(Unpack(entry)) ?? "")
        );
        return layers.Sum(layer => layer.Shapes.Count) > MaxShapes
            ? throw new ShapeException(TooLarge)
            : new(
                [.. layers.SelectMany(layer => layer.Shapes)],
                string.Join('、', layers.Select(layer => layer.System).Where(words => words.Length > 0).Distinct()),
                layers.TrueForAll(layer => layer.DatumIsKnown)
            )
            {
                InMetres = layers.Exists(layer => layer.InMetres),
            };

        byte[]? UnpackSibling(ZipArchiveEntry shp, string end) =>
            entries.Find(entry => entry.FullName.Equals(shp.FullName[..^4] + end, StringComparison.OrdinalIgnoreCase)) is { } other ? Unpack(other) : null;

        byte[] Unpack(ZipArchiveEntry entry)
        {
            if (entry.Length < 0 || (bytesLeft -= entry.Length) < 0)
                throw new ShapeException(TooLarge);
            var bytes = new byte[entry.Length];
            using var content = entry.Open();
            content.ReadExactly(bytes);
            return bytes;
        }
    }
}

/// <summary>Ends the reading of a map file with a sentence for whoever sent it.</summary>
internal sealed class ShapeException(Refusal why) : Exception(why.Message)
{
    public Refusal Why => why;
}
