namespace Qingjian.Matters.Complaints;

/// <summary>登记复查、复核请求: once against the reply, once against the opinion on it (信访工作条例 arts 35, 36).</summary>
internal sealed class RecordAppeal(ReceiveComplaint receive) : EntityAction<Complaint, RecordAppeal.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("收到请求的日期", NotFuture = true, Code = "complaint-appeal-day")] DateOnly On,
        [FormField("受理机关", Picker = Picker.Unit, MaxLength = 60, Hint = "作出答复或复查意见的机关的上一级机关")] string Body,
        [FormField("请求的理由", MaxLength = 1000)] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(entity.NextAppeal is not null);

    private static readonly Rule<Complaint>[] Rules =
    [
        new("complaint-appeal-open", "没有等待意见的请求", "", it =>
            it.OpenAppeal is { } open ? $"{open.Body}的{open.Stage.InChinese()}意见尚未登记，请先登记。" : null
        ),
        new("complaint-appeal-final", "尚未复核", "信访工作条例第三十六条", it =>
            it.NextAppeal is null ? "已经复核。仍以同一事实和理由提出的，不再受理（《信访工作条例》第三十六条）。" : null
        ),
    ];

    private static readonly Rule<(AppealStage Stage, DateOnly From, DateOnly? Last, DateOnly On)>[] RequestRules =
    [
        new("complaint-appeal-day", "请求不早于答复或复查意见", "", it => it.On < it.From ? $"请填写{BeijingTime.InChinese(it.From)}至今天之间的日期。" : null)
        {
            Field = "on",
        },
        new("complaint-appeal-late", "在期限内请求", "信访工作条例第三十五条、第三十六条", it =>
            it.On > it.Last
                ? $"请求{it.Stage.InChinese()}的期限到{BeijingTime.InChinese(it.Last.Value)}为止（《信访工作条例》{Article(it.Stage)}）。如有新的事实，请另行登记举报。"
                : null
        )
        {
            Field = "on",
        },
    ];

    private static string Article(AppealStage stage) => stage == AppealStage.Review ? "第三十五条" : "第三十六条";

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        var (stage, from) = entity.NextAppeal!.Value;
        if (await RequestRules.Check((stage, from, receive.AppealBy(entity), request.On)) is { } why)
            return why;
        entity.Appeals = [.. entity.Appeals, new(stage, request.Body.Trim(), request.On, receive.DeadlineEnd($"{Appeal.LimitOf(stage)}_answer", request.On))];
        work.AddHistory($"举报人向{request.Body.Trim()}请求{stage.InChinese()}");
        return null;
    }
}
