namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>认定.</summary>
internal sealed class DecideExemption : EntityAction<Exemption, DecideExemption.Request>
{
    internal sealed record Request(long Version, [FormField("结论")] ExemptionResult Result, [FormField("依据和理由", MaxLength = 2000)] string Grounds)
        : IRequest;

    public override Task<Refusal?> Guard(Exemption entity, UnitOfWork work) => Task.FromResult(entity.CheckNotInvolved(work.Caller));

    public override Task<Refusal?> Execute(Exemption entity, Request request, UnitOfWork work)
    {
        entity.Grounds = UserInput.Text(request.Grounds);
        entity.State = request.Result switch
        {
            ExemptionResult.Exempt => ExemptionState.Exempted,
            ExemptionResult.Lessen => ExemptionState.Lessened,
            _ => ExemptionState.Denied,
        };
        return Task.FromResult<Refusal?>(null);
    }
}
