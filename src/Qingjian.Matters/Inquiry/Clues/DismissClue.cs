namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>排除: the initial review ends without a task. The reason is kept, and so is the reply to whoever gave the clue.</summary>
internal sealed class DismissClue(ClueRegister register) : EntityAction<Clue, DismissClue.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Reply">The reply to whoever gave the clue; it may be added later.</param>
    internal sealed record Request(
        long Version,
        [FormField<Clue>("理由", Property = nameof(Clue.Opinion))] string Reason,
        [FormField<Clue>(Optional = true, Hint = "可稍后补充。")] string? Reply
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => ClueRules.NotInCase.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        entity.RecordReview(request.Reason, work);
        entity.RecordReply(request.Reply, work);
        entity.NotifyCalledOff(work);
        entity.FilingDone = work.Today;
        work.AddHistory("排除线索").PublishClueEnded(entity, $"经初核排除：{entity.Opinion}");
        await register.IssueForm(entity, $"排除：{entity.Opinion}", work);
        return null;
    }
}
