using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

/// <summary>派人复查 of an open problem of a campaign. It is a task like any other, and leaves no line on the problem, which the enterprise reads.</summary>
internal static class RecheckProblem
{
    internal sealed record Request([FormField("问题")] string ProblemId);

    /// <param name="Id">Of the task, which waits for its officers.</param>
    internal sealed record Begun(string Id);

    /// <param name="Found">Whether its officers found something wrong; null until they have reported.</param>
    internal sealed record Recheck(string TaskId, TaskState State, IReadOnlyList<string> Crew, DateOnly? VisitOn, bool? Found);

    public static async Task<Outcome<Begun>> Handle(
        string id,
        Request request,
        MattersDb db,
        ISources sources,
        MakeTask maker,
        Workflow<FieldTask> workflow,
        CancellationToken ct
    )
    {
        if (await db.Set<Problem>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.ProblemId && each.CampaignId == id, ct) is not { } problem)
            return Refusal.NotFound;
        if (!problem.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.Of("recheck-foreign", "该问题不在您的辖区，请由当地或上级机关派人复查。");
        if (problem.State is ProblemState.Closed or ProblemState.Withdrawn)
            return Refusal.Of("recheck-ended", "该问题已经销号或撤销，无需复查。");
        if ((await LoadLatest(db, id, ct)).GetValueOrDefault(problem.Id) is { Found: null })
            return Refusal.Of("recheck-open", "已经安排了复查，请刷新后打开复查任务。");
        var purpose = new MakeTask.Purpose("整改复查", $"核实{problem.Number}是否已经改正：{problem.Matter}") { ProblemId = problem.Id, CampaignId = id };
        var task =
            problem.EnterpriseId is { } firm && await sources.FindEnterprise(firm, ct) is { } source
                ? await maker.ForPurpose(source, purpose, ct)
                : await maker.ForPurpose(problem.EnterpriseId, problem.Target, problem.Division, problem.Place, purpose, ct);
        await workflow.Commit(task, workflow.BeginCreate(task, "plan", $"发起复查，来自问题 {problem.Number}", ct));
        return new Begun(task.Id);
    }

    /// <summary>The latest recheck of each problem that the reader may see. A recheck that was merged into another task shows that task's progress.</summary>
    public static async Task<Dictionary<string, Recheck>> LoadLatest(MattersDb db, string campaignId, CancellationToken ct)
    {
        var tasks = await (
            from recheckTask in db.Tasks
            where recheckTask.CampaignId == campaignId && recheckTask.ProblemId != null
            join visit in db.Tasks on recheckTask.MergedInto ?? recheckTask.Id equals visit.Id
            where visit.State != TaskState.Dismissed
            orderby recheckTask.InitiatedAt descending, recheckTask.Number descending
            select new { recheckTask.ProblemId, Visit = visit }
        )
            .AsNoTracking()
            .ToListAsync(ct);
        return tasks.DistinctBy(each => each.ProblemId).ToDictionary(each => each.ProblemId!, each => ToRecheck(each.Visit));
    }

    private static Recheck ToRecheck(FieldTask task) => new(task.Id, task.State, task.Crew.ConvertAll(member => member.Name), task.VisitOn, task.Found);
}
