using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Letters;

/// <summary>起草联合惩戒函. The letter describes the party and the decision with the published text. A person adds the recipient, the requested measures and their
/// legal basis.</summary>
internal static class DraftLetter
{
    internal sealed record Request(
        [FormField<JointLetter>(Example = "例如：演示市发展和改革委员会")] string Recipient,
        [FormField<JointLetter>] string Measures,
        [FormField<JointLetter>(Hint = "规定该项措施的法律、法规或失信惩戒措施清单的条目。")] string Basis,
        [FormField("请对方回复的期限")] DateOnly ReplyBy
    );

    internal sealed record Drafted(string Id);

    /// <summary>Why no letter may be based on a decision; null if one may.</summary>
    public static Refusal? CheckGround(Publication publication) =>
        publication.CheckStillInForce()
        ?? Publication.CheckNotHeld(publication.Hold)
        ?? (
            publication is { State: PublicationState.Published, NoPenalty: false }
                ? null
                : Refusal.Of("letter-not-shown", "联合惩戒只能依据正在公示的处罚决定。")
        );

    public static async Task<Outcome<Drafted>> Handle(string id, Request request, InsightDb db, Workflow<JointLetter> workflow, CancellationToken ct)
    {
        if (await db.Publications.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct) is not { } publication)
            return Refusal.NotFound;
        if ((CheckGround(publication) ?? FormFields.Validate(request)) is { } why)
            return why;
        if (request.ReplyBy <= db.Today || request.ReplyBy > publication.ShownUntil)
            return Refusal.OfField("reply-day", "replyBy", "回复期限应在今天之后、公示期满之前。");
        var letter = new JointLetter
        {
            Id = NewId.Make(),
            PublicationId = id,
            Division = publication.Division,
            Party = publication.Fields.GetPublicText("party"),
            Decision = publication.Number,
            Recipient = request.Recipient.Trim(),
            Measures = request.Measures.Trim(),
            Basis = request.Basis.Trim(),
            ReplyBy = request.ReplyBy,
            DraftedBy = db.Caller.PersonId,
            DraftedAt = db.Now,
        };
        await workflow.Commit(letter, workflow.BeginCreate(letter, "draft", "起草", ct));
        return new Drafted(letter.Id);
    }
}
