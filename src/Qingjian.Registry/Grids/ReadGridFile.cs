using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Grids;

/// <summary>The areas of a map file or of a table of corners, from which the border of a grid is chosen. Nothing is stored.</summary>
internal static class ReadGridFile
{
    private const int MaxAreas = 500;
    private const string Name = "名称";

    private static readonly TemplateColumn[] Columns =
    [
        new(Name, "") { Also = ["name", "网格名称", "网格", "MC", "XZQMC"] },
        new(GeoSheets.BorderHeading, "") { Also = [GeoSheets.LineHeading, "坐标", "拐点坐标", "WKT"] },
    ];

    /// <param name="Polygons">Each polygon as its outer ring and its holes; empty if the shape cannot be read.</param>
    /// <param name="Words">What was read and converted, or why it cannot be.</param>
    internal sealed record Found(string Name, IReadOnlyList<double[][][]> Polygons, string Words);

    public static async Task<Outcome<List<Found>>> Handle(IFormFile file, RegistryDb db, IDivisions divisions, CancellationToken ct)
    {
        if (!(await ImportColumns.ReadTables([file], Columns, ct)).Try(out var tables, out var why))
            return why;
        List<ImportRow> rows = [.. tables.SelectMany(ReadShapeRows)];
        if (rows.Count is 0 or > MaxAreas)
            return Refusal.Of(
                "grid-border",
                rows.Count == 0 ? "文件中没有面，也没有“经度”“纬度”或“X”“Y”两列拐点，请核对文件。" : $"文件中超过{MaxAreas}个图形，请只导出要用的网格。"
            );
        return rows.ConvertAll(row => Read(row, divisions, db.Caller.Division));
    }

    private static IEnumerable<ImportRow> ReadShapeRows(SheetTable table)
    {
        foreach (var (line, head) in table.Rows.Take(10).Index())
        {
            var columnTitles = head.Cells.Select(cell => HeadingMatcher.FindByName(Headings.Normalise(cell), Columns)).ToList();
            var shapes = Enumerable.Range(0, columnTitles.Count).Where(at => columnTitles[at] == GeoSheets.BorderHeading).ToList();
            if (shapes.Count > 0)
                return from row in table.Rows.Skip(line + 1)
                    let shape = shapes.Select(row.Cell).FirstOrDefault(cell => cell.Length > 0)
                    where shape is not null && !row.Hidden
                    select new ImportRow(row.Number, [row.Cell(columnTitles.IndexOf(Name)), shape]);
        }
        return [];
    }

    private static Found Read(ImportRow row, IDivisions divisions, string scope)
    {
        var cells = new Cells(Columns, row);
        var name = UserInput.Line(row.Cells[0]) is { Length: > 0 } typedName ? typedName : row.DescribePlace();
        var area = cells.ReadShape(GeoSheets.BorderHeading, name, area: true, divisions, scope);
        var read = cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<Platform.Core.Storage.AuditRecord?>(null));
        if (area is null)
            return new(name, [], read.Doubts.Count > 0 ? "平面坐标没有带号，请在表的标题中注明中央经线，如“中央经线111°”。" : read.Faults[0].Message);
        var thinnedNote = area.NumPoints > Outline.MaxCorners ? $"已抽稀到{Outline.MaxCorners}个点以内。" : "";
        var description = string.Concat(read.Stored.Select(value => $"{value.Value}。{value.Why}"));
        return new(name, Outline.ToPolygons(Outline.Simplify(area, Outline.MaxCorners)), description + thinnedNote);
    }
}
