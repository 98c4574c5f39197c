namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>核查.</summary>
internal sealed class ReviewExemption : ActOn<Exemption, ReviewExemption.Request>
{
    internal sealed record Request(long Version, [Asks("核查情况", Most = 2000)] string Findings, [Asks("建议")] ExemptionResult Advice) : IAsk;

    public override Task<Refusal?> Not(Exemption entity, Work work) => Task.FromResult(entity.Involved(work.Caller));

    public override Task<Refusal?> Do(Exemption entity, Request ask, Work work)
    {
        (entity.ReviewerId, entity.Findings, entity.Advice, entity.ReviewedAt) = (work.Caller.PersonId, Typed.Text(ask.Findings), ask.Advice, work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
