using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Rivers;

/// <summary>河段: imports reaches from a table with a column of coordinates or from a map file. A reach may flow into one that has not been imported
/// yet.</summary>
internal sealed class RiverImport(RegistryDb db, IDivisions divisions, LiveSignals live) : IImportKind
{
    private const string Code = "河段编码",
        Water = "水体名称",
        Next = "下游河段编码",
        Line = GeoSheets.LineHeading,
        Credit = "数据来源";

    private static readonly Dictionary<string, string> Titles = [];

    public string Key => "rivers";
    public string Name => "河段";
    public Permission Duty => Permission.EditSources;
    public int Order => 80;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Code, "每段一个编码，从一处汇合到下一处。", Required: true, Example: "DS-02", Width: 16)
            {
                Also = ["编码", "河段代码", "HYRIV_ID", "reach_id", "id", "code"],
            },
            new(Water, "河流、沟渠或水库的名称。", Example: "演示河", Width: 18) { Also = ["河流名称", "河名", "水体", "名称", "name", "river"] },
            new(Next, "流入的河段；流出本图的填0。", Example: "DS-03", Width: 16) { Also = ["下游河段", "流入河段", "NEXT_DOWN", "next", "to"] },
            new(Line, "先经度后纬度，逗号隔开各点；地图文件自带。按CGCS2000或WGS-84。", Required: true, Example: "110.1 33.8, 110.2 33.7", Width: 50)
            {
                Also = ["坐标", "线", "走向", "中心线", "WKT", "geometry", "the_geom"],
            },
            new(Credit, "公开数据请填写制作者和许可；如整份清单相同，可以统一填写。", Width: 30) { Also = ["来源", "数据出处", "source", "attribution"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var storedReaches = await db.RiverReaches.AsNoTracking().ToDictionaryAsync(row => row.Code, ct);
        var placesByCode = new Dictionary<string, string>();
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var code = cells.Text(Code);
            if (code.Length is 0 or > 60)
                cells.AddFault(Code, code.Length == 0 ? "请填写河段编码。" : "河段编码最多60个字。");
            else if (!placesByCode.TryAdd(code, row.DescribePlace()))
                cells.AddFault(Code, $"与{placesByCode[code]}重复。");
            // A blank cell keeps the stored value.
            var stored = storedReaches.GetValueOrDefault(code);
            // Public data use 0 for a reach that has no next reach.
            var next = (cells.Optional(Next) ?? stored?.Next) is { } typed and not "0" ? typed : null;
            if (next == code)
                cells.AddFault(Next, "河段不能流入自身，请填写下游河段的编码。");
            var name = $"{cells.Text(Water)} {code}".Trim();
            var line = cells.ReadShape(Line, name, area: false, divisions, db.Caller.Division) is { } shape ? Outline.ToCorners(shape) : [];
            var imported = new RiverReach
            {
                Id = NewId.Make(),
                Code = code,
                Water = cells.ReadLine(Water, 60, stored?.Water),
                Next = next,
                Line = line,
                Credit = cells.ReadLine(Credit, 200, stored?.Credit),
            };
            if (stored is null)
                return cells.ToCheckedRow(Titles, () => AddReach(imported));
            List<CellChange> differences =
            [
                .. columns
                    .Select((column, at) => new CellChange(at, FormatCell(stored, column.Title), FormatCell(imported, column.Title)))
                    .Where(change => change.From != change.To),
            ];
            if (differences.Count > 0 && !changes)
                cells.AddFault(Code, $"河段{code}已经登记，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return cells.ToCheckedRow(Titles, () => UpdateReach(stored.Id, imported, ct)) with { Changes = differences };
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("rivers");
        return Task.CompletedTask;
    }

    private static string FormatCell(RiverReach reach, string title) =>
        title switch
        {
            Water => reach.Water,
            Next => reach.Next ?? "",
            Line => Outline.FormatCorners(reach.Line),
            Credit => reach.Credit,
            _ => reach.Code,
        };

    private Task<AuditRecord?> AddReach(RiverReach imported)
    {
        db.Add(imported);
        return Task.FromResult<AuditRecord?>(null);
    }

    private async Task<AuditRecord?> UpdateReach(string id, RiverReach imported, CancellationToken ct)
    {
        var row = await db.RiverReaches.SingleAsync(each => each.Id == id, ct);
        (row.Water, row.Next, row.Line, row.Credit) = (imported.Water, imported.Next, imported.Line, imported.Credit);
        return null;
    }
}
