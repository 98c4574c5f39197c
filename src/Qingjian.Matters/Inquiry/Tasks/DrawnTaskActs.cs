namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>撤销 of a drawn task before anybody went: its draw is void, or another object was drawn in its place.</summary>
internal sealed class CallOffDrawnTask(DismissTask dismiss) : EntityAction<FieldTask, ReasonRequest>
{
    /// <summary>States in which a visit is still to come.</summary>
    public static readonly TaskState[] BeforeVisitStates = [TaskState.Triaged, TaskState.Returned, TaskState.Dispatched, TaskState.Accepted];

    public override async Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, UnitOfWork work)
    {
        if (await dismiss.Execute(entity, request, work) is { } why)
            return why;
        work.AddHistory("撤销任务");
        return null;
    }
}

/// <summary>收回重排: a drawn task gets a substitute for an inspector, or needs another day. It waits to be sent out again, with a new approval.</summary>
internal sealed class RecallDrawnTask : EntityAction<FieldTask, RecallDrawnTask.Request>
{
    /// <param name="Crew">Ids of the inspectors who are drawn for it from now on.</param>
    /// <param name="Line">Text of the history entry.</param>
    internal sealed record Request(IReadOnlyList<string> Crew, string Line);

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        entity.DrawnCrew = request.Crew;
        (entity.Crew, entity.LeadPersonId, entity.SecondPersonId, entity.VisitOn) = ([], null, null, null);
        work.AddHistory(request.Line);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>上门无人: the officers of a drawn task came and met nobody. It counts as no visit, and waits for another day.</summary>
internal sealed class FindNobodyIn : EntityAction<FieldTask, ReasonRequest>
{
    public override Task<bool> IsOffered(FieldTask entity, UnitOfWork work) => Task.FromResult(entity.DrawId is not null && entity.VisitOn <= work.Today);

    private static readonly Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =
    [
        TaskRules.OfCrew,
        new("visit-to-come", "已经到批准的检查日期", "", it => it.Task.VisitOn > it.Work.Today, "尚未到批准的检查日期；如无法前往，请退回任务。"),
    ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, UnitOfWork work)
    {
        entity.NobodyInOn = [.. entity.NobodyInOn, work.Today];
        entity.ReturnReason = $"上门无人：{work.Audit.Reason}";
        work.AddHistory($"第{entity.NobodyInOn.Count}次上门无人");
        return Task.FromResult<Refusal?>(null);
    }
}
