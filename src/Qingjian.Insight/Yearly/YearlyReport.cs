namespace Qingjian.Insight.Yearly;

internal enum YearlyState
{
    [Label("草稿", Tone.Near)]
    Draft,

    [Label("待批准", Tone.Near)]
    Submitted,

    [Label("已公开", Tone.Good)]
    Published,
}

/// <summary>One number of a table.</summary>
/// <param name="Money">The figure is an amount, stored in yuan.</param>
/// <param name="Parts">Keys of the figures whose total it is; empty for any other.</param>
/// <param name="Counted">What the program counted; null for a figure that it cannot count.</param>
/// <param name="Path">Page of the rows that it found.</param>
internal sealed record YearFigure(string Key, string Title, bool Money, IReadOnlyList<string> Parts, decimal? Counted, string? Path, string? Definition)
{
    /// <summary>The manually entered value: the whole figure if the program cannot count it, otherwise an amount to add or subtract.</summary>
    public decimal? Typed { get; init; }

    /// <summary>The program did not run all year and nothing of this kind was imported, so somebody has to enter the figure for the earlier time.</summary>
    public bool Partial { get; init; }

    public bool IsBlank() => Parts.Count == 0 && Typed is null && (Counted is null || Partial);

    /// <summary>The counted value plus the entered one; null while a required entry is missing.</summary>
    public decimal? Value() => IsBlank() ? null : (Counted ?? 0) + (Typed ?? 0);
}

internal sealed record YearTable(string Title, string Note, IReadOnlyList<YearFigure> Figures)
{
    /// <summary>A total is the sum of its parts, and is unknown while any part is.</summary>
    public decimal? ValueOf(YearFigure figure)
    {
        var parts = Figures.Where(each => figure.Parts.Contains(each.Key)).Select(each => each.Value()).ToList();
        return parts.Count == 0 ? figure.Value()
            : parts.Contains(null) ? null
            : parts.Sum();
    }
}

/// <summary>行政执法统计年报 of one bureau and year. Its figures stay as they were counted until somebody counts them again.</summary>
internal sealed class YearlyReport : IStateful<YearlyState>
{
    public const string Type = "yearly-report",
        KindName = "执法统计年报";

    public required string Id { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }
    public required string Agency { get; set; }
    public DateOnly DueOn { get; init; }

    [FormField("被撤销的处罚决定也计入", Optional = true)]
    public bool WithRevoked { get; set; }

    [FormField("金额以元为单位（不选为万元）", Optional = true)]
    public bool InYuan { get; set; }
    public IReadOnlyList<YearTable> Tables { get; set; } = [];

    /// <summary>Why counted figures were changed.</summary>
    [FormField("增减的理由", MaxLength = 500)]
    public string? TypedNote { get; set; }

    /// <summary>The text generated from the figures. Nobody edits it, so it cannot contradict them.</summary>
    public string Drafted { get; set; } = "";

    [FormField("补充的文字", MaxLength = FormFieldAttribute.Paragraphs)]
    public string Words { get; set; } = "";

    /// <summary>The day in its year from which the installation has run; null where it ran all year.</summary>
    public DateOnly? KnownFrom { get; set; }
    public DateTimeOffset CountedAt { get; set; }
    public string? SubmittedBy { get; set; }
    public DateOnly? PublishedOn { get; set; }

    /// <summary>For a report that was taken down for correction, the day on which it was first published.</summary>
    public DateOnly? FirstPublishedOn { get; set; }

    /// <summary>To whom it was reported, and when.</summary>
    [FormField("报送给", MaxLength = 200)]
    public string? SentTo { get; set; }
    public DateOnly? SentOn { get; set; }
    public YearlyState State { get; set; }
    public long Version { get; set; }

    public string Title() => $"{Agency}{Year}年度行政执法统计年报";

    public string GetFullText() => $"{Drafted}\n{Words}".Trim();

    public IEnumerable<YearFigure> AllFigures() => Tables.SelectMany(table => table.Figures);

    public decimal? ValueOf(string key) => Tables.SelectMany(table => table.Figures.Where(each => each.Key == key).Select(table.ValueOf)).FirstOrDefault();

    /// <summary>A figure as the tables print it; null while it is not known.</summary>
    public string? FormatFigure(YearFigure figure) =>
        (figure.Money && !InYuan ? ValueOf(figure.Key) / 10_000 : ValueOf(figure.Key))?.ToString("0.######", CultureInfo.InvariantCulture);

    public string FormatHeading(YearFigure figure) => figure.Money ? $"{figure.Title}（{(InYuan ? "元" : "万元")}）" : figure.Title;

    public InboxSummary DescribeForInbox() =>
        new(Type, KindName, $"{Year}年度行政执法统计年报", Agency, State.InChinese(), $"/yearly-reports/{Id}", [.. InboxEntries()]);

    // The report is in the inbox from the end of its year until the next report is due.
    private IEnumerable<InboxEntry> InboxEntries()
    {
        var from = BeijingTime.StartOf(new DateOnly(DueOn.Year, 1, 1));
        var entry = new InboxEntry("核对并提交", from)
        {
            Permission = Permission.Publish,
            Due = BeijingTime.EndOf(DueOn),
            EscalatesWhenDue = true,
            ShowsFrom = from,
            ShowsUntil = from.AddYears(1),
        };
        if (State == YearlyState.Draft)
            yield return entry;
        else if (State == YearlyState.Submitted)
            yield return entry with
            {
                Step = "批准并公开",
                Permission = Permission.ApproveReports,
                Except = [SubmittedBy!],
                ShowsUntil = null,
            };
        else if (SentOn is null)
            yield return entry with
            {
                Step = "登记报送",
            };
    }
}
