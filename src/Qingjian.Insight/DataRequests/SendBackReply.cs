namespace Qingjian.Insight.DataRequests;

/// <summary>退回重填: the answer is excluded from the sums until the area has answered again.</summary>
internal sealed class SendBackReply : EntityAction<CanvassReply, ReasonRequest>
{
    public override Task<Refusal?> Guard(CanvassReply entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.DivisionCode != entity.Division ? null : Refusal.OfCaller("canvass-asker", "由下发单位退回；本单位如需更正，可直接重新填报。")
        );

    public override Task<Refusal?> Execute(CanvassReply entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.StandsSince, entity.UrgedAt) = (work.Now, null);
        work.Publish(entity.CreateNotice(CanvassStateMachine.AskedMessage));
        return Task.FromResult<Refusal?>(null);
    }
}
