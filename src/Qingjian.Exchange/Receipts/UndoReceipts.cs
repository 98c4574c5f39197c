using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Returns;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Exchange.Receipts;

/// <summary>The undo rule for a batch, which is shared because every row of a receipt changes it.</summary>
internal sealed class UndoAnsweredBatches : UndoRule
{
    public override string Table => "exchange_upward_batch";
    public override bool Shared => true;
}

/// <summary>When receipt rows are undone, their batch recounts the answers that remain.</summary>
internal sealed class UndoAnsweredRows(ExchangeDb db) : UndoRule
{
    public override string Table => "exchange_upward_row";

    public override string PathOf(ImportedRecord record) => $"/upward-batches/{record.As<UpwardRow>().BatchId}";

    public override async Task OnUndoing(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var undone in records.Select(each => each.As<UpwardRow>()).GroupBy(row => row.BatchId))
        {
            var (id, ids) = (undone.Key, undone.Select(row => row.Id).ToList());
            var others = db.Rows.IgnoreQueryFilters().Where(row => row.BatchId == id && !ids.Contains(row.Id));
            List<UpwardRowState> states = [.. await others.Select(row => row.State).ToListAsync(ct), .. undone.Select(row => row.State)];
            if (await db.Batches.FindAsync([id], ct) is not { } batch)
                continue;
            batch.Refused = states.Count(state => state == UpwardRowState.Refused);
            if (!states.Exists(state => state is UpwardRowState.Refused or UpwardRowState.Accepted))
                batch.AnsweredAt = null;
        }
    }
}

/// <summary>A refusal cannot be undone once its matter was corrected or sent again, even if the program did that automatically.</summary>
internal sealed class UndoReturnedRows : UndoRule
{
    public override string Table => "exchange_returned_row";

    public override Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var record in records.Where(each => each.As<ReturnedRow>().State != ReturnedRowState.Open))
            record.KeepBecause("退回以后已经更正、再报，或决定不再上报。");
        return Task.CompletedTask;
    }
}
