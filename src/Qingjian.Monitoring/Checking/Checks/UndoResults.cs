using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Devices.Laboratory;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>An imported manual result cannot be undone while a valid finding compares the automatic value with it, and an enterprise cannot undo one
/// that exceeds its limit.</summary>
internal sealed class UndoResults(MonitoringDb db, RejudgeResults rejudge) : UndoRule
{
    private const string ManualCheckCode = "P21";

    private readonly List<(ManualResult Result, MeasurementChange Change)> changes = [];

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
                record.KeepBecause($"已经据此得出异常发现“{finding.Name}”；如结果有误，请先排除该条发现，再撤销一次。");
            else if (db.Caller.EnterpriseId is not null && result.Outcome == MeasurementOutcome.Exceeded)
                record.KeepBecause("该结果超过了登记的限值，企业不能自行撤销；如填写有误，请导入更正后的结果。");
    }

    public override Task OnUndoing(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        changes.Clear();
        foreach (var (record, result) in records.Select(each => (each, each.As<ManualResult>())))
        {
            var before = (MeasurementOutcome?)record.Entry.OriginalValues[nameof(ManualResult.Outcome)];
            var kind = record.WasCreated ? MeasurementChangeKind.Withdrawn : MeasurementChangeKind.Corrected;
            changes.Add((result, new(result.Id, kind, before, record.WasCreated ? null : result.Outcome)));
        }
        return Task.CompletedTask;
    }

    // The other samples of those days are judged again, and so is a restored result, whose limit may have changed since.
    public override async Task OnUndone(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        if (changes.Exists(each => RejudgeResults.IsAnnounced(each.Result, each.Change)))
        {
            var audit = new AuditRecord("manual-result.undo", "manual-result", changes[0].Result.Id, "撤销的导入里有超标的手工监测结果");
            await db.Commit(RejudgeResults.PublishChanges(audit, changes), ct);
        }
        await rejudge.RejudgeEnterprises([.. changes.Select(each => each.Result.EnterpriseId).Distinct()], publish: true, ct);
    }
}
