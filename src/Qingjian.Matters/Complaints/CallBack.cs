namespace Qingjian.Matters.Complaints;

/// <summary>登记回访 of an informant who was not content with the reply.</summary>
internal sealed class CallBack : EntityAction<Complaint, CallBack.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Complaint>(Property = nameof(Complaint.CalledBack), Hint = "不满意的原因，以及解释或补办情况")] string Result
    ) : IRequest;

    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(entity.Satisfaction == Satisfaction.Discontent);

    public override Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        entity.CalledBack = request.Result.Trim();
        work.AddHistory($"回访：{entity.CalledBack}");
        return Task.FromResult<Refusal?>(null);
    }
}
