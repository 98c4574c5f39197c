namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>延期: the present step may last longer; never granted to oneself.</summary>
internal sealed class ExtendTask : ActOn<FieldTask, ExtendTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Until">New end of the present step.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(long Version, DateTimeOffset Until, string Reason) : IAsk, IReasoned;

    private static readonly Rule<(FieldTask Task, DateTimeOffset Until, DateTimeOffset Now)>[] Rules =
    [
        new(
            "extension-backwards",
            "延期后的期限晚于现在和原期限",
            "",
            it => it.Until <= it.Now || it.Until <= it.Task.StepDue,
            "延期后的期限须晚于现在和原期限。"
        )
        {
            Field = "until",
        },
        new("complaint-beyond-outer", "不晚于来源平台的期限", "", it =>
            it.Task is { OuterDueAt: { } last } thing && last > it.Now && it.Until > last
                ? $"不能晚于{thing.OuterChannel}的期限（{OuterLimit.Moment(last)}）。请先在举报件上登记热线延期。"
                : null
        )
        {
            Field = "until",
        },
    ];

    public override Task<Refusal?> Not(FieldTask thing, Work work) => work.Check([TaskRules.NotOwn], (thing, work));

    public override Task<Refusal?> Do(FieldTask thing, Request ask, Work work)
    {
        if (work.CheckNow(Rules, (thing, ask.Until, work.Now)) is { } why)
            return Task.FromResult<Refusal?>(why);
        (thing.StepDue, thing.UncappedDue) = (ask.Until, null);
        if (thing.FeedbackBy < ask.Until)
            thing.FeedbackBy = ask.Until;
        if (thing.DueAt < ask.Until)
            thing.DueAt = ask.Until;
        thing.Extended++;
        thing.Escalated = 0;
        work.Say($"“{thing.State.InChinese()}”环节延期至{BeijingTime.ClockOf(ask.Until):M月d日HH:mm}");
        return Task.FromResult<Refusal?>(null);
    }
}
