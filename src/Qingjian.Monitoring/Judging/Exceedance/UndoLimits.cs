using Qingjian.Judgement.Exceedance;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>An imported limit cannot be undone while there is a current exceedance found after its import, because orders and clues may rest on that
/// exceedance.</summary>
internal sealed class UndoLimits(MonitoringDb db) : UndoRule
{
    public override string Table => "registry_outlet_limit";

    public override async Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var (outlets, since) = (records.Select(each => each.GetText("OutletId")!).Distinct().ToList(), records[0].At);
        var exceeded = await db.Set<VerdictRecord>()
            .Where(each => outlets.Contains(each.OutletId) && each.JudgedAt >= since && each.SupersededAt == null && each.Outcome == VerdictOutcome.Exceeded)
            .Select(each => new { each.OutletId, each.Factor })
            .Distinct()
            .ToListAsync(ct);
        foreach (var record in records.Where(one => exceeded.Exists(each => (each.OutletId, each.Factor) == (one.GetText("OutletId"), one.GetText("Code")))))
            record.KeepBecause(
                "导入以后该因子已有超标判定；如限值有误，请在排放口的档案中更正，系统随后自动重新判定。",
                $"/verdicts?outletId={record.GetText("OutletId")}"
            );
    }
}
