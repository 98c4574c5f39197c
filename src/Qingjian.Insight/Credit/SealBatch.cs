namespace Qingjian.Insight.Credit;

/// <summary>定稿: nothing enters or leaves the batch any more, and its file can be fetched.</summary>
internal sealed class SealBatch(InsightDb db, IOfficers people) : EntityAction<CreditBatch, EmptyRequest>
{
    // A platform must receive the changes to a decision in the order in which they happened, or it would show what was taken down, or a changed fine beside the
    // old.
    public override async Task<Refusal?> Guard(CreditBatch entity, UnitOfWork work)
    {
        var waiting =
            from entry in db.Set<CreditEntry>()
            join before in db.Set<CreditEntry>() on entry.CaseId equals before.CaseId
            join batch in db.Set<CreditBatch>() on before.BatchId equals batch.Id
            where entry.BatchId == entity.Id && before.Format == entry.Format && batch.State != CreditBatchState.Sent
            where
                (before.PublicationId == entry.PublicationId && before.Ordinal < entry.Ordinal)
                || (before.PublicationId != entry.PublicationId && before.Purpose == CreditPurpose.TakeDown && entry.Purpose == CreditPurpose.Show)
            orderby before.Id
            select before;
        return await waiting.AsNoTracking().FirstOrDefaultAsync(work.Cancellation) is { } first
            ? Refusal.Of("batch-order", $"{first.Facts.Number}还有一批在先的“{first.Purpose.InChinese()}”未报送，请先报送该批次。")
            : null;
    }

    public override async Task<Refusal?> Execute(CreditBatch entity, EmptyRequest request, UnitOfWork work)
    {
        entity.FieldsOn = work.Today;
        (entity.SealedOn, entity.AgencyCode) = (work.Today, (await people.FindOrganisation(entity.AgencyId, work.Cancellation))?.CreditCode);
        work.AddHistory($"定稿，共{entity.Count}件")
            .AddEvidenceDetail(await db.Set<CreditEntry>().Where(e => e.BatchId == entity.Id).Select(e => e.Sha256).ToListAsync(work.Cancellation));
        return null;
    }
}
