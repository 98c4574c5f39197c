namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>The score sheet of a year, with all the data on which it is based.</summary>
/// <param name="At">When the sheet was calculated.</param>
/// <param name="Source">Title of the law file.</param>
/// <param name="Method">How figures become points and ranks, in Chinese.</param>
/// <param name="Counties">Ordered by rank, with unranked counties last.</param>
internal sealed record CountyScores(
    int Year,
    DateTimeOffset At,
    string Source,
    string Digest,
    bool ExampleOnly,
    string Method,
    IReadOnlyList<CountyScores.Indicator> Indicators,
    IReadOnlyList<CountyScores.County> Counties
)
{
    internal sealed record Indicator(AppraisalMeasure Measure, decimal Weight, decimal Full, string Definition);

    /// <param name="Points">The score out of 100, or null if there is too little data.</param>
    /// <param name="Weight">The total weight of the indicators that have data.</param>
    /// <param name="Figures">In the order of the indicators.</param>
    internal sealed record County(string Division, string Name, int? Rank, decimal? Points, decimal Weight, IReadOnlyList<Figure> Figures);

    /// <param name="Percent">The sum of the rows' Part as a percentage of the sum of their Whole, or null without rows.</param>
    /// <param name="Points">The points that this figure adds to the county's score.</param>
    internal sealed record Figure(AppraisalMeasure Measure, decimal? Percent, decimal? Points, IReadOnlyList<Row> Rows);

    /// <param name="Path">The page of the record that was counted.</param>
    internal sealed record Row(string Title, string Path, decimal Part, decimal Whole, string Note);
}
