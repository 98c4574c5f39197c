namespace Qingjian.Matters.Command.Sessions;

/// <summary>不再办理. A visit that was begun for the resolution has its own state machine, and is dismissed there.</summary>
internal sealed class DropResolution : EntityAction<Resolution, ReasonRequest>
{
    public override Task<Refusal?> Execute(Resolution entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Result, entity.EndedAt) = (request.Reason.Trim(), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
