using Qingjian.Judgement.Measurements;

namespace Qingjian.Matters.Samples;

/// <summary>Takes over the present verdicts of a sample's measurements. A result that has changed since the party was told has to be told again.</summary>
internal sealed class JudgeSample(MattersDb db, FollowResults follow) : EntityAction<FieldSample, IReadOnlyList<RecordedMeasurement>>
{
    public override async Task<Refusal?> Execute(FieldSample entity, IReadOnlyList<RecordedMeasurement> request, UnitOfWork work)
    {
        var previous = entity.Verdict;
        entity.Verdict = SampleVerdict.Summarise(request);
        await (await SampleGroup.Load(db, entity, work.Cancellation)).CancelUnservedNotices(db, "监测结果或限值已经改变", work.Cancellation);
        if (previous is not null)
            entity.State = entity is { Verdict: null, InspectionId: "" } ? FieldSampleState.Void : FieldSampleState.Reported;
        work.AddHistory($"{(previous is null ? "判定" : "重新判定")}：{entity.Verdict?.Outcome.InChinese() ?? "结果已撤回"}")
            .WithReason(string.Join('；', entity.Verdict?.Results ?? []));
        return await follow.UpdateFinding(entity, previous?.Found is not null, FindWorst(request), work);
    }

    public static RecordedMeasurement? FindWorst(IEnumerable<RecordedMeasurement> measurements) =>
        measurements.Where(SampleVerdict.ProvesExceedance).MaxBy(each => each.Verdict.Multiple ?? 0);
}

/// <summary>Judges a sample whenever its measurements change. An imported result of the bureau's own monitoring becomes a sample once it exceeds its limit, so
/// that it is told and filed like any other.</summary>
[StoredName("Qingjian.Matters.Samples.FollowMeasurements", Title = "按监测结果更新样品")]
internal sealed class FollowMeasurements(MattersDb db, IMeasurements measurements, FollowResults follow, Workflow<FieldSample> workflow)
    : IHandle<MeasurementsChanged>
{
    /// <summary>An older result is history: a bureau that imports its past must not get work from it.</summary>
    private const int MaxImportedAgeDays = 90;

    public async Task HandleEvent(MeasurementsChanged message, CancellationToken ct)
    {
        var id = message.Origin.Id;
        if (message.Origin.Kind == MeasurementOriginKind.Import)
            await FollowImported(id, message.EnterpriseId, ct);
        else if (message.Origin.Kind == MeasurementOriginKind.FieldSample && await db.Set<FieldSample>().FindAsync([id], ct) is { } sample)
            await Judge(sample, await measurements.ListByOrigin(MeasurementOriginKind.FieldSample, [id], ct), ct);
    }

    private async Task FollowImported(string id, string? enterpriseId, CancellationToken ct)
    {
        if (enterpriseId is null)
            return;
        var result = (await measurements.ListByIds([id], ct)).SingleOrDefault();
        var imported = db.Set<FieldSample>().Where(each => each.InspectionId == "" && each.EnterpriseId == enterpriseId && each.State != FieldSampleState.Void);
        var sample = (await imported.ToListAsync(ct)).Find(each =>
            each.Verdict?.MeasurementIds.Contains(id) == true || (each.TakenAt, each.Point) == (result?.SampledAt, result?.Point)
        );
        if (sample is not null)
            await Judge(sample, await ListImported(enterpriseId, sample.TakenAt, sample.Point, sample.Verdict?.MeasurementIds ?? [], ct), ct);
        else if (
            result is { Purpose: not ManualPurpose.Own, Verdict.Outcome: MeasurementOutcome.Exceeded }
            && result.SampledAt >= db.Now.AddDays(-MaxImportedAgeDays)
        )
            await CreateSample(result, await ListImported(enterpriseId, result.SampledAt, result.Point, [], ct), ct);
    }

    // A result that the sample already has stays with it when its outlet is renamed.
    private async Task<IReadOnlyList<RecordedMeasurement>> ListImported(
        string enterpriseId,
        DateTimeOffset takenAt,
        string point,
        IReadOnlyList<string> knownIds,
        CancellationToken ct
    ) =>
        [
            .. from each in await measurements.ListByEnterprise(enterpriseId, BeijingTime.DayOf(takenAt), BeijingTime.DayOf(takenAt), ct)
            where each is { Origin.Kind: MeasurementOriginKind.Import, Purpose: not ManualPurpose.Own }
            where knownIds.Contains(each.Id) || (each.SampledAt, each.Point) == (takenAt, point)
            select each,
        ];

    private async Task Judge(FieldSample sample, IReadOnlyList<RecordedMeasurement> results, CancellationToken ct)
    {
        if (SampleVerdict.Summarise(results)?.SaysSameAs(sample.Verdict) ?? sample.Verdict is null)
            return;
        ThrowIfRefused(await workflow.Run<JudgeSample, IReadOnlyList<RecordedMeasurement>>(sample, results, ct));
    }

    private async Task CreateSample(RecordedMeasurement first, IReadOnlyList<RecordedMeasurement> results, CancellationToken ct)
    {
        var sample = new FieldSample
        {
            Id = NewId.Make(),
            Division = first.Division,
            InspectionId = "",
            InspectionNumber = "",
            EnterpriseId = first.EnterpriseId,
            Target = first.EnterpriseName,
            Bottle = UserInput.Optional(first.Sample) ?? UserInput.Optional(first.ReportNo) ?? "未编号",
            Seal = "",
            Point = first.Point,
            Factors = string.Join('、', results.Select(each => each.FactorName)),
            TakenAt = first.SampledAt,
            TakenBy = first.Laboratory,
            OfficerIds = [],
            Holder = first.Laboratory,
            Reports = [new(first.ReportNo, db.Today, SampleReport.DescribeValues(results), [], db.Now) { Laboratory = first.Laboratory }],
            Verdict = SampleVerdict.Summarise(results),
            State = FieldSampleState.Reported,
        };
        var work = workflow.BeginCreate(sample, "import", $"导入的{first.Purpose.InChinese()}结果超标", ct);
        ThrowIfRefused(await follow.UpdateFinding(sample, wasDecided: false, JudgeSample.FindWorst(results), work));
        await workflow.Commit(sample, work);
    }

    // A result must not be lost silently: the event is delivered again, and the administrator sees it meanwhile.
    private static void ThrowIfRefused(Refusal? refusal)
    {
        if (refusal is not null)
            throw new InvalidOperationException(refusal.Message);
    }
}
