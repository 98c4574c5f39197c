using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

/// <summary>What the interface document tells the pages of a list.</summary>
/// <param name="Topic">Topic of the live signals upon which they look again.</param>
/// <param name="Sort">The order of rows that nobody has sorted.</param>
/// <param name="Columns">In the order of the export.</param>
/// <param name="Tabs">Besides that of all rows.</param>
/// <param name="Filters">Those that the page offers by itself.</param>
/// <param name="Ticks">Rows can be ticked, to act on several at once.</param>
public sealed record ShownList(
    string? Topic,
    string? Sort,
    IReadOnlyList<ShownColumn> Columns,
    IReadOnlyList<ShownTab> Tabs,
    IReadOnlyList<ShownFilter> Filters,
    bool Ticks
)
{
    /// <summary>Its rows have a life, and whoever holds one of these duties can take an act on many of them; null for other lists.</summary>
    public IReadOnlyList<Permission>? Many { get; init; }
}

/// <summary>The duties with which acts are taken on many things of a type.</summary>
internal sealed record RowActions(Type Thing, IEnumerable<Permission> Duties);

/// <summary>A <see cref="ListColumn{TRow}"/> as the pages get it.</summary>
/// <param name="Key">Its name in an export's <c>columns</c>.</param>
/// <param name="Label">Its heading.</param>
/// <param name="WorkedOut">Its cells come beside the rows (<see cref="Http.RowCells"/>).</param>
/// <param name="Kind">Null where the type of the field tells it.</param>
public sealed record ShownColumn(string Key, string Label, bool WorkedOut, CellKind? Kind)
{
    /// <summary>In characters; 0 leaves it to the kind.</summary>
    public double Width { get; init; }

    /// <summary>It is a deadline.</summary>
    public bool Due { get; init; }

    /// <summary>A text of several lines.</summary>
    public bool Paragraph { get; init; }

    /// <summary>Left out until somebody chooses it.</summary>
    public bool Hidden { get; init; }

    /// <summary>Stands for an absent value.</summary>
    public string? None { get; init; }

    /// <summary>The order that sorts by it; null where none does.</summary>
    public string? Sort { get; init; }
}

/// <summary>A filter that bears <see cref="OfferedAttribute"/>.</summary>
/// <param name="Key">Its name in the query.</param>
/// <param name="Label">Chinese.</param>
/// <param name="Choices">Words by value; null for yes or no.</param>
public sealed record ShownFilter(string Key, string Label, IReadOnlyDictionary<string, string>? Choices);

/// <summary>Metadata of a list's endpoint. The description is made only when the interface document is.</summary>
public sealed record DeclaredList(Func<IServiceProvider, ShownList> Describe, Func<ListKeys> Keys);

/// <summary>What the rows of a list are found by.</summary>
/// <param name="Row">Type of the rows.</param>
/// <param name="Numbers">Names of the fields that are declared as numbers.</param>
/// <param name="HasCounty">The county of a row is known.</param>
public sealed record ListKeys(Type Row, IReadOnlyList<string> Numbers, bool HasCounty);
