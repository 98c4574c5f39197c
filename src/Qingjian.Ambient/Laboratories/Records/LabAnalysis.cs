namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>The analysis of one item of a sample, with a snapshot of the facts on the day of the analysis.</summary>
/// <param name="Value">The reading as entered.</param>
/// <param name="Result">The value, or its mean with the duplicate.</param>
/// <param name="Analyst">With the time of the analysis.</param>
/// <param name="HoldingHours">Null where neither the accredited item nor the law gives any.</param>
/// <param name="Overheld">Whether the analysis took place after the holding time had passed.</param>
/// <param name="FileIds">The raw record.</param>
internal sealed record LabAnalysis(
    string Item,
    string Method,
    DateOnly AccreditedUntil,
    string Unit,
    decimal? DetectionLimit,
    decimal Value,
    decimal Result,
    LabInstrument Instrument,
    LabSignoff Analyst,
    int? HoldingHours,
    bool Overheld,
    IReadOnlyList<LabControl> Controls,
    IReadOnlyList<string> FileIds,
    LabStrike? Struck = null
)
{
    /// <summary>What is below the detection limit is written as that limit with an L.</summary>
    public string FormatResult() => Result < DetectionLimit ? $"{DetectionLimit}L" : $"{Result}";
}

/// <param name="Certificate">The certificate of the calibration valid at the time; null for an instrument that needs none.</param>
internal sealed record LabInstrument(string Id, string Number, string Name, string? Certificate, DateOnly? CalibratedUntil);

/// <summary>A blank, duplicate or spike.</summary>
/// <param name="Working">What was found, and the limit.</param>
/// <param name="Passed">Null where there is no limit.</param>
internal sealed record LabControl(string Name, string Working, bool? Passed);

/// <summary>Records who struck out an analysis, when and why. A struck analysis no longer counts.</summary>
internal sealed record LabStrike(string By, DateTimeOffset At, string Reason);
