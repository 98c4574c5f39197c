namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>延期: the present step may last longer; never granted to oneself.</summary>
internal sealed class ExtendTask : ActOn<FieldTask, ExtendTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Until">New end of the present step.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(long Version, DateTimeOffset Until, string Reason) : IAsk, IReasoned;

    public override Task<Refusal?> Not(FieldTask thing, Work work) => Task.FromResult(thing.OwnTask(work.Caller));

    public override Task<Refusal?> Do(FieldTask thing, Request ask, Work work)
    {
        if (ask.Until <= work.Now || ask.Until <= thing.StepDue)
            return Task.FromResult<Refusal?>(Refusal.OfField("extension-backwards", "until", "延期后的期限须晚于现在和原期限。"));
        if (work.Strict && thing.OuterDueAt is { } last && last > work.Now && ask.Until > last)
            return Task.FromResult<Refusal?>(
                Refusal.OfField(
                    "complaint-beyond-outer",
                    "until",
                    $"不能晚于{thing.OuterChannel}的期限（{OuterLimit.Moment(last)}）。请先在举报件上登记热线延期。"
                )
            );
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
