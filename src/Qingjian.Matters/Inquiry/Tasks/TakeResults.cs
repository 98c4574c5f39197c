namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The results of a visit's samples supply its finding, or change it. A finding of null means that they no longer decide.</summary>
internal sealed class TakeResults(CarryFindings findings) : EntityAction<FieldTask, Visit>
{
    public static readonly TaskState[] PossibleStates = [TaskState.AwaitingResults, TaskState.Feedback, TaskState.Verified, TaskState.Closed];

    public override async Task<Refusal?> Execute(FieldTask entity, Visit request, UnitOfWork work)
    {
        work.AddHistory($"按监测结果反馈：{request.Describe()}").WithReason(request.Findings);
        // A changed finding is verified again, unless the task has ended.
        if (entity.State != TaskState.Closed && request.Found != entity.Found)
            entity.State = request.Found is null ? TaskState.AwaitingResults : TaskState.Feedback;
        return await findings.ApplyFinding(entity, request, work);
    }
}

/// <summary>认定检查结果: the officers decide where the results cannot, because there is no limit, there are too few samples, or all are void.</summary>
internal sealed class ConcludeVisit(MattersDb db, CarryFindings findings) : EntityAction<FieldTask, ConcludeVisit.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("检查结果")] TaskResult Result,
        [FormField("认定的理由", MaxLength = 4000, Example = "例如：样品在运输中破损，已另行安排采样")] string Findings
    ) : IRequest;

    public override Task<bool> IsOffered(FieldTask entity, UnitOfWork work) => Task.FromResult(entity.NeedsConclusion == true);

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) =>
        Task.FromResult(
            entity.NotOfCrew(work.Caller)
                ?? (entity.NeedsConclusion == true ? null : Refusal.Of("samples-open", "还有样品未登记结果或未告知当事人，请先在样品页办理。"))
        );

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var visit = new Visit(request.Result == TaskResult.Found, UserInput.Text(request.Findings), entity.Measures ?? "");
        var record = await db.Inspections.SingleAsync(each => each.Id == entity.InspectionId, work.Cancellation);
        (record.LaterFinding, entity.NeedsConclusion) = (visit.Found, null);
        work.AddHistory($"认定检查结果：{visit.Describe()}").WithReason(visit.Findings);
        return await findings.ApplyFinding(entity, visit, work);
    }
}
