namespace Qingjian.Platform.Core.Lists;

/// <summary>How a page shows a cell.</summary>
public enum CellKind
{
    /// <summary>As it is; a value of an enumeration by its word.</summary>
    Text,

    /// <summary>A figure, set to the right.</summary>
    Number,

    /// <summary>An amount in yuan.</summary>
    Money,

    /// <summary>Day and time.</summary>
    Time,

    /// <summary>The day alone.</summary>
    Date,

    /// <summary>A value of an enumeration, or a <see cref="ColouredLabel"/> word, in its colour.</summary>
    State,
}

/// <summary>A word with its colour, for a column whose state is worked out. The export has the word alone.</summary>
public sealed record ColouredLabel(string Word, Vocabulary.Tone Tone = Vocabulary.Tone.Plain);

/// <summary>One column of a list, for its page and its export alike.</summary>
/// <param name="title">Heading, with the unit where the values have one, e.g. 限值（mg/m³）.</param>
/// <param name="value">Works the cell out. Without it the cell is the row's field that is named like the column's key.</param>
/// <param name="width">In characters of a spreadsheet, a Chinese one counting twice; a page takes seven pixels for each. 0 leaves it to the kind.</param>
public sealed class ListColumn<TRow>(string title, Func<TRow, object?>? value, double width = 0)
{
    /// <summary>A column that shows the row's field of the same name.</summary>
    public ListColumn(string title, double width = 0)
        : this(title, null, width) { }

    /// <summary>The page leaves it out until somebody chooses it.</summary>
    public bool Hidden { get; init; }

    /// <summary>Stands on the page while there is no value, e.g. 未开始; 无 unless it is set. The export leaves the cell empty.</summary>
    public string? EmptyText { get; init; }

    /// <summary>Makes the column a deadline, and says whether it is still running. While it is, the page shows the time that is left.</summary>
    public Func<TRow, bool>? IsRunning { get; init; }

    /// <summary>The name of the order that a click on its heading asks for, where that is not its key.</summary>
    public string? SortsBy { get; init; }

    /// <summary>Where the type of the field does not tell it: a worked-out cell that is no text, an instant shown as its day, a kind in colour.</summary>
    public CellKind? As { get; init; }

    /// <summary>A text of several lines: a wide column, and a paragraph on the page of one thing.</summary>
    public bool Paragraph { get; init; }

    internal string Title => title;
    internal double Width => width;
    internal Func<TRow, object?>? Value => value;
}

/// <summary>On a field of a list's filter that is yes or no, or a <see cref="Http.Word{TEnum}"/>: the page offers it beside the search field.</summary>
/// <param name="label">Beside the tick, e.g. 只看逾期; or what is chosen, e.g. 严重程度.</param>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class OfferedAttribute(string label) : Attribute
{
    /// <summary>Chinese label.</summary>
    public string Label => label;
}
