using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Credit;

/// <summary>准予修复: the public entry ends with the same commit.</summary>
internal sealed class GrantRepair(InsightDb db, RepairConditions conditions) : EntityAction<CreditRepair, EmptyRequest>
{
    public override async Task<Refusal?> Guard(CreditRepair entity, Work work) => await conditions.Unmet(await Publication(entity, work), work.Cancellation);

    public override async Task<Refusal?> Execute(CreditRepair entity, EmptyRequest request, Work work)
    {
        entity.Answer = $"符合信用修复的条件，{entity.Number}自{BeijingTime.InChinese(work.Today)}起停止公示。";
        var publication = await Publication(entity, work);
        work.Keep(await conditions.Of(publication, work.Cancellation));
        return await work.Along<Publication, EndShowing, EndShowing.Why>(publication, new(Repaired: true));
    }

    private Task<Publication> Publication(CreditRepair repair, Work work) => db.Publications.SingleAsync(p => p.Id == repair.PublicationId, work.Cancellation);
}
