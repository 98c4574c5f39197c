namespace Qingjian.Exchange.Batches;

/// <summary>定稿: freezes the batch's rows, after which its file can be downloaded.</summary>
internal sealed class SealUpwardBatch(ExchangeDb db) : EntityAction<UpwardBatch, EmptyRequest>
{
    public override Task<Refusal?> Guard(UpwardBatch entity, UnitOfWork work) =>
        Task.FromResult(entity.Count > 0 ? null : Refusal.Of("batch-empty", "没有可以上报的行。请补齐缺项后重新核对。"));

    public override async Task<Refusal?> Execute(UpwardBatch entity, EmptyRequest request, UnitOfWork work)
    {
        var supplied =
            from row in db.Rows
            join given in db.Supplements on new { row.FormName, row.MatterId } equals new { given.FormName, given.MatterId }
            where row.BatchId == entity.Id
            select new { Row = row, Given = given };
        if ((await supplied.AsNoTracking().ToListAsync(work.Cancellation)).Find(each => each.Row.Lacks(each.Given, entity.Form)) is { } late)
            return Refusal.Of(
                "batch-unchecked",
                $"“{late.Row.Matter.Title}”的{late.Given.Heading}在核对以后又作了补填，还不在这一批里。请先重新核对，再定稿。"
            );
        work.AddHistory($"定稿，共{entity.Count}条").AddEvidenceDetail(await db.Leaving(entity).Select(row => row.Sha256).ToListAsync(work.Cancellation));
        return null;
    }
}
