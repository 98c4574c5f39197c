using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Takes the steps from a suspicion to a task that waits for its officers, each as the action that a user would take.</summary>
internal sealed class QuickResponse(MattersDb db, ISources sources, EnterClue entry, Workflow<Clue> clues, Workflow<FieldTask> tasks) : IQuickResponse
{
    public async Task<Refusal?> Start(ResponseCall wanted, CancellationToken ct)
    {
        if (await sources.FindEnterprise(wanted.EnterpriseId, ct) is not { } source)
            return Refusal.Of("response-source", "未找到该企业，或不在您的管辖范围内，请报上级发起任务。");
        var clue = await db.Clues.FirstOrDefaultAsync(each => each.Origin == wanted.Origin && each.State != ClueState.Dismissed, ct)
            ?? await entry.Register(
                await RaisedClues.BuildBaseClue(sources, source.Id, wanted.OutletId ?? "", source.Division, ct) with
                {
                    Origin = wanted.Origin,
                    SourceCode = wanted.SourceCode,
                    SourceSubcode = wanted.SourceSubcode,
                    FoundAt = db.Now,
                    OutletId = wanted.OutletId,
                    Element = wanted.Element,
                    Content = wanted.Content,
                    FactFrom = wanted.From,
                    FactTo = wanted.Until,
                    FileIds = wanted.FileIds,
                },
                ct
            );
        if (clue.State is ClueState.Inspecting || clue.FindingsAt is not null)
            return null;
        if (clue.State is not (ClueState.Registered or ClueState.Verified))
            return Refusal.Of("response-ended", $"{clue.Number}现在是“{clue.State.InChinese()}”，不能再发起任务；如有新情况，请另行登记线索。");
        if (await clues.Run<VerifyClue, VerifyClue.Request>(clue, new(clue.Version, "快速响应，派员现场核查。", JoinTaskId: null), ct) is { } why)
            return why;
        var task = await db.Tasks.SingleAsync(each => each.Id == clue.TaskId, ct);
        var priority = wanted.Urgent && task.Priority is TaskPriority.Normal ? TaskPriority.Urgent : task.Priority;
        // If the bureau requires a form or another role at this step, the task waits at this step.
        await tasks.Run<TriageTask, TriageTask.Request>(task, new(task.Version, priority, task.Alert, DueOn: null, Instruction: null), ct);
        return null;
    }

    public async Task<IReadOnlyDictionary<string, ResponseStanding>> FindStandings(IReadOnlyCollection<string> origins, CancellationToken ct)
    {
        var found = await db.Clues.AsNoTracking().Where(clue => clue.Origin != null && origins.Contains(clue.Origin)).ToListAsync(ct);
        found = [.. found.OrderBy(clue => clue.State is ClueState.Dismissed).ThenByDescending(clue => clue.RegisteredAt).DistinctBy(clue => clue.Origin)];
        var ids = found.Select(clue => clue.TaskId).OfType<string>().ToList();
        var tasksById = await db.Tasks.AsNoTracking().Where(task => ids.Contains(task.Id)).ToDictionaryAsync(task => task.Id, ct);
        return found.ToDictionary(clue => clue.Origin!, clue => ToStanding(clue, tasksById.GetValueOrDefault(clue.TaskId ?? "")));
    }

    private static ResponseStanding ToStanding(Clue clue, FieldTask? task)
    {
        var (word, tone) =
            clue.State is ClueState.Inspecting && task is not null ? (task.State.InChinese(), task.State.ToneOf())
            : clue.State is ClueState.Verified ? ("任务已撤销", Tone.Paused)
            : (clue.State.InChinese(), clue.State.ToneOf());
        var calledOff = clue is { State: ClueState.Registered or ClueState.Verified or ClueState.Dismissed, CaseId: null };
        return new(clue.Id, clue.Number, word, tone, task?.Id, task?.Number, clue.Findings) { CalledOff = calledOff };
    }
}
