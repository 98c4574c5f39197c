using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Samples;

/// <summary>Brings the record, the task, the clue and the inbox in line with the samples and readings of a visit. An action calls it after it has set the
/// sample's new state.</summary>
internal sealed class FollowResults(MattersDb db, EnterClue entry, ISources sources, IMeasurements measurements)
{
    private static readonly ClueState[] FilableStates = [ClueState.Inspecting, ClueState.Confirmed, ClueState.Filed];

    /// <summary>Leaves the officers one inbox entry: on a sample while one has a next step, and afterwards on the clue or the task.</summary>
    public async Task UpdateInbox(FieldSample sample, UnitOfWork work) =>
        await UpdateInbox(
            await SampleGroup.Load(db, sample, work.Cancellation),
            await FindTask(await FindRecord(sample, work.Cancellation), work.Cancellation),
            work
        );

    /// <summary>Carries the finding of the sample's group to the visit and its clue, and then updates the inbox.</summary>
    /// <param name="wasDecided">Whether the sample proved or excluded an exceedance before this change.</param>
    /// <param name="worst">The sample's measurement that is farthest above its limit; null if none proves an exceedance.</param>
    public async Task<Refusal?> UpdateFinding(FieldSample sample, bool wasDecided, RecordedMeasurement? worst, UnitOfWork work)
    {
        var record = await FindRecord(sample, work.Cancellation);
        var task = await FindTask(record, work.Cancellation);
        var results = await LoadResults(await SampleGroup.Load(db, sample, work.Cancellation), record, work);
        if ((record is null ? await UpdateOwnClue(results, work) : await UpdateVisit(record, task, results, wasDecided, work)) is { } why)
            return why;
        if (worst is not null)
            sample.ClueId = await LinkClue(new(sample.Target, sample.OfficerIds, sample.TakenAt, $"样品 {sample.Bottle}"), results, task, worst, work);
        await UpdateInbox(results.Group, task, work);
        return null;
    }

    /// <summary>Carries the verdicts on a record's readings to the visit and its clue, and then updates the inbox.</summary>
    /// <param name="wasDecided">Whether a reading proved or excluded an exceedance before this change.</param>
    public async Task<Refusal?> UpdateFinding(Inspection record, bool wasDecided, UnitOfWork work)
    {
        var task = await FindTask(record, work.Cancellation);
        var results = await LoadResults(await SampleGroup.LoadForRecord(db, record.Id, work.Cancellation), record, work);
        if (await UpdateVisit(record, task, results, wasDecided, work) is { } why)
            return why;
        if (JudgeSample.FindWorst(results.Readings) is { } worst)
        {
            var exceedance = new Exceedance(record.Target, record.Crew.ConvertAll(each => each.PersonId), worst.SampledAt, $"笔录 {record.Number}");
            await LinkClue(exceedance, results, task, worst, work);
        }
        await UpdateInbox(results.Group, task, work);
        return null;
    }

    /// <summary>The clue that an exceedance of this sample would be filed from; null if a new one would be made.</summary>
    public async Task<Clue?> FindClue(FieldSample sample, CancellationToken ct) =>
        await FindClue(await SampleGroup.Load(db, sample, ct), await FindTask(await FindRecord(sample, ct), ct), ct);

    private async Task<Clue?> FindClue(SampleGroup group, FieldTask? task, CancellationToken ct)
    {
        var clues = await LoadClues(group, task, ct);
        return clues.Find(each => group.Samples.Any(other => other.ClueId == each.Id))
            ?? clues.Where(each => FilableStates.Contains(each.State)).MaxBy(each => each.Id == task?.ClueId);
    }

    // Who found an exceedance, when, and in which sample or record.
    private sealed record Exceedance(string Target, IReadOnlyList<string> OfficerIds, DateTimeOffset At, string Source);

    private async Task<VisitResults> LoadResults(SampleGroup group, Inspection? record, UnitOfWork work) =>
        new(
            group,
            record is { Content.Measurements: [_, ..] } ? await measurements.ListByOrigin(MeasurementOriginKind.Inspection, [record.Id], work.Cancellation) : []
        )
        {
            HadSamples = record?.Content.Samples is [_, ..],
        };

    private async Task UpdateInbox(SampleGroup group, FieldTask? task, UnitOfWork work)
    {
        var isDone = group.AssignInboxEntry() is null;
        task?.NeedsConclusion = isDone && task.State == TaskState.AwaitingResults ? true : null;
        var waitsForNotice = group.Samples.Any(each => each is { State: FieldSampleState.Reported, Verdict.Found: true });
        foreach (var clue in await LoadClues(group, task, work.Cancellation))
            clue.WaitsForNotice = waitsForNotice ? true : null;
    }

    private static async Task<Refusal?> UpdateVisit(Inspection record, FieldTask? task, VisitResults results, bool wasDecided, UnitOfWork work)
    {
        var finding = results.GetFinding();
        // A violation that was found on site stands whatever the results say, and so does the officers' own conclusion while the results say nothing.
        if (record.Content.Found == true || (finding is null && !wasDecided))
            return null;
        record.LaterFinding = finding == record.Content.Found ? null : finding;
        var visit = new Visit(record.GetFinding(), record.LaterFinding is null ? record.Content.Violation : results.DescribeFinding(), task?.Measures ?? "");
        if (task?.InspectionId != record.Id || !TakeResults.PossibleStates.Contains(task.State) || (visit.Found, visit.Findings) == (task.Found, task.Findings))
            return null;
        return await work.RunAction<FieldTask, TakeResults, Visit>(task, visit);
    }

    // The clue of an imported result has no task that would carry the finding to it, or end it.
    private async Task<Refusal?> UpdateOwnClue(VisitResults results, UnitOfWork work)
    {
        if (await LoadClues(results.Group, task: null, work.Cancellation) is not [{ CaseId: null } clue])
            return null;
        var isFound = results.GetFinding() == true;
        var findings = new Findings(isFound ? results.DescribeFinding() : "监测结果已经更正或撤回，不再认定超标。", []);
        if (isFound && clue.State == ClueState.Confirmed)
            (clue.Content, clue.Findings) = (findings.Text, findings.Text);
        if (isFound && clue.State == ClueState.Unfounded)
            return await work.RunAction<Clue, ConfirmClue, Findings>(clue, findings);
        if (isFound || clue.State != ClueState.Confirmed)
            return null;
        clue.FilingDone = work.Today;
        return await work.RunAction<Clue, ClearClue, Findings>(clue, findings);
    }

    // Returns the id of the clue from which the exceedance is filed.
    private async Task<string> LinkClue(Exceedance exceedance, VisitResults results, FieldTask? task, RecordedMeasurement worst, UnitOfWork work)
    {
        var (samples, element) = (results.Group.Samples, worst.Medium.ToElement());
        var clue = await FindClue(results.Group, task, work.Cancellation) ?? await RaiseClue(exceedance, results, task, worst, work);
        // A clue that came with a period of its own, such as one from automatic data, keeps it.
        var times = samples.Select(each => each.TakenAt).Concat(results.Readings.Select(each => each.SampledAt));
        if (clue.CaseId is not null || (clue.FactFrom is { } from && !times.Contains(from)))
            return clue.Id;
        (clue.FactFrom, clue.FactTo) = (exceedance.At, exceedance.At.AddSeconds(1));
        if (clue.Element == "other")
            clue.Element = element;
        // A noise level has no multiple, which the figures of a clue would give it.
        if (clue.Element == element && worst.Medium != MeasuredMedium.Noise)
            (clue.FactorCode, clue.FactValue, clue.FactLimit) = (worst.Factor, worst.Verdict.Compared, worst.Verdict.Limit?.Upper);
        return clue.Id;
    }

    private async Task<Clue> RaiseClue(Exceedance exceedance, VisitResults results, FieldTask? task, RecordedMeasurement worst, UnitOfWork work)
    {
        var enterprise = worst.EnterpriseId is { } id ? await sources.FindEnterprise(id, work.Cancellation) : null;
        var clue = await entry.Make(
            new()
            {
                SourceCode = "routine_inspection",
                FoundAt = work.Now,
                EnterpriseId = worst.EnterpriseId,
                Target = exceedance.Target,
                Division = worst.Division,
                Place = task?.Place ?? RaisedClues.DescribePlace(enterprise, outlet: null),
                Element = worst.Medium.ToElement(),
                Content = results.DescribeFinding(),
            },
            work.Cancellation
        );
        (clue.State, clue.TaskId) = (ClueState.Confirmed, task?.Id);
        new Findings(clue.Content, exceedance.OfficerIds).ApplyTo(clue, found: true, work);
        work.Create(clue, "register", $"监测结果超标，登记线索，来自{exceedance.Source}");
        return clue;
    }

    // The clues of the task and those of the samples, including one that this commit creates.
    private async Task<List<Clue>> LoadClues(SampleGroup group, FieldTask? task, CancellationToken ct)
    {
        var (taskId, ids) = (task?.Id ?? "", group.Samples.Select(each => each.ClueId).OfType<string>().ToList());
        await db.Clues.Where(clue => clue.TaskId == taskId || ids.Contains(clue.Id)).LoadAsync(ct);
        return [.. db.Clues.Local.Where(clue => clue.TaskId == taskId || ids.Contains(clue.Id))];
    }

    private Task<Inspection?> FindRecord(FieldSample sample, CancellationToken ct) =>
        db.Inspections.FirstOrDefaultAsync(record => record.Id == sample.InspectionId, ct);

    private async Task<FieldTask?> FindTask(Inspection? record, CancellationToken ct) =>
        record is null ? null : await db.Tasks.FirstOrDefaultAsync(task => task.Id == record.TaskId, ct);
}
