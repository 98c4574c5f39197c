using Qingjian.Matters.Contract;
using Qingjian.Platform.Masking;

namespace Qingjian.Insight.Disclosure;

/// <summary>撤回公开 (处罚法 art 48): the text disappears from the public site, number, day and reason stay.</summary>
internal sealed class WithdrawDecision(InsightDb db, IDecisions decisions) : ActOn<Publication, Reasoned>
{
    internal sealed record Done(string Id, DateTimeOffset WithdrawnAt);

    public override async Task<Refusal?> Do(Publication thing, Reasoned ask, Work work)
    {
        var reason = work.Act.Reason!;
        (thing.WithdrawnAt, thing.WithdrawnByName, thing.WithdrawnReason) = (work.Now, work.Caller.Name, reason);
        var shown = await db.Decisions.SingleAsync(decision => decision.Id == thing.Id, work.Cancellation);
        // Everybody reads the reason.
        var rules = await decisions.Find(thing.CaseId, work.Cancellation) is { } text ? PublicText.Rules(text) : new([], []);
        if (thing.FallReason is { } fall)
            rules = rules with { Keep = [.. rules.Keep, fall] };
        (shown.WithdrawnAt, shown.WithdrawnReason) = (work.Now, Mask.Text(reason, rules).After);
        work.Tell(new PublicationMoved(thing.Id))
            .Act.Enter(
                "publish",
                new
                {
                    thing.Id,
                    withdrawn = work.Now,
                    reason,
                }
            );
        return null;
    }

    public static Task<Done> Answer(Publication thing, Work work) => Task.FromResult(new Done(thing.Id, thing.WithdrawnAt!.Value));
}
