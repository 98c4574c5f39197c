using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>核查认定已改正: takes the unit off the list.</summary>
internal sealed class VerifyCorrection : EntityAction<Card, CardStateMachine.Request>
{
    public override Task<Refusal?> Guard(Card entity, UnitOfWork work) =>
        Task.FromResult(entity.CorrectionDue is null ? Refusal.Of("not-ordered", "尚未责令限期整改，不能核查解除。") : null);

    public override Task<Refusal?> Execute(Card entity, CardStateMachine.Request request, UnitOfWork work)
    {
        entity.CorrectedOn = work.Today;
        work.Publish(new CardLifted(entity.Id, work.Now));
        return Task.FromResult<Refusal?>(null);
    }
}
