using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

/// <summary>The description of a list that the pages get from the API description.</summary>
/// <param name="Topic">Topic of the live signals upon which the pages reload the list.</param>
/// <param name="Sort">The default order.</param>
/// <param name="Columns">In the order of the export.</param>
/// <param name="Tabs">The tabs besides the one for all rows.</param>
/// <param name="Filters">The filters that the page offers automatically.</param>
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
    /// <summary>The rows have a state machine, and a holder of one of these permissions can run a bulk action on them; null for other lists.</summary>
    public IReadOnlyList<Permission>? Many { get; init; }

    /// <summary>Each row comes with its next step, and <c>waitsForMe=true</c> keeps the rows that wait for the caller. <c>state=unfinished</c> keeps those
    /// on which work remains, and <c>sort=deadline</c> puts the earliest deadline of a step first.</summary>
    public bool Steps { get; init; }
}

/// <summary>What a list needs from the state machine of its rows.</summary>
/// <param name="Thing">The entity type.</param>
/// <param name="Duties">The permissions that allow bulk actions.</param>
/// <param name="IsUnderWay">The condition that an entity is in a state that leads on.</param>
internal sealed record RowActions(Type Thing, IEnumerable<Permission> Duties, Lazy<LambdaExpression> IsUnderWay);

/// <summary>A <see cref="ListColumn{TRow}"/> as the pages get it.</summary>
/// <param name="Key">Its name in an export's <c>columns</c>.</param>
/// <param name="Label">Its heading.</param>
/// <param name="WorkedOut">The cells are computed and sent beside the rows (<see cref="Http.RowCells"/>).</param>
/// <param name="Kind">Null where the type of the field implies the kind.</param>
public sealed record ShownColumn(string Key, string Label, bool WorkedOut, CellKind? Kind)
{
    /// <summary>The width in characters; 0 means the default width of the cell kind.</summary>
    public double Width { get; init; }

    /// <summary>The column is a deadline.</summary>
    public bool Due { get; init; }

    /// <summary>A text of several lines.</summary>
    public bool Paragraph { get; init; }

    /// <summary>Left out until somebody chooses it.</summary>
    public bool Hidden { get; init; }

    /// <summary>The text shown for a missing value.</summary>
    public string? None { get; init; }

    /// <summary>The name of the order that sorts by this column; null if there is none.</summary>
    public string? Sort { get; init; }
}

/// <summary>A filter that is marked with <see cref="OfferedAttribute"/>.</summary>
/// <param name="Key">Its name in the query.</param>
/// <param name="Label">Chinese.</param>
/// <param name="Choices">Words by value; null for yes or no.</param>
public sealed record ShownFilter(string Key, string Label, IReadOnlyDictionary<string, string>? Choices);

/// <summary>Metadata of a list's endpoint. The list is described only when the API description is generated.</summary>
public sealed record DeclaredList(Func<IServiceProvider, ShownList> Describe, Func<ListKeys> Keys);

/// <summary>What the rows of a list are found by.</summary>
/// <param name="Row">Type of the rows.</param>
/// <param name="Numbers">Names of the fields that are declared as numbers.</param>
/// <param name="HasCounty">The county of a row is known.</param>
public sealed record ListKeys(Type Row, IReadOnlyList<string> Numbers, bool HasCounty);
