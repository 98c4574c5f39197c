namespace Qingjian.Exchange.Packages;

/// <summary>The types of Table Schema that occur.</summary>
internal enum ColumnType
{
    [Label("文字")]
    String,

    [Label("数值")]
    Number,

    [Label("整数")]
    Integer,

    [Label("是否")]
    Boolean,

    [Label("日期")]
    Date,

    [Label("时间")]
    Datetime,
}

/// <param name="Name">Heading in the file.</param>
/// <param name="Unit">Empty where it has none, or where another column names it.</param>
internal sealed record PackageColumn(string Name, string Title, ColumnType Type, string Description, string Unit);

/// <summary>What the catalogue says of a table.</summary>
/// <param name="Key">Used in URLs and file names.</param>
/// <param name="Group">Heading in the catalogue.</param>
/// <param name="DayWord">The label of the date by which rows are filtered; null if the rows describe the current state.</param>
/// <param name="IsSeries">The table holds values of places: it requires a first and a last day, and places and factors can be chosen.</param>
/// <param name="Most">The most rows in one package.</param>
internal sealed record PackageHead(string Key, string Title, string Group, string Description, string? DayWord, bool IsSeries, int Most)
{
    public required IReadOnlyList<PackageColumn> Columns { get; init; }
}

/// <summary>A table that can be taken as a data package.</summary>
internal interface IPackageTable
{
    PackageHead Head { get; }

    /// <summary>The cells of each row that the caller may see. A request that is too large is refused before the first row.</summary>
    Task<Outcome<IAsyncEnumerable<object?[]>>> ReadRows(ListQuery slice, SeriesChoice choice, CancellationToken ct);
}

/// <summary>A list of columns, each with the function that produces its cell.</summary>
internal sealed class PackageColumns<TRow>
{
    private readonly List<(PackageColumn Column, Func<TRow, object?> Cell)> columns = [];

    public IReadOnlyList<PackageColumn> Described => columns.ConvertAll(each => each.Column);

    public void Add(string name, string title, Func<TRow, object?> cell, ColumnType type = ColumnType.String, string description = "", string unit = "") =>
        columns.Add((new(name.Replace('-', '_'), title, type, description, unit), cell));

    public object?[] ToCells(TRow row) => [.. columns.Select(each => each.Cell(row))];
}
