namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>核查.</summary>
internal sealed class ReviewExemption : EntityAction<Exemption, ReviewExemption.Request>
{
    internal sealed record Request(long Version, [FormField("核查情况", MaxLength = 2000)] string Findings, [FormField("建议")] ExemptionResult Advice)
        : IRequest;

    public override Task<Refusal?> Guard(Exemption entity, UnitOfWork work) => Task.FromResult(entity.CheckNotInvolved(work.Caller));

    public override Task<Refusal?> Execute(Exemption entity, Request request, UnitOfWork work)
    {
        (entity.ReviewerId, entity.Findings, entity.Advice, entity.ReviewedAt) = (
            work.Caller.PersonId,
            UserInput.Text(request.Findings),
            request.Advice,
            work.Now
        );
        return Task.FromResult<Refusal?>(null);
    }
}
