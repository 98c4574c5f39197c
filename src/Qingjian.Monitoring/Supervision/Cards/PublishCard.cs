using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>公布: anybody sees the unit and the computation on the public site.</summary>
internal sealed class PublishCard : ActOn<Card, CardLife.Request>
{
    public override Task<Refusal?> Do(Card thing, CardLife.Request ask, Work work)
    {
        thing.PublishedAt = work.Now;
        work.Tell(
            new CardListed(
                thing.Id,
                thing.Period,
                thing.Colour.InChinese(),
                thing.EnterpriseName,
                thing.Division,
                string.Join('；', thing.Working),
                thing.Measure,
                work.Now
            )
        );
        return Task.FromResult<Refusal?>(null);
    }
}
