namespace Qingjian.Insight.Evaluation.Improving;

internal sealed class ReportImprovement : EntityAction<Improvement, ReportImprovement.Request>
{
    internal sealed record Request(long Version, [FormField("采取的措施和效果", MaxLength = 2000)] string Report) : IRequest;

    public override Task<Refusal?> Guard(Improvement entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.OwnerId) ? null : Refusal.OfCaller("improvement-not-owner", $"改进情况由责任人{entity.OwnerName}报告。"));

    public override Task<Refusal?> Execute(Improvement entity, Request request, UnitOfWork work)
    {
        (entity.Report, entity.ReportedAt) = (UserInput.Text(request.Report), work.Now);
        work.AddHistory(work.Now > entity.DueAt ? "逾期报告改进情况" : "报告改进情况").WithReason(entity.Report);
        return Task.FromResult<Refusal?>(null);
    }
}
