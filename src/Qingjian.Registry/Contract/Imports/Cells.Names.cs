namespace Qingjian.Registry.Contract.Imports;

// Messages about entities that were looked up by name, and about values that fill an empty cell.
public sealed partial class Cells
{
    /// <summary>The option with which the sender turns down all candidates.</summary>
    public const string NoneOfThem = "都不是";

    /// <summary>The option with which the sender leaves rows out.</summary>
    public const string LeaveOut = "不导入这些行";

    private const string AsChosen = "按您选定的。";
    private const int MaxCandidates = 12;

    /// <summary>Says what is stored for a cell that was left empty; nothing where it is filled in. Without a reason it is the column's default.</summary>
    public void ReportFilled(string title, string? value, string? why = null, bool byDefault = false)
    {
        if (!string.IsNullOrEmpty(value) && IsEmpty(title))
            ReportStored(title, value, why ?? "未填写，取默认值。", byDefault || why is null);
    }

    /// <summary>Reports the day that is stored for a cell that was left empty.</summary>
    public void ReportFilled(string title, DateOnly? day, string why) => ReportFilled(title, day?.ToString("O", CultureInfo.InvariantCulture), why);

    /// <summary>Reports which registered entity a cell was matched to, unless the cell has that entity's name, alone or after a code as in a drop-down
    /// list. A cell with the code that the name begins with needs no check.</summary>
    public void ReportMatch(string title, string name, string? why = null)
    {
        var (text, key) = (UserInput.Text(row.Cells[GetColumnIndex(title)]), UserInput.NameKey(name));
        var afterCode = text.Split([' ', '　'], 2) is [[var first, ..], var rest] && char.IsAsciiLetterOrDigit(first) ? rest : text;
        if (UserInput.NameKey(text) != key && UserInput.NameKey(afterCode) != key)
            ReportStored(title, name, why, byDefault: why is null && text.Length > 0 && name.StartsWith($"{text} ", StringComparison.Ordinal));
    }

    /// <summary>Says in which division the row is stored, unless the cell ends with its name.</summary>
    /// <param name="title">Column.</param>
    /// <param name="divisions">Names.</param>
    /// <param name="code">The division.</param>
    /// <param name="why">Where it comes from, if not from the cell.</param>
    /// <param name="byDefault">As in <see cref="ReportStored"/>.</param>
    public void ReportDivision(string title, IDivisions divisions, string code, string? why = null, bool byDefault = false)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        var before = why is null ? storedValues.GetValueOrDefault(GetColumnIndex(title)) : null;
        if (
            divisions.Find(code) is { } division
            && !UserInput.NameKey(row.Cells[GetColumnIndex(title)]).EndsWith(UserInput.NameKey(division.Name), StringComparison.Ordinal)
        )
            ReportStored(title, divisions.NameOf(code), why ?? before?.Why, before?.ByDefault ?? byDefault);
    }

    /// <summary>Asks which of several registered entities a cell means. Null, with a fault on the cell, while none is chosen.</summary>
    /// <param name="title">Column.</param>
    /// <param name="candidates">What it may mean. Where there are none, too many, or two that read alike, the row is handed back.</param>
    /// <param name="label">Tells a candidate from the others.</param>
    /// <param name="why">One short sentence that says why it is not clear.</param>
    /// <param name="fault">How to fix the cell in the file.</param>
    public T? AskWhich<T>(string title, IEnumerable<T> candidates, Func<T, string> label, string why, string fault, string? typed = null)
        where T : class
    {
        var labelled = candidates.Select(one => (Label: label(one), Thing: one)).OrderBy(one => one.Label, StringComparer.Ordinal).ToList();
        if (labelled.Count is > 0 and <= MaxCandidates && labelled.DistinctBy(one => one.Label).Count() == labelled.Count)
        {
            var chosen = Ask(title, typed ?? UserInput.Text(row.Cells[GetColumnIndex(title)]), [.. labelled.Select(one => one.Label), NoneOfThem], why, fault);
            if (labelled.Find(one => one.Label == chosen).Thing is { } meant)
                return meant;
        }
        AddFault(title, fault);
        return null;
    }

    private bool IsEmpty(string title) => UserInput.TextOrEmpty(row.Cells[GetColumnIndex(title)]).Length == 0;
}
