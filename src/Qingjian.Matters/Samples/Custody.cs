namespace Qingjian.Matters.Samples;

/// <summary>The bottle changed hands.</summary>
/// <param name="Key">Made by the phone that sent it, so that it counts once; null from the office.</param>
/// <param name="At">When it happened, as whoever entered it says.</param>
/// <param name="EnteredAt">When the handover was entered in the program.</param>
internal sealed record SampleHandover(string? Key, string To, DateTimeOffset At, string Note, string EnteredBy, DateTimeOffset EnteredAt);

internal enum SealFound
{
    [Label("完好", Tone.Good)]
    Whole,

    [Label("破损或不符", Tone.Bad)]
    Broken,

    /// <summary>The note says in words how bottle and seal were found.</summary>
    [Label("见说明")]
    Described,
}

/// <param name="By">The person who received the sample at the laboratory.</param>
internal sealed record LaboratoryReceipt(string Laboratory, string By, DateTimeOffset At, SealFound Seal, string Note);

/// <summary>A laboratory's report on a bottle. One that was entered as free text has only the five parameters.</summary>
/// <param name="Result">The values in words.</param>
internal sealed record SampleReport(string Number, DateOnly Day, string Result, IReadOnlyList<SampleFile> Files, DateTimeOffset EnteredAt)
{
    public string? Laboratory { get; init; }

    /// <summary>Number of the laboratory's certificate (CMA).</summary>
    public string? Accreditation { get; init; }
    public DateOnly? AccreditedUntil { get; init; }

    /// <summary>The results as they were entered, from which a correction begins.</summary>
    public IReadOnlyList<ResultRow>? Rows { get; init; }

    /// <summary>The signed report of the bureau's own laboratory, which takes the place of an uploaded file.</summary>
    public string? PaperId { get; init; }

    /// <summary>Why it takes the place of the report before it; null for a first report, and for one of the bureau's own laboratory.</summary>
    public string? CorrectedFor { get; init; }

    public static string DescribeValues(IEnumerable<RecordedMeasurement> measurements) =>
        string.Join('；', measurements.Select(each => $"{each.FactorName} {each.ValueText} {each.Unit}".Trim()));
}

/// <param name="ReportNumber">The report whose result was notified.</param>
internal sealed record ResultTold(string ReportNumber, string To, DateOnly Day, string How, IReadOnlyList<SampleFile> Files)
{
    /// <summary>The 监测结果告知书 that was served; null if the party was told without one.</summary>
    public string? PaperId { get; init; }
    public string? PaperNumber { get; init; }
}

internal sealed record SampleFile(string Id, string Name, string Sha256)
{
    /// <summary>The uploaded files of these ids; refused when the caller cannot see one of them.</summary>
    public static async Task<Outcome<SampleFile[]>> FindByIds(IReadOnlyList<string> ids, FileStore files, CancellationToken ct)
    {
        var found = await files.Find([.. ids], ct);
        if (found.Count < ids.Distinct().Count())
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未找到，请重新上传。");
        return found.Select(file => new SampleFile(file.Id, file.Name, file.Sha256)).ToArray();
    }
}

internal static class CustodyTime
{
    // Forms ask for whole minutes, and a phone's clock is not the server's.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(2);

    /// <summary>Whether one instant lies before another by more than clocks and forms explain.</summary>
    public static bool Precedes(this DateTimeOffset one, DateTimeOffset other) => one + ClockTolerance < other;

    public static string FormatTime(this DateTimeOffset at) => FormattableString.Invariant($"{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm}");
}
