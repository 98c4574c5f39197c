namespace Qingjian.Registry.Contract.Imports;

/// <summary>A kind that reads measurements as other systems export them. Its files are stored as evidence and may come by the thousand, and their values can be
/// judged.</summary>
public interface IExportKind : IUndoingKind
{
    /// <summary>What <see cref="Recognise"/> gives for a column that says nothing that is stored, such as a row number or a limit.</summary>
    const string NotNeeded = "";

    /// <summary>The file whose rows are checked or taken; set before <see cref="IImportKind.Begin"/>.</summary>
    SourceFile File { get; set; }

    /// <summary>For each column of a sheet the title of the template's column, <see cref="NotNeeded"/>, or null where a person has to say.</summary>
    /// <param name="headings">For each column of the sheet its headings, from the top down.</param>
    /// <param name="columns">Columns of the template.</param>
    IReadOnlyList<string?> Recognise(IReadOnlyList<IReadOnlyList<string>> headings, IReadOnlyList<TemplateColumn> columns);

    /// <summary>Adds what holds for all rows of a sheet to the facts that were found by their labels.</summary>
    void AddFacts(Dictionary<string, string> facts, SheetHints hints);

    /// <summary>What the rows that were checked since <see cref="IImportKind.Begin"/> would be judged as. Nothing is written.</summary>
    Task<ImportVerdicts> Verdicts(CancellationToken ct);

    /// <summary>Starts judging, in the background, the values that an import stored.</summary>
    Task Judge(string importId, CancellationToken ct);

    /// <summary>How far the judging of an import has come.</summary>
    Task<ImportJudging> GetJudgingProgress(string importId, CancellationToken ct);

    /// <summary>What earlier versions may have stored wrongly.</summary>
    /// <param name="chosen">The headings that the bureau has assigned to columns, each with its column.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<SuspectRows>> ListSuspects(IReadOnlyList<(string Heading, string Column)> chosen, CancellationToken ct);
}

/// <param name="Id">In the store of files; null for rows that were typed.</param>
/// <param name="Name">As it was sent.</param>
public sealed record SourceFile(string? Id, string Name);

/// <summary>What a sheet shows besides the values of its rows.</summary>
/// <param name="Texts">The lines above the table, then the names of the sheet and of the file.</param>
/// <param name="Headings">From the left, each with the column of the template that it stands for.</param>
/// <param name="CellsOf">The filled cells of such a column.</param>
public sealed record SheetHints(IReadOnlyList<string> Texts, IReadOnlyList<(string Title, string? Column)> Headings, Func<string, IEnumerable<string>> CellsOf)
{
    /// <summary>The heading that stands for a column of the template; null where the sheet has none.</summary>
    public string? HeadingOf(string column) => Headings.FirstOrDefault(heading => heading.Column == column).Title;
}

/// <summary>Values by what they are judged as.</summary>
/// <param name="Compliant">Hour values within their limit.</param>
/// <param name="Exceeded">Hour values above it.</param>
/// <param name="Warned">Hour values that give a warning only.</param>
/// <param name="Invalid">Hour values that do not count: faults, stops, missing oxygen.</param>
/// <param name="Waiting">Hour values whose flag nobody has explained.</param>
/// <param name="Days">Day means that can be judged.</param>
/// <param name="DaysExceeded">Those of them above their limit.</param>
public sealed record VerdictCounts(int Compliant = 0, int Exceeded = 0, int Warned = 0, int Invalid = 0, int Waiting = 0, int Days = 0, int DaysExceeded = 0)
{
    /// <summary>The sum of both counts.</summary>
    public VerdictCounts Plus(VerdictCounts other) =>
        new(
            Compliant + other.Compliant,
            Exceeded + other.Exceeded,
            Warned + other.Warned,
            Invalid + other.Invalid,
            Waiting + other.Waiting,
            Days + other.Days,
            DaysExceeded + other.DaysExceeded
        );
}

/// <summary>What the values of a file would be judged as.</summary>
/// <param name="Counts">Over all rows.</param>
/// <param name="Rows">Of the first rows.</param>
/// <param name="Sentences">The first exceedances in words.</param>
/// <param name="Remarks">Why some values are not judged.</param>
/// <param name="OverIfValid">For each unexplained flag, how many of its values are above their limit.</param>
/// <param name="Chart">The hours of the factor and day that matter most.</param>
public sealed record ImportVerdicts(
    VerdictCounts Counts,
    IReadOnlyList<RowVerdict> Rows,
    IReadOnlyList<string> Sentences,
    IReadOnlyList<string> Remarks,
    IReadOnlyDictionary<string, int> OverIfValid,
    VerdictChart? Chart
);

/// <summary>The verdict on a value, from the least to the most pressing.</summary>
public enum ValueVerdict
{
    /// <summary>Within its limit.</summary>
    Compliant,

    /// <summary>It does not count.</summary>
    Invalid,

    /// <summary>It gives a warning.</summary>
    Warned,

    /// <summary>Its flag is not explained.</summary>
    Waiting,

    /// <summary>Above its limit.</summary>
    Exceeded,
}

/// <param name="Number">Row number in the file.</param>
/// <param name="Sheet">Name of its sheet where several were read.</param>
/// <param name="Text">In a few words.</param>
/// <param name="Verdict">The most pressing of its values.</param>
/// <param name="Cells">The verdicts on the values that are not compliant, by the title of their column in the template.</param>
public sealed record RowVerdict(int Number, string? Sheet, string Text, ValueVerdict Verdict, IReadOnlyDictionary<string, ValueVerdict> Cells);

/// <param name="Title">Outlet, factor and day.</param>
/// <param name="Unit">Of values and limit.</param>
/// <param name="Limit">Upper limit.</param>
/// <param name="Hours">Those that have a value.</param>
public sealed record VerdictChart(string Title, string Unit, decimal? Limit, IReadOnlyList<ChartedHour> Hours);

/// <param name="Hour">0 to 23.</param>
/// <param name="Value">As it is compared with the limit.</param>
/// <param name="Verdict">The verdict on the value.</param>
public sealed record ChartedHour(int Hour, decimal Value, ValueVerdict Verdict);

/// <param name="Asked">The bureau has asked for the import to be judged.</param>
/// <param name="Days">The number of outlet-days that the import covers.</param>
/// <param name="DaysLeft">Those that wait for their verdicts.</param>
/// <param name="Path">The list of verdicts over these days; null where the import holds nothing.</param>
public sealed record ImportJudging(bool Asked, int Days, int DaysLeft, string? Path);

/// <summary>Stored rows that a person should compare with their file.</summary>
/// <param name="Subject">Firm and outlet.</param>
/// <param name="Span">Their first and last day.</param>
/// <param name="Rows">How many.</param>
/// <param name="Why">What may be wrong.</param>
/// <param name="Path">The page that shows them.</param>
public sealed record SuspectRows(string Subject, string Span, int Rows, string Why, string Path);
