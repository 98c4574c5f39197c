using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Samples;

/// <summary>What a case needs to know of a sample. What the record of the visit did not ask is null.</summary>
/// <param name="InspectionId">Empty for an imported result.</param>
/// <param name="Bottle">The code as it stands on the label.</param>
/// <param name="Method">Id of a <see cref="SamplingMethod"/>.</param>
/// <param name="Taken">The number of samples behind the result.</param>
/// <param name="Report">The valid report; null while there is none.</param>
/// <param name="ReportNumbers">The numbers of all its reports, oldest first.</param>
/// <param name="Notice">The notice of the valid result; null while the party has not been told of it.</param>
internal sealed record SampleFacts(
    string Id,
    string InspectionId,
    string InspectionNumber,
    string Bottle,
    string Seal,
    string? OutletId,
    string Point,
    DateTimeOffset TakenAt,
    string? Method,
    int? Taken,
    string Samplers,
    Attendance? Attendance,
    string Attended,
    IReadOnlyList<string> Custody,
    SampleReport? Report,
    IReadOnlyList<string> ReportNumbers,
    ResultTold? Notice,
    IReadOnlyList<string> MeasurementIds,
    decimal? DailyTonnes,
    string? Flow
);

/// <summary>Lists the samples that are not void, in the order in which they were taken.</summary>
internal sealed class SampleFactsReader(MattersDb db)
{
    public Task<IReadOnlyList<SampleFacts>> ListForInspection(string inspectionId, CancellationToken ct) =>
        LoadFacts(db.Set<FieldSample>().Where(sample => sample.InspectionId == inspectionId), ct);

    public Task<IReadOnlyList<SampleFacts>> ListByIds(IReadOnlyCollection<string> ids, CancellationToken ct) =>
        LoadFacts(db.Set<FieldSample>().Where(sample => ids.Contains(sample.Id)), ct);

    private static async Task<IReadOnlyList<SampleFacts>> LoadFacts(IQueryable<FieldSample> samples, CancellationToken ct)
    {
        var valid = samples.AsNoTracking().Where(sample => sample.State != FieldSampleState.Void);
        return (await valid.OrderBy(sample => sample.TakenAt).ThenBy(sample => sample.Id).ToListAsync(ct)).ConvertAll(ToFacts);
    }

    private static SampleFacts ToFacts(FieldSample sample) =>
        new(
            sample.Id,
            sample.InspectionId,
            sample.InspectionNumber,
            sample.Bottle,
            sample.Seal,
            sample.Details?.OutletId,
            sample.Point,
            sample.TakenAt,
            UserInput.Optional(sample.Details?.Method),
            sample.Details?.Count,
            sample.TakenBy,
            sample.Details?.Attendance,
            sample.Details?.Attended ?? "",
            sample.DescribeCustody(),
            sample.Reports is [.., var report] ? report with { Laboratory = report.Laboratory ?? sample.Receipt?.Laboratory } : null,
            [.. sample.Reports.Select(each => each.Number)],
            sample is { State: FieldSampleState.Told, Notices: [.., var notice] } ? notice : null,
            sample.Verdict?.MeasurementIds ?? [],
            sample.Details?.DailyTonnes,
            UserInput.Optional(sample.Details?.Flow)
        );
}
