using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Permits;

/// <summary>Shows the checklist of a permit, and adds it to a planned visit or takes it off.</summary>
internal static class PermitVisits
{
    private static readonly TaskState[] PlannedStates = [TaskState.Initiated, TaskState.Triaged, TaskState.Returned, TaskState.Dispatched, TaskState.Accepted];

    internal sealed record Question(string Id, string Group, string Text, string How, string? Article, bool First);

    /// <param name="Drawn">Its matters were fixed by a draw.</param>
    internal sealed record PlannedVisit(string Id, string Number, DateOnly? VisitOn, bool Included, bool Drawn, long Version);

    internal sealed record Checklist(IReadOnlyList<Question> Questions, IReadOnlyList<PlannedVisit> Visits);

    internal sealed record Request(string TaskId, long Version, bool Included);

    public static async Task<Outcome<Checklist>> Show(string id, MattersDb db, ISources sources, IPermitChecklist checklist, CancellationToken ct)
    {
        if (await sources.FindEnterprise(id, ct) is not { } firm)
            return Refusal.NotFound;
        var items = (await checklist.Extend(industry: null, firm.Id, ct))?.Items ?? [];
        var tasks = await db
            .Tasks.AsNoTracking()
            .Where(task => task.EnterpriseId == firm.Id && PlannedStates.Contains(task.State))
            .OrderBy(task => task.InitiatedAt)
            .ToListAsync(ct);
        return new Checklist(
            [
                .. items.Select(item => new Question(
                    item.Id,
                    item.Group[PermitChecklist.GroupPrefix.Length..],
                    item.Question,
                    item.How,
                    item.Article,
                    item.Group == PermitChecklist.FirstGroup
                )),
            ],
            tasks.ConvertAll(task => new PlannedVisit(
                task.Id,
                task.Number,
                task.VisitOn,
                task.Matters.Contains(IPermitChecklist.Matter),
                task.DrawId is not null,
                task.Version
            ))
        );
    }

    public static async Task<Refusal?> SetIncluded(
        string id,
        Request request,
        MattersDb db,
        ISources sources,
        Workflow<FieldTask> workflow,
        CancellationToken ct
    )
    {
        if (
            await sources.FindEnterprise(id, ct) is not { } firm
            || await db.Tasks.FirstOrDefaultAsync(each => each.Id == request.TaskId && each.EnterpriseId == firm.Id, ct) is not { } task
            || !task.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal)
        )
            return Refusal.NotFound;
        if (!PlannedStates.Contains(task.State))
            return Refusal.Of("permit-visit-begun", "本次检查已经开始或结束，清单不再改变；请另行派发检查。");
        if (task.DrawId is not null)
            return Refusal.Of("permit-visit-drawn", "双随机抽查的事项在抽取时已经确定；请另行发起任务。");
        db.ExpectVersion(task, request.Version);
        task.Matters = [.. request.Included ? task.Matters.Union([IPermitChecklist.Matter]) : task.Matters.Except([IPermitChecklist.Matter])];
        await workflow.Commit(task, workflow.BeginChange(task, "permit-checklist", request.Included ? "并入按证检查清单" : "取消按证检查清单", ct));
        return null;
    }
}
