using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Zones;

/// <summary>Zones from a map file, or from a table with their corners.</summary>
internal sealed class ZoneImport(RegistryDb db, IDivisions divisions, LiveSignals live) : IImportKind
{
    private const string Title = "名称",
        Class = "类别",
        Border = GeoSheets.BorderHeading;

    // 2类声环境功能区 is also written 2类 and 2类区.
    private static readonly (string, ZoneClass)[] Classes =
    [
        .. Enum.GetValues<ZoneClass>()
            .SelectMany(each =>
                new[] { "声环境功能区", "", "区" }.Select(end => (each.InChinese().Replace("声环境功能区", end, StringComparison.Ordinal), each)).Distinct()
            ),
    ];

    public string Key => "zones";
    public string Name => "功能区、保护区和园区";
    public Permission Duty => Permission.EditSources;
    public int Order => 80;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Title, "区划方案中的名称，或水源地、园区的名称。", Required: true, Example: "演示水库", Width: 24)
            {
                Also = ["功能区名称", "水源地名称", "园区名称", "name"],
            },
            new(
                Class,
                "声环境功能区的类别、水源保护区的级别，或“园区”。",
                Required: true,
                Choices: [.. Enum.GetValues<ZoneClass>().Select(each => each.InChinese())],
                Width: 18
            )
            {
                Also = ["功能区类别", "级别", "保护区级别", "class", "type"],
            },
            new(
                Border,
                "先经度后纬度，逗号隔开各点，分号隔开各圈，按CGCS2000或WGS-84。地图文件自带；每个拐点一行的坐标表也可以直接上传。",
                Required: true,
                Example: "110.1 33.8, 110.2 33.8, 110.2 33.7",
                Width: 50
            )
            {
                Also = ["坐标串", "坐标", "拐点坐标", "WKT", "geometry", "the_geom"],
            },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var storedZones = await db.Set<Zone>().AsNoTracking().ToDictionaryAsync(zone => (zone.Name, zone.Class), ct);
        var seen = new Dictionary<(string, ZoneClass), string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var key = (Name: cells.RequireLine(Title, 60), Class: cells.Choice(Class, Classes, ZoneClass.Noise0));
            if (cells.Optional(Class) is null)
                cells.AddFault(Class, "请填写类别。");
            else if (!seen.TryAdd(key, row.DescribePlace()))
                cells.AddFault(Title, $"与{seen[key]}重复；同一区域的多个地块，名称和类别须一致。");
            var rings = cells.ReadShape(Border, key.Name, area: true, divisions, db.Caller.Division) is { } area ? Outline.ToRings(area) : [];
            var stored = storedZones.GetValueOrDefault(key);
            if (stored is null)
                return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), SaveZone));
            List<CellChange> differences =
                FormatRings(stored.Rings) == FormatRings(rings) ? [] : [new(columns.Count - 1, FormatRings(stored.Rings), FormatRings(rings))];
            if (differences.Count > 0 && rings.Count > 0 && IsOfAnotherCounty(stored.Rings, rings))
                cells.AddFault(
                    Title,
                    $"已经登记的{key.Name}不在本区县。如属同名的不同区域，请在名称前加上区县名称；如原位置登记有误，请撤销相应的导入或联系市局更正。"
                );
            else if (differences.Count > 0 && rings.Count > 0 && !changes)
                cells.AddFault(Title, $"{key.Name}已经登记，边界不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), SaveZone) with { Changes = differences });

            async Task<AuditRecord?> SaveZone()
            {
                if (stored is null)
                    db.Add(
                        new Zone
                        {
                            Id = NewId.Make(),
                            Name = key.Name,
                            Class = key.Class,
                            Rings = rings,
                        }
                    );
                else
                    (await db.Set<Zone>().SingleAsync(zone => zone.Id == stored.Id, ct)).Rings = rings;
                return null;
            }
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("zones");
        return Task.CompletedTask;
    }

    // A zone does not record who entered it, so its location decides. Where the county's border is not known, a stored zone that lies apart from the new one
    // counts as another county's.
    private bool IsOfAnotherCounty(IReadOnlyList<double[][]> stored, IEnumerable<double[][]> drawn)
    {
        if (db.Caller.Division.Length < 6)
            return false;
        var county = db.Caller.Division[..6];
        var (storedCorners, newCorners) = (stored.SelectMany(ring => ring).ToList(), drawn.SelectMany(ring => ring).ToList());
        if (!divisions.HasBorder(county))
            return storedCorners.Count > 0 && (AreApartOn(0) || AreApartOn(1));
        var sampleCorners = storedCorners.Chunk((storedCorners.Count / 16) + 1).Select(some => some[0]).ToList();
        return sampleCorners.Count(corner => divisions.IsOutside(county, corner[0], corner[1])) * 2 > sampleCorners.Count;

        bool AreApartOn(int axis) =>
            storedCorners.Max(at => at[axis]) < newCorners.Min(at => at[axis]) || newCorners.Max(at => at[axis]) < storedCorners.Min(at => at[axis]);
    }

    private static string FormatRings(IEnumerable<double[][]> rings) => string.Join("; ", rings.Select(Outline.FormatCorners));
}
