using Qingjian.Matters.Contract;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Insight.Disclosure;

/// <summary>撤回公开 (处罚法 art 48): the text disappears from the public site, number, day and reason stay.</summary>
internal sealed class WithdrawDecision(InsightDb db, IDecisions decisions) : EntityAction<Publication, ReasonRequest>
{
    internal sealed record Done(string Id, DateTimeOffset WithdrawnAt);

    public override async Task<Refusal?> Execute(Publication entity, ReasonRequest request, UnitOfWork work)
    {
        var reason = work.Audit.Reason!;
        (entity.WithdrawnAt, entity.WithdrawnByName, entity.WithdrawnReason) = (work.Now, work.Caller.Name, reason);
        var publicCopy = await db.Decisions.SingleAsync(decision => decision.Id == entity.Id, work.Cancellation);
        // The reason is public, so it is masked too.
        var rules = await decisions.Find(entity.CaseId, work.Cancellation) is { } text ? PublicText.Rules(text) : new([], []);
        if (entity.FallReason is { } fall)
            rules = rules with { Keep = [.. rules.Keep, fall] };
        (publicCopy.WithdrawnAt, publicCopy.WithdrawnReason) = (work.Now, Mask.MaskText(reason, rules).After);
        work.Publish(new PublicationMoved(entity.Id))
            .Audit.AddEvidence(
                "publish",
                new
                {
                    entity.Id,
                    withdrawn = work.Now,
                    reason,
                }
            );
        return null;
    }

    public static Task<Done> Answer(Publication entity, UnitOfWork work) => Task.FromResult(new Done(entity.Id, entity.WithdrawnAt!.Value));
}
