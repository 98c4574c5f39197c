namespace Qingjian.Matters.Command.Sessions;

/// <summary>不再办理. A visit that was begun for it has its own life, and is dismissed there.</summary>
internal sealed class DropResolution : ActOn<Resolution, ReasonRequest>
{
    public override Task<Refusal?> Do(Resolution entity, ReasonRequest request, Work work)
    {
        (entity.Result, entity.EndedAt) = (request.Reason.Trim(), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
