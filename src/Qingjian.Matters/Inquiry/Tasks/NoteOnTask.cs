namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>登记协同情况: what a partner found, or what the sampling team took. The record of the two officers stays theirs.</summary>
internal sealed class NoteOnTask : ActOn<FieldTask, NoteOnTask.Request>
{
    internal sealed record Request(long Version, [Asks("情况", Most = 2000, Hint = "协同检查的写查了什么、发现什么；采样的写点位、因子、样品编号")] string Note)
        : IAsk;

    public override Task<Refusal?> Not(FieldTask thing, Work work) =>
        Task.FromResult(
            thing.Companions.Any(each => work.Caller.Is(each.PersonId) && each.Joining != Joining.Informed)
                ? null
                : Refusal.OfCaller("not-companion", "只有协同检查和采样的人员登记。")
        );

    public override Task<Refusal?> Do(FieldTask thing, Request ask, Work work)
    {
        thing.Companions = [.. thing.Companions.Select(each => work.Caller.Is(each.PersonId) ? each with { Note = ask.Note.Trim() } : each)];
        work.Because(ask.Note);
        return Task.FromResult<Refusal?>(null);
    }
}
