namespace Qingjian.Matters.Complaints;

/// <summary>What the informant thinks of the reply; once.</summary>
internal sealed class RateReply : EntityAction<Complaint, RateReply.Request>
{
    internal sealed record Request(Satisfaction Satisfaction, [FormField("说明", MaxLength = 500, Optional = true)] string? Remark = null);

    private static readonly Rule<Complaint>[] Rules = [new("complaint-rated", "只评价一次", "", it => it.Satisfaction is not null, "您已评价，谢谢。")];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        (entity.Satisfaction, entity.Remark) = (request.Satisfaction, UserInput.Text(request.Remark) is { Length: > 0 } said ? said : null);
        work.AddHistory($"举报人评价：{request.Satisfaction.InChinese()}");
        return Task.FromResult<Refusal?>(null);
    }
}
