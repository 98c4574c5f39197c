namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>答复: records what the person or unit that gave the clue was told.</summary>
internal sealed class ReplyToClue : EntityAction<Clue, ReplyToClue.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reply">The reply that was given.</param>
    internal sealed record Request(long Version, [FormField<Clue>("答复内容", Code = "reply-missing")] string Reply) : IRequest;

    public override Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        entity.RecordReply(request.Reply, work);
        // A clue that came as a row of a table is answered in a table too, without a letter.
        if (entity is { SourceCode: Clue.FromAbove, SentBy: not null } or { ParcelKey: not null })
            entity.AnsweredOn ??= work.Today;
        work.WithReason(request.Reply).AddHistory("答复线索的来源方");
        return Task.FromResult<Refusal?>(null);
    }
}
