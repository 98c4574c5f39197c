namespace Qingjian.Matters.Complaints;

/// <summary>登记复查、复核请求: once against the reply, once against the opinion on it (信访工作条例 arts 35, 36).</summary>
internal sealed class RecordAppeal(ReceiveComplaint receive) : ActOn<Complaint, RecordAppeal.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("收到请求的日期", Past = true, Code = "complaint-appeal-day")] DateOnly On,
        [Asks("受理机关", Picks = Picker.Unit, Most = 60, Hint = "作出答复或者复查意见的机关的上一级机关")] string Body,
        [Asks("请求的理由", Most = 1000)] string Reason
    ) : IAsk, IReasoned;

    public override Task<bool> Useful(Complaint thing, Work work) => Task.FromResult(thing.NextAppeal is not null);

    public override Task<Refusal?> Not(Complaint thing, Work work) =>
        Task.FromResult(
            thing.NextAppeal is not null ? null
            : thing.OpenAppeal is { } open ? Refusal.Of("complaint-appeal-open", $"{open.Body}的{open.Stage.InChinese()}意见还没有登记，请先登记。")
            : Refusal.Of("complaint-appeal-final", "已经复核。仍以同一事实和理由提出的，不再受理（《信访工作条例》第三十六条）。")
        );

    public override Task<Refusal?> Do(Complaint thing, Request ask, Work work) => Task.FromResult(Record(thing, ask, work));

    private Refusal? Record(Complaint thing, Request ask, Work work)
    {
        var (stage, from) = thing.NextAppeal!.Value;
        if (ask.On < from)
            return Refusal.OfField("complaint-appeal-day", "on", $"请填写{BeijingTime.InChinese(from)}至今天之间的日期。");
        if (receive.AppealBy(thing) is { } last && ask.On > last)
            return Refusal.OfField(
                "complaint-appeal-late",
                "on",
                $"请求{stage.InChinese()}的期限到{BeijingTime.InChinese(last)}为止（《信访工作条例》{(stage == AppealStage.Review ? "第三十五条" : "第三十六条")}）。有新的事实的，请另行登记举报。"
            );
        thing.Appeals = [.. thing.Appeals, new(stage, ask.Body.Trim(), ask.On, receive.Last($"{Appeal.LimitOf(stage)}_answer", ask.On))];
        work.Say($"举报人向{ask.Body.Trim()}请求{stage.InChinese()}");
        return null;
    }
}
