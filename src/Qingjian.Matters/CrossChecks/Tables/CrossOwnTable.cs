using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.CrossChecks.Tables;

internal enum CrossRole
{
    [Label("不读取")]
    Unread,

    [Label("当事人")]
    Party,

    [Label("对方单位")]
    OtherParty,

    [Label("时间")]
    Time,

    [Label("时段（年、月、起止）")]
    Period,

    [Label("截止时间")]
    EndTime,

    [Label("数值")]
    Number,

    [Label("编号")]
    Code,

    [Label("文字")]
    Text,

    [Label("人名（只留姓）")]
    People,

    [Label("地址")]
    Address,

    [Label("经度")]
    Longitude,

    [Label("纬度")]
    Latitude,

    [Label("当事人的信用代码")]
    CreditCode,

    [Label("当事人所在区县")]
    County,

    [Label("当事人的行业")]
    Industry,
}

/// <summary>A column of a sheet, and what a bureau uses it as.</summary>
/// <param name="Identifies">Rows of one party that agree in all such columns are the same record, of which the latest export counts.</param>
internal sealed record CrossOwnColumn(string Heading, CrossRole Role, bool Identifies = false);

/// <summary>A table that a bureau has defined from one of its sheets. Columns are only ever added at the end, because stored rows follow their order.</summary>
internal sealed partial class CrossOwnTable
{
    public const int MaxHeadingLength = 60;

    /// <summary>Names that every row or every import has already, and the words of formulas.</summary>
    private static readonly string[] TakenNames = (
        "本行 对照行 写法 单位 区划 日期 止日 月份 年度 天数 行业 应持证 已登记 已关闭 经度 纬度 往来单位 往来经度 往来纬度 今天 起 止 行数 地址 且 或 非 "
        + "近名 往来近名 统一社会信用代码 行业代码 区县 覆盖地区 数据起日 数据止日 导出日期 坐标系"
    ).Split(' ');

    public required string Id { get; init; }

    /// <summary>The beginning of the division codes of its bureau.</summary>
    public required string Area { get; init; }
    public string Name { get; set; } = "";
    public IReadOnlyList<CrossOwnColumn> Columns { get; set; } = [];

    /// <summary>How many of the columns it was defined with.</summary>
    public int FirstColumns { get; set; }
    public int FreshDays { get; set; }
    public long Version { get; set; }

    public static IQueryable<CrossOwnTable> Query(MattersDb db) => db.Set<CrossOwnTable>().AsNoTracking().OrderBy(table => table.Id);

    public CrossTable ToTable()
    {
        var (fields, names) = (new List<CrossField>(), TakenNames.ToHashSet());
        var (party, other) = (NameParty(CrossRole.Party), NameParty(CrossRole.OtherParty));
        var (hasKey, first, last) = (Columns.Any(column => column.Identifies), "", (string?)null);
        foreach (var (at, column) in Columns.Index())
        {
            if (ReaderOf(column.Role) is not { } reader)
                continue;
            var added = at >= FirstColumns;
            var title = column.Role is CrossRole.Address or CrossRole.Longitude or CrossRole.Latitude ? column.Role.InChinese() : MakeTitle(column);
            var field = new CrossField(title, reader)
            {
                Also = Squeeze(column.Heading),
                Identifies = column.Identifies || (!hasKey && !added),
                Added = added,
            };
            fields.Add(field);
            if (column.Role == CrossRole.Period && !fields.Exists(each => each.Derived))
            {
                fields.Add(new("起", CrossReader.PeriodStart) { From = [title], Derived = true });
                fields.Add(new("止", CrossReader.PeriodEnd) { From = [title], Derived = true });
                if (first.Length == 0)
                    (first, last) = ("起", last ?? "止");
            }
            first = first.Length == 0 && column.Role == CrossRole.Time ? field.Name : first;
            last = column.Role == CrossRole.EndTime ? field.Name : last;
        }
        if (Columns.Any(column => column.Role == CrossRole.Longitude))
            fields.Add(CrossTables.Shipped.GetByKey("patches").Columns.Single(column => column.Title == CrossCells.CoordinateSystem) with { Added = true });
        return new($"own-{Id}", Name, first, fields)
        {
            Last = last,
            Party = party,
            OtherParty = other,
            Area = Area,
            FreshDays = FreshDays,
            CommonHeadings = Columns.ToLookup(column => column.Role, column => column.Heading),
        };

        string NameParty(CrossRole role) => Columns.FirstOrDefault(column => column.Role == role) is { } one ? $"{MakeTitle(one)} {Squeeze(one.Heading)}" : "";

        // A title is a word that a formula can name, followed by the unit of a number.
        string MakeTitle(CrossOwnColumn column)
        {
            var unit = column.Role == CrossRole.Number ? Amounts.ExtractUnit(column.Heading) : "";
            var word = NoLetter().Replace(UserInput.ToHalfWidth(unit.Length > 0 ? LastBrackets().Replace(column.Heading, "") : column.Heading), "");
            var name = word.Length > 0 && char.IsLetter(word[0]) && !TakenNames.Contains(word) ? word : $"表内{word}";
            var unique = Enumerable.Range(1, int.MaxValue).Select(count => count == 1 ? name : $"{name}{count}").First(names.Add);
            return unit.Length > 0 ? $"{unique}（{unit}）" : unique;
        }
    }

    private static string Squeeze(string heading) => string.Concat(heading.Where(sign => !char.IsWhiteSpace(sign)));

    private static CrossReader? ReaderOf(CrossRole role) =>
        role switch
        {
            CrossRole.Time => CrossReader.Moment,
            CrossRole.EndTime => CrossReader.EndMoment,
            CrossRole.Number => CrossReader.Number,
            CrossRole.Code => CrossReader.Code,
            CrossRole.Text or CrossRole.Address or CrossRole.Period => CrossReader.Text,
            CrossRole.People => CrossReader.People,
            CrossRole.Longitude or CrossRole.Latitude => CrossReader.Degrees,
            _ => null,
        };

    [GeneratedRegex(@"[^\p{L}0-9]")]
    private static partial Regex NoLetter();

    [GeneratedRegex(@"[(（][^()（）]*[)）]\s*$")]
    private static partial Regex LastBrackets();
}

/// <summary>Offers the tables that bureaus have defined as kinds of import.</summary>
internal sealed class OwnTableImports(MattersDb db, ISources sources, IDivisions divisions) : IImportKindSource
{
    public IEnumerable<IImportKind> ListKinds() =>
        from own in CrossOwnTable.Query(db).ToList()
        let table = own.ToTable()
        where table.IsSeenIn(db.Caller.Division)
        select new ImportCrossTable(table, db, sources, divisions);
}
