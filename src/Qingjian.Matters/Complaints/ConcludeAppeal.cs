namespace Qingjian.Matters.Complaints;

/// <summary>登记复查、复核意见, which the informant reads by his code. The limit for 复核 runs from the day he received it.</summary>
internal sealed class ConcludeAppeal : EntityAction<Complaint, ConcludeAppeal.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("结论")] AppealResult Result,
        [FormField("意见", MaxLength = 2000, Hint = "举报人凭查询码可查看全文")] string Opinion,
        [FormField("举报人收到的日期", NotFuture = true, Code = "complaint-appeal-day")] DateOnly ToldOn
    ) : IRequest;

    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(entity.OpenAppeal is not null);

    private static readonly Rule<Complaint>[] Rules =
    [
        new("complaint-appeal-none", "有等待意见的复查、复核请求", "", it => it.OpenAppeal is null, "没有等待意见的复查、复核请求，请先登记请求。"),
    ];

    private static readonly Rule<(DateOnly Asked, DateOnly Told)>[] RequestRules =
    [
        new("complaint-appeal-day", "收到意见不早于请求", "", it => it.Told < it.Asked ? $"请填写{BeijingTime.InChinese(it.Asked)}至今天之间的日期。" : null)
        {
            Field = "toldOn",
        },
    ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        var open = entity.OpenAppeal!;
        if (RequestRules.FindFirstRefusal((open.AskedOn, request.ToldOn)) is { } why)
            return Task.FromResult<Refusal?>(why);
        entity.Appeals = [.. entity.Appeals.SkipLast(1), open with { Result = request.Result, Opinion = request.Opinion.Trim(), ToldOn = request.ToldOn }];
        work.AddHistory($"{open.Body}{open.Stage.InChinese()}：{request.Result.InChinese()}").WithReason(request.Opinion);
        return Task.FromResult<Refusal?>(null);
    }
}
