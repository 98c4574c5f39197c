using Qingjian.Judgement.Measurements;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Samples;

/// <summary>Samples as a list, by the code on a bottle, and their files.</summary>
internal static class ListSamples
{
    /// <summary>With more samples than this under one code, the code no longer identifies anything, and the latest are enough.</summary>
    private const int MaxOfOneBottle = 20;

    internal sealed record Row(
        string Id,
        string Division,
        string InspectionId,
        string InspectionNumber,
        string Target,
        string Bottle,
        bool Reused,
        string Seal,
        string Point,
        string Factors,
        DateTimeOffset TakenAt,
        string TakenBy,
        string Holder,
        IReadOnlyList<SampleHandover> Handovers,
        LaboratoryReceipt? Receipt,
        IReadOnlyList<SampleReport> Reports,
        IReadOnlyList<ResultTold> Notices,
        FieldSampleState State,
        string? EnterpriseId,
        SamplingDetails? Details,
        SampleVerdict? Verdict
    );

    public static readonly ListDefinition<FieldSample, Row> Definition = new("样品", Permission.ReadClues, s => s.TakenAt)
    {
        SearchNumbers = [each => each.InspectionNumber],
        ["bottle"] = new("瓶号", 20),
        ["target"] = new("被检查人", 31),
        ["state"] = new("状态"),
        ["outcome"] = new("结果", DescribeOutcome, 12) { FormatAs = CellKind.State },
        ["doubts"] = new("疑点", DescribeDoubts, 17),
        ["point"] = new("采样点位", 17),
        ["factors"] = new("监测项目", 21),
        ["takenAt"] = new("采样时间"),
        ["holder"] = new("现在何处", 20),
        ["seal"] = new("封条号", 16),
        ["inspectionNumber"] = new("笔录编号", 27),
    };

    public static void Map(RouteGroupBuilder samples)
    {
        samples.MapGet("/of-bottle", ListByBottle).Requires(Permission.ReadClues).WithSummary("按瓶签查找样品");
        samples.MapGet("/{id}/files/{file}", ShowFile).Requires(Permission.ReadClues).WithSummary("下载样品的附件");
    }

    private static ColouredLabel DescribeOutcome(Row row) =>
        new(
            row.Verdict?.Outcome.InChinese()
                ?? (
                    row.Reports.Count > 0 ? "见报告"
                    : row.State == FieldSampleState.Void ? "无结果"
                    : "待出结果"
                ),
            row.Verdict?.Outcome == MeasurementOutcome.Exceeded ? Tone.Bad : Tone.Plain
        );

    private static string DescribeDoubts(Row row) =>
        string.Join("、", new[] { row.Reused ? "瓶号重复" : null, row.Receipt?.Seal == SealFound.Broken ? "封条破损或不符" : null }.OfType<string>());

    /// <summary>Lists the samples that have a code, the latest first.</summary>
    private static async Task<Ok<List<Row>>> ListByBottle(string? code, MattersDb db, CancellationToken ct)
    {
        var bottle = BottleCode.Normalise(code);
        var samplesWithCode = db.Set<FieldSample>()
            .AsNoTracking()
            .Where(sample => sample.Bottle.Replace("-", "") == bottle)
            .OrderByDescending(sample => sample.TakenAt);
        return TypedResults.Ok(await samplesWithCode.Take(MaxOfOneBottle).Select(Definition.View).ToListAsync(ct));
    }

    private static async Task<Outcome<FileStreamHttpResult>> ShowFile(
        string id,
        string file,
        MattersDb db,
        FileStore files,
        HttpContext http,
        CancellationToken ct
    ) =>
        await db.Set<FieldSample>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } sample && sample.Files().Any(each => each.Id == file)
            ? await files.ShowNamed(file, http, ct)
            : Refusal.NotFound;
}
