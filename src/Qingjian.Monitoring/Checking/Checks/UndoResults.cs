using Qingjian.Monitoring.Devices.Laboratory;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>An imported manual result cannot be undone while a valid finding compares the automatic value with it.</summary>
internal sealed class UndoResults(MonitoringDb db) : UndoRule
{
    private const string ManualCheckCode = "P21";

    public override string Table => "monitoring_manual_result";

    public override string PathOf(ImportedRecord record) => "/manual-results";

    public override async Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var (outlets, since) = (records.Select(each => each.As<ManualResult>().OutletId).Distinct().ToList(), records[0].At);
        var findings = await db.Set<CheckFinding>()
            .AsNoTracking()
            .Where(each =>
                each.Code == ManualCheckCode && outlets.Contains(each.OutletId) && each.LookedAt >= since && each.GoneAt == null && each.SetAsideAt == null
            )
            .ToListAsync(ct);
        foreach (var (record, result) in records.Select(each => (each, each.As<ManualResult>())))
            if (
                findings.Find(each =>
                    (each.OutletId, each.Factor) == (result.OutletId, result.Factor) && each.FromAt <= result.SampledAt && result.SampledAt < each.ToAt
                ) is
                { } finding
            )
                record.Keep($"已经据此得出异常发现“{finding.Name}”；结果有误的，请先排除这条发现，再撤销一次。");
    }
}
