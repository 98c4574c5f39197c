using System.Buffers.Binary;
using NetTopologySuite.IO.Esri.Dbf;
using NetTopologySuite.IO.Esri.Shapefiles.Readers;
using NetTopologySuite.IO.Esri.Shp;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>One Shapefile: geometries in the .shp, attributes in the .dbf, the coordinate system in the .prj.</summary>
internal static class EsriShapes
{
    private const int ShpHeaderBytes = 100;
    private static readonly Encoding Gbk = CodePagesEncodingProvider.Instance.GetEncoding("GB18030")!;

    public static ShapeLayer Read(byte[] shp, byte[]? dbf, byte[]? prj)
    {
        var system = CoordinateSystem.FromWkt(prj is null ? "" : EncodedText.Read(prj) ?? "");
        CheckCounts(shp);
        // The modes that repair shapes drop a whole ring that touches itself, as surveyed borders often do.
        using var geometries = Shp.OpenRead(new MemoryStream(shp), new() { GeometryBuilderMode = GeometryBuilderMode.IgnoreInvalidShapes });
        using var table = dbf is null ? null : new DbfReader(new MemoryStream(dbf), EncodingOf(dbf));
        List<Shape> shapes = [];
        while (geometries.Read())
        {
            var (properties, deleted) = (new Dictionary<string, string>(), false);
            if (table?.Read(out deleted) == true)
                foreach (var field in table.Fields)
                    properties[field.Name] = string.Create(
                        CultureInfo.InvariantCulture,
                        $"{(field.Value is DateTime day ? $"{day:yyyy-MM-dd}" : field.Value)}"
                    );
            if (!deleted)
                shapes.Add(new(properties, geometries.Geometry is { IsEmpty: false } geometry ? geometry : null));
        }
        return system.ToDegrees(shapes);
    }

    // The .cpg and the language byte are often missing or wrong, so the encoding is detected from the records. Field names are used when the records hold no
    // Chinese.
    private static Encoding EncodingOf(byte[] dbf)
    {
        var head = BinaryPrimitives.ReadUInt16LittleEndian(dbf.AsSpan(8));
        var records = Encoding.UTF8.GetString(dbf, head, dbf.Length - head);
        var text = Ascii.IsValid(records)
            ? string.Concat(Enumerable.Range(1, (head - 33) / 32).Select(field => Encoding.UTF8.GetString(dbf, field * 32, 11)))
            : records;
        return text.Count(letter => letter is >= '\u4E00' and <= '\u9FFF') >= text.Count(letter => letter == '\uFFFD') ? Encoding.UTF8 : Gbk;
    }

    // The library reserves memory for whatever a record claims to hold.
    private static void CheckCounts(byte[] shp)
    {
        var (kind, records) = (ReadInt32(32), 0);
        var end = 2L * BinaryPrimitives.ReadInt32BigEndian(shp.AsSpan(24));
        for (var at = ShpHeaderBytes; at < end - 1; records++)
        {
            var length = 2L * BinaryPrimitives.ReadInt32BigEndian(shp.AsSpan(at + 4));
            var content = at + 8;
            if (length < 4 || content + length > shp.Length || (ReadInt32(content) is var recordKind && recordKind != 0 && recordKind != kind))
                throw new ShapeException(Refusal.Of("shape-broken", "Shapefile 的 .shp 文件不完整或已损坏，请重新导出后再压缩。"));
            // Lines and polygons count their parts and their points, sets of points only their points.
            var counts = (recordKind % 10) switch
            {
                3 or 5 => 2L + (uint)ReadInt32(content + 36),
                8 => 1,
                _ => 0,
            };
            for (var count = 0; count < counts; count++)
                if (36 + (4L * count) >= length || (uint)ReadInt32(content + 36 + (4 * count)) > length / 16)
                    throw new ShapeException(ShapeReader.Unreadable);
            at = content + (int)length;
        }
        if (records > ShapeReader.MaxShapes || shp.Length / 16 > ShapeReader.MaxCorners)
            throw new ShapeException(ShapeReader.TooLarge);

        int ReadInt32(int at) => BinaryPrimitives.ReadInt32LittleEndian(shp.AsSpan(at));
    }
}
