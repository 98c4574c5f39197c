namespace Qingjian.Registry.Credit;

/// <summary>登记书面告知: the time for objections runs from this day. Entered again, it corrects the day.</summary>
internal sealed class TellRating : EntityAction<CreditRating, TellRating.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("告知日期", NotFuture = true, Hint = "企业收到书面告知的日期。如填写有误，请重新登记。")] DateOnly On
    ) : IRequest;

    public override Task<Refusal?> Execute(CreditRating entity, Request request, UnitOfWork work)
    {
        if (entity.CheckNotEarly(request.On) is { } early)
            return Task.FromResult<Refusal?>(early);
        var earlierNote = entity.ToldOn is { } earlierDay ? $"（原登记为{earlierDay:yyyy年M月d日}）" : "";
        entity.StartObjectionPeriod(request.On);
        work.AddHistory($"已于{request.On:yyyy年M月d日}书面告知{earlierNote}，异议期至{entity.ObjectUntil:yyyy年M月d日}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>撤回告知登记, where it was entered for the wrong enterprise.</summary>
internal sealed class UntellRating : EntityAction<CreditRating, ReasonRequest>
{
    public override Task<bool> IsOffered(CreditRating entity, UnitOfWork work) => Task.FromResult(entity.ToldOn is not null);

    public override Task<Refusal?> Execute(CreditRating entity, ReasonRequest request, UnitOfWork work)
    {
        if (entity.ToldOn is null)
            return Task.FromResult<Refusal?>(Refusal.Of("rating-untold", "未登记过书面告知，不必撤回。"));
        entity.StartObjectionPeriod(null);
        return Task.FromResult<Refusal?>(null);
    }
}
