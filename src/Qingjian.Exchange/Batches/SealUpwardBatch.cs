namespace Qingjian.Exchange.Batches;

/// <summary>定稿: its rows change no more, and its file can be fetched.</summary>
internal sealed class SealUpwardBatch(ExchangeDb db) : ActOn<UpwardBatch, Plain>
{
    public override Task<Refusal?> Not(UpwardBatch thing, Work work) =>
        Task.FromResult(thing.Count > 0 ? null : Refusal.Of("batch-empty", "没有可以上报的行。请补齐缺项后重新核对。"));

    public override async Task<Refusal?> Do(UpwardBatch thing, Plain ask, Work work)
    {
        var supplied =
            from row in db.Rows
            join given in db.Supplements on new { row.FormName, row.MatterId } equals new { given.FormName, given.MatterId }
            where row.BatchId == thing.Id
            select new { Row = row, Given = given };
        if ((await supplied.AsNoTracking().ToListAsync(work.Cancellation)).Find(each => each.Row.Lacks(each.Given, thing.Form)) is { } late)
            return Refusal.Of(
                "batch-unchecked",
                $"“{late.Row.Matter.Title}”的{late.Given.Heading}在核对以后又作了补填，还不在这一批里。请先重新核对，再定稿。"
            );
        work.Say($"定稿，共{thing.Count}条").Keep(await db.Leaving(thing).Select(row => row.Sha256).ToListAsync(work.Cancellation));
        return null;
    }
}
