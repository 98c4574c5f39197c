namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>核查.</summary>
internal sealed class ReviewExemption : ActOn<Exemption, ReviewExemption.Request>
{
    internal sealed record Request(long Version, [Asks("核查情况", Most = 2000)] string Findings, [Asks("建议")] ExemptionResult Advice) : IAsk;

    public override Task<Refusal?> Not(Exemption thing, Work work) => Task.FromResult(thing.Involved(work.Caller));

    public override Task<Refusal?> Do(Exemption thing, Request ask, Work work)
    {
        (thing.ReviewerId, thing.Findings, thing.Advice, thing.ReviewedAt) = (work.Caller.PersonId, Typed.Text(ask.Findings), ask.Advice, work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
