using System.Collections.Concurrent;
using System.Reflection;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Files.Sheets;

namespace Qingjian.Platform.Core.Lists;

/// <summary>The columns of a list by their keys, in the order of its export. They build the cells of the export, and the cells that a page cannot take directly
/// from a row.</summary>
internal sealed class ListColumns<TRow> : OrderedDictionary<string, ListColumn<TRow>>
{
    private const double UsualWidth = 18,
        ParagraphWidth = 40;

    private static readonly ConcurrentDictionary<Enum, ColouredLabel> Words = [];

    /// <exception cref="ArgumentException">A column has no value of its own, and the row no field of its name.</exception>
    public SheetColumns<TRow> ForSheet()
    {
        var sheet = new SheetColumns<TRow>();
        foreach (var (key, column) in this)
        {
            var value = ValueOf(key, column);
            sheet[key] = new(
                column.Title,
                row => Plain(value(row)) is var cell && cell is ColouredLabel toned ? toned.Word : cell,
                column.Width > 0 ? Math.Max(column.Width, column.As == CellKind.Time ? UsualWidth : 0)
                    : column.Paragraph ? ParagraphWidth
                    : UsualWidth
            );
        }
        return sheet;
    }

    /// <summary>Returns the computed cells and the running deadlines of each row.</summary>
    public List<RowCells> CellsOf(IEnumerable<TRow> rows)
    {
        var worked = this.Where(each => IsWorkedOut(each.Key, each.Value)).Select(each => (each.Key, Value: ValueOf(each.Key, each.Value))).ToList();
        return
        [
            .. rows.Select(row => new RowCells(
                worked.ToDictionary(each => each.Key, each => Plain(each.Value(row))),
                [.. this.Where(each => each.Value.IsRunning?.Invoke(row) == true).Select(each => each.Key)]
            )),
        ];
    }

    /// <summary>The non-empty cells that a page shows by default, as text.</summary>
    public List<ListedFact> FactsOf(TRow row) =>
        [
            .. from each in this
            where !each.Value.Hidden
            let text = Plain(ValueOf(each.Key, each.Value)(row)) switch
            {
                ColouredLabel toned => toned.Word,
                bool yes => yes ? "是" : "否",
                DateOnly day => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
                DateTimeOffset at => BeijingTime
                    .ClockOf(at)
                    .ToString(each.Value.As == CellKind.Date ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture),
                var cell => Convert.ToString(cell, CultureInfo.InvariantCulture),
            }
            where !string.IsNullOrEmpty(text)
            select new ListedFact(each.Value.Title, text),
        ];

    /// <summary>Describes the columns for the pages, in the API description.</summary>
    public List<ShownColumn> Described(Func<string, bool> sorts) =>
        [
            .. from each in this
            let column = each.Value
            let order = column.SortsBy ?? each.Key
            let workedOut = IsWorkedOut(each.Key, column)
            let type = workedOut ? null : Readable(Field(each.Key))
            select new ShownColumn(each.Key, column.Title, workedOut, column.As ?? (type == typeof(Money) ? CellKind.Money : null))
            {
                Width = column.Width,
                Due = column.IsRunning is not null,
                Paragraph = column.Paragraph,
                Hidden = column.Hidden,
                None = column.EmptyText,
                Sort = sorts(order) ? order : null,
            },
        ];

    // A page cannot show a list in a cell, so a list of names counts as computed and is joined here.
    private static bool IsWorkedOut(string key, ListColumn<TRow> column) =>
        column.Value is not null || typeof(IEnumerable<string>).IsAssignableFrom(Field(key).PropertyType);

    private static Func<TRow, object?> ValueOf(string key, ListColumn<TRow> column)
    {
        if (column.Value is { } own)
            return own;
        var field = Field(key);
        return row => field.GetValue(row);
    }

    private static Type Readable(PropertyInfo field) =>
        (Nullable.GetUnderlyingType(field.PropertyType) ?? field.PropertyType) is var type
        && (type.IsEnum ? EnumLabels.Of(type).Count > 0 : type.IsValueType || type == typeof(string))
            ? type
            : throw new ArgumentException($"People cannot read {field.Name} of {typeof(TRow).FullName} as it is. Give the column a value.");

    private static PropertyInfo Field(string key) =>
        typeof(TRow).GetProperty(key, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase)
        ?? throw new ArgumentException($"{typeof(TRow).FullName} has no field {key}. Give the column a value.");

    private static ColouredLabel WordOf(Enum value)
    {
        var said = EnumLabels.Of(value.GetType())[value.ToString()];
        return new(said.Word, said.Tone);
    }

    private static object? Plain(object? value) =>
        value switch
        {
            Enum word => Words.GetOrAdd(word, WordOf),
            Money amount => amount.Yuan,
            IEnumerable<string> names => string.Join('、', names),
            _ => value,
        };
}
