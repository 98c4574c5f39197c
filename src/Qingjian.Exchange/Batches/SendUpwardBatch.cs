using Qingjian.Exchange.OutsideEntries;
using Qingjian.Exchange.Returns;

namespace Qingjian.Exchange.Batches;

/// <summary>登记上报: records that a person has handed the file to the platform. This closes the earlier refusals of these matters and their pending manual
/// entries.</summary>
internal class SendUpwardBatch(ExchangeDb db) : EntityAction<UpwardBatch, EmptyRequest>
{
    protected ExchangeDb Db => db;

    public override Task<bool> IsOffered(UpwardBatch entity, UnitOfWork work) => Task.FromResult(entity.Form.Partner is null || this is PackUpwardBatch);

    public override async Task<Refusal?> Guard(UpwardBatch entity, UnitOfWork work) =>
        await IsOffered(entity, work) ? null : Refusal.Of("batch-for-partner", "该批次的接收方为外地的协作单位，请点击“制成交换包”。");

    public override async Task<Refusal?> Execute(UpwardBatch entity, EmptyRequest request, UnitOfWork work)
    {
        var rows = await db.Rows.IgnoreQueryFilters().Where(row => row.BatchId == entity.Id && row.Ordinal != null).ToListAsync(work.Cancellation);
        rows.ForEach(row => row.State = UpwardRowState.Sent);
        var matters = rows.Select(row => row.MatterId).ToHashSet();
        var unsettled = db.Returns.Where(one =>
            one.FormName == entity.FormName && (one.State == ReturnedRowState.Open || one.State == ReturnedRowState.Mended)
        );
        foreach (var returned in (await unsettled.ToListAsync(work.Cancellation)).Where(one => matters.Contains(one.MatterId)))
            if (await work.RunAction<ReturnedRow, CloseReturnedRow, string>(returned, entity.Number) is { } why)
                return why;
        var openEntries = await db
            .Entries.Where(one => one.FormName == entity.FormName && (one.State == OutsideEntryState.Waiting || one.State == OutsideEntryState.Changed))
            .ToDictionaryAsync(one => one.MatterId, work.Cancellation);
        foreach (var row in rows)
            if (
                openEntries.TryGetValue(row.MatterId, out var entry)
                && await work.RunAction<OutsideEntry, EnterByBatch, EnterByBatch.Sent>(entry, new(entity.Number, entity.Form.ByHeading(row.Cells))) is { } why
            )
                return why;
        entity.SentOn = work.Today;
        return null;
    }
}
