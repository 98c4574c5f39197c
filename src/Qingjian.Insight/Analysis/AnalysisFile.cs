namespace Qingjian.Insight.Analysis;

/// <summary>The file formats in which answers are exported.</summary>
internal enum AnalysisFormat
{
    Docx,
    Xlsx,
}

/// <summary>One answer of a file under its heading, or why there is none.</summary>
internal sealed record AnalysisSection(string Heading, Outcome<AnalysisAnswer> Answer);

/// <summary>Answers that are exported together.</summary>
/// <param name="Name">Area and subject.</param>
/// <param name="Days">The period in words; null if only the sections state their periods.</param>
internal sealed record AnalysisFile(string Agency, string Name, string? Days, IReadOnlyList<AnalysisSection> Sections, DateTimeOffset At)
{
    public string Title => Days is null ? Name : $"{Name}（{Days}）";

    public static async Task<string> FindAgencyName(Caller caller, IOfficers officers, CancellationToken ct) =>
        (await officers.FindOrganisation(caller.OrganisationId ?? "", ct))?.Name ?? caller.PostTitle;

    public static FileContentHttpResult Download(byte[] content, string title, AnalysisFormat format) =>
        format is AnalysisFormat.Xlsx
            ? TypedResults.File(content, XlsxBook.MediaType, $"{title}.xlsx")
            : TypedResults.File(content, "application/vnd.openxmlformats-officedocument.wordprocessingml.document", $"{title}.docx");

    public FileContentHttpResult Download(AnalysisFormat format) =>
        Download(format is AnalysisFormat.Xlsx ? AnalysisBook.Write(this) : AnalysisPaper.Write(this), Title, format);
}
