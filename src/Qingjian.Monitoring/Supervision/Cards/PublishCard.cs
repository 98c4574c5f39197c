using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>公布: anybody sees the unit and the computation on the public site.</summary>
internal sealed class PublishCard : EntityAction<Card, CardStateMachine.Request>
{
    public override Task<Refusal?> Execute(Card entity, CardStateMachine.Request request, UnitOfWork work)
    {
        entity.PublishedAt = work.Now;
        work.Publish(
            new CardListed(
                entity.Id,
                entity.Period,
                entity.Colour.InChinese(),
                entity.EnterpriseName,
                entity.Division,
                string.Join('；', entity.Working),
                entity.Measure,
                work.Now
            )
        );
        return Task.FromResult<Refusal?>(null);
    }
}
