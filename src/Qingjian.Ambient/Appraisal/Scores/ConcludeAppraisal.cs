namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>审定: approves the appraisal, after which the counties can read it too.</summary>
internal sealed class ConcludeAppraisal : EntityAction<YearAppraisal, ConcludeAppraisal.Request>
{
    internal sealed record Request(long Version, [FormField("审定意见", MaxLength = 1000, Hint = "审定后各区县均可查看评分表和该条意见。")] string Conclusion)
        : IRequest;

    public override Task<Refusal?> Guard(YearAppraisal entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.SubmitterId) ? Refusal.Of("appraisal-own", "评估是您提交的，请由其他负责人审定。") : null);

    public override Task<Refusal?> Execute(YearAppraisal entity, Request request, UnitOfWork work)
    {
        (entity.Concluder, entity.Conclusion) = (work.Caller.Name, UserInput.Text(request.Conclusion));
        entity.Guests = NameList.Of(entity.Sheet.Counties.Select(county => county.Division));
        work.WithReason(request.Conclusion);
        return Task.FromResult<Refusal?>(null);
    }
}
