namespace Qingjian.Exchange.Batches;

/// <summary>定稿: freezes the batch's rows, after which its file can be downloaded.</summary>
internal sealed class SealUpwardBatch(ExchangeDb db) : EntityAction<UpwardBatch, EmptyRequest>
{
    public override Task<Refusal?> Guard(UpwardBatch entity, UnitOfWork work) =>
        Task.FromResult(entity.Count > 0 ? null : Refusal.Of("batch-empty", "没有可上报的行。请补齐缺项后重新核对。"));

    public override async Task<Refusal?> Execute(UpwardBatch entity, EmptyRequest request, UnitOfWork work)
    {
        var supplied =
            from row in db.Rows
            join supplement in db.Supplements on new { row.FormName, row.MatterId } equals new { supplement.FormName, supplement.MatterId }
            where row.BatchId == entity.Id
            select new { Row = row, Given = supplement };
        if ((await supplied.AsNoTracking().ToListAsync(work.Cancellation)).Find(each => each.Row.IsOutdatedBy(each.Given, entity.Form)) is { } outdated)
            return Refusal.Of(
                "batch-unchecked",
                $"“{outdated.Row.Matter.Title}”的{outdated.Given.Heading}在核对以后又作了补填，尚未列入该批次。请先重新核对，再定稿。"
            );
        work.AddHistory($"定稿，共{entity.Count}条").AddEvidenceDetail(await db.OutgoingRows(entity).Select(row => row.Sha256).ToListAsync(work.Cancellation));
        return null;
    }
}
