using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Credit;

/// <summary>准予修复: the public entry ends with the same commit.</summary>
internal sealed class GrantRepair(InsightDb db, RepairConditions conditions) : EntityAction<CreditRepair, EmptyRequest>
{
    public override async Task<Refusal?> Guard(CreditRepair entity, UnitOfWork work) =>
        await conditions.CheckConditions(await LoadPublication(entity, work), work.Cancellation);

    public override async Task<Refusal?> Execute(CreditRepair entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Answer = $"符合信用修复的条件，{entity.Number}自{BeijingTime.InChinese(work.Today)}起停止公示。";
        var publication = await LoadPublication(entity, work);
        work.AddEvidenceDetail(await conditions.EvaluateConditions(publication, work.Cancellation));
        return await work.RunAction<Publication, EndShowing, EndShowing.Why>(publication, new(Repaired: true));
    }

    private Task<Publication> LoadPublication(CreditRepair repair, UnitOfWork work) =>
        db.Publications.SingleAsync(p => p.Id == repair.PublicationId, work.Cancellation);
}
