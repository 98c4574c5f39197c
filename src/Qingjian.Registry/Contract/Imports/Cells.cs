namespace Qingjian.Registry.Contract.Imports;

/// <summary>Reads the cells of one row by column title; what cannot be read becomes a fault of that cell.</summary>
public sealed partial class Cells(IReadOnlyList<TemplateColumn> columns, ImportRow row)
{
    // A list that has waited through an upgrade lacks the columns that its kind has gained at the end.
    private readonly ImportRow row =
        row.Cells.Count < columns.Count ? row with { Cells = [.. row.Cells, .. Enumerable.Repeat("", columns.Count - row.Cells.Count)] } : row;
    private readonly HashSet<string> unreadableTitles = [];
    private readonly Dictionary<int, CellValue> storedValues = [];
    private readonly List<CellDoubt> doubts = [];
    private readonly HashSet<int> emptiedColumns = [];
    private readonly HashSet<int> verbatimColumns = [];
    private bool isKnown;

    /// <summary>What stops the row so far, by column title or by field of the form that checks the row.</summary>
    public List<Refusal> Faults { get; } = [];

    /// <summary>The remarks on what was accepted, named in the same way.</summary>
    public List<FormNote> Notes { get; } = [];

    /// <summary>Nothing stops the row so far.</summary>
    public bool IsGood => Faults.Count == 0;

    /// <summary>See <see cref="CheckedRow.Effect"/>.</summary>
    public string? Effect { get; set; }

    /// <summary>The text of a column; empty when it is not filled in, when it holds a placeholder for "nothing", or when an office program corrupted
    /// it.</summary>
    public string Text(string title)
    {
        var text = UserInput.TextOrEmpty(row.Cells[GetColumnIndex(title)]);
        if (text.Length == 0 && row.Cells[GetColumnIndex(title)].Any(char.IsLetter))
            emptiedColumns.Add(GetColumnIndex(title));
        if (SheetText.CheckCell(text) is { } fault)
            MarkUnreadable(title, fault);
        else if (HasLostDigits(title, text))
            MarkUnreadable(title, $"表格软件将该单元格显示为{text}，末几位已经丢失。请将该列设为文本格式，按原件重新填写。");
        else
            return text;
        return "";
    }

    /// <summary>The text as typed, including placeholders for "nothing".</summary>
    public string AsTyped(string title)
    {
        verbatimColumns.Add(GetColumnIndex(title));
        return UserInput.Text(row.Cells[GetColumnIndex(title)]);
    }

    /// <summary>The text, or null when there is none.</summary>
    public string? Optional(string title) => Text(title) is { Length: > 0 } text ? text : null;

    /// <summary>Says what will be stored for a cell. The check page shows it wherever it differs from the cell; the last call for a column holds.</summary>
    /// <param name="title">Column.</param>
    /// <param name="value">As the pages will show it.</param>
    /// <param name="why">One short sentence, where the step from cell to value is not plain.</param>
    /// <param name="byDefault">It is what the column promises for an empty cell, or the name of the cell's code, and needs no check.</param>
    public void ReportStored(string title, string value, string? why = null, bool byDefault = false)
    {
        var column = GetColumnIndex(title);
        if (value == UserInput.Text(row.Cells[column]))
            storedValues.Remove(column);
        else
            storedValues[column] = new(column, value, why) { ByDefault = byDefault };
    }

    /// <summary>Asks what a word means. It is settled once for all rows that have it in this column; until then the row waits.</summary>
    /// <param name="title">Column.</param>
    /// <param name="typed">The word.</param>
    /// <param name="options">What it may mean.</param>
    /// <param name="why">One short sentence that says why it is not clear.</param>
    /// <returns>The option that was chosen, or null while none is.</returns>
    public string? AskMeaning(string title, string typed, IReadOnlyList<string> options, string why) =>
        Ask(title, typed, options, why, (typed.Length == 0 ? "" : $"“{typed}”") + $"{why}请选定其中一个：{string.Join('、', options)}。");

    /// <summary>The row with the options that were chosen in place of its doubtful words, for a kind that keeps cells and reads them again.</summary>
    public ImportRow AsSettled() =>
        row with
        {
            Cells = [.. row.Cells.Select((text, at) => doubts.Find(doubt => doubt.Column == at && doubt.Typed == UserInput.Text(text))?.Chosen ?? text)],
        };

    /// <summary>Leaves the row out because its entity is already stored, and this import does not change it.</summary>
    public void MarkKnown(string title, string message)
    {
        isKnown = true;
        AddFault(title, message);
    }

    /// <summary>Hands the row back because of this cell.</summary>
    public void AddFault(string title, string message) => Faults.Add(title, message);

    /// <summary>Remarks on a cell without stopping the row.</summary>
    public void Note(string title, string message) => Notes.Add(new(title, message));

    /// <summary>Hands the row back for what a form said of it: by its fields, else as a whole.</summary>
    public void AddFault(Refusal why)
    {
        ArgumentNullException.ThrowIfNull(why);
        if (why.Fields is not { Count: > 0 } fields)
            AddFault("", why.Message);
        else
            foreach (var (field, messages) in fields)
            foreach (var message in messages)
                AddFault(field, message);
    }

    /// <summary>Hands the row back for the rules that it breaks, each in the column of its field.</summary>
    public void AddFault(IEnumerable<Refusal> brokenRules, params (string Field, string Title)[] titles)
    {
        foreach (var why in brokenRules)
            AddFault(titles.FirstOrDefault(each => why.Fields?.ContainsKey(each.Field) == true).Title ?? "", why.Message);
    }

    /// <summary>The row with faults and notes by column; field names of forms are turned into columns by <paramref name="titles"/>.</summary>
    /// <param name="titles">Columns by the names of the form's fields.</param>
    /// <param name="take">Prepares the change of a good row.</param>
    public CheckedRow ToCheckedRow(IReadOnlyDictionary<string, string> titles, Func<Task<AuditRecord?>> take)
    {
        // If the cell itself is unreadable, the form's message about an empty field would only confuse.
        List<CellRemark> faults =
        [
            .. Faults
                .GroupByField()
                .Select(f => (Title: titles.GetValueOrDefault(f.Key, f.Key), Own: unreadableTitles.Contains(f.Key), Messages: f.Value))
                .Where(f => f.Own || !unreadableTitles.Contains(f.Title))
                .SelectMany(f => f.Messages.Take(f.Own ? 1 : int.MaxValue).Select(message => new CellRemark(FindColumn(f.Title), message))),
        ];
        List<CellRemark> notes = [.. Notes.Distinct().Select(n => new CellRemark(FindColumn(titles.GetValueOrDefault(n.Field, n.Field)), n.Message))];
        var values = storedValues.Values.Concat(
            emptiedColumns.Except(verbatimColumns).Except(storedValues.Keys).Select(column => new CellValue(column, "", Why: null))
        );
        return new(row, faults, notes, faults.Count == 0 ? take : null)
        {
            Stored = [.. values.Where(value => !faults.Exists(fault => fault.Column == value.Column)).OrderBy(value => value.Column)],
            Doubts = doubts,
            IsKnown = isKnown,
            Effect = Effect,
            Drawn = drawnRow,
        };

        int FindColumn(string title)
        {
            for (var at = 0; at < columns.Count; at++)
                if (columns[at].Title == title)
                    return at;
            return -1;
        }
    }

    private string? Ask(string title, string typed, IReadOnlyList<string> options, string why, string fault)
    {
        var column = GetColumnIndex(title);
        var chosen = row.Settled?.LastOrDefault(word => word.Column == column && word.Typed == typed && options.Contains(word.Chosen))?.Chosen;
        if (!doubts.Exists(doubt => doubt.Column == column && doubt.Typed == typed))
            doubts.Add(new(column, typed, options, why, chosen));
        if (chosen is null)
            MarkUnreadable(title, fault);
        else if (typed == UserInput.Text(row.Cells[column]))
            ReportStored(title, chosen, AsChosen);
        return chosen;
    }

    private void MarkUnreadable(string title, string message)
    {
        if (unreadableTitles.Add(title))
            AddFault(title, message);
    }

    private int GetColumnIndex(string title)
    {
        for (var at = 0; at < columns.Count; at++)
            if (columns[at].Title == title)
                return at;
        throw new ArgumentException($"No column {title}.", nameof(title));
    }

    /// <summary>The answer that stores a name which no table has as it is written.</summary>
    public const string KeepName = "按这个名称保存";

    /// <summary>Words of the media.</summary>
    public static IReadOnlyList<(string Word, Medium Value)> Media { get; } = [("废水", Medium.Water), ("废气", Medium.Air)];

    /// <summary>The words of some choices, for a drop-down list.</summary>
    public static IReadOnlyList<string> Words<T>(IEnumerable<(string Word, T)> choices) => [.. choices.Select(c => c.Word)];

    /// <summary>是, 否.</summary>
    public static IReadOnlyList<string> YesNo { get; } = ["是", "否"];
}
