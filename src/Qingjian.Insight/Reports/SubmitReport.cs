namespace Qingjian.Insight.Reports;

/// <summary>提交审批: whoever submits a report answers for it and does not approve it.</summary>
internal sealed class SubmitReport : EntityAction<Report, Opinion>
{
    public override Task<Refusal?> Guard(Report entity, UnitOfWork work) => Task.FromResult(entity.CheckComplete());

    public override Task<Refusal?> Execute(Report entity, Opinion request, UnitOfWork work)
    {
        (entity.SubmittedBy, entity.StandsSince) = (work.Caller.PersonId, work.Now);
        work.WithReason(request.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
