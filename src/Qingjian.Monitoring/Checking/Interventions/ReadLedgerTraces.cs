using Qingjian.Monitoring.Checking.Ledgers;

namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>Corrections of ledgers: who replaced which figures, and why. A first entry replaces nothing, so it is not an intervention.</summary>
internal sealed class ReadLedgerTraces(MonitoringDb db)
{
    public async Task<List<Intervention>> ListTraces(InterventionPeriod period, CancellationToken ct)
    {
        var (from, until) = (period.From, period.Until);
        var rows = await db.Set<LedgerDay>()
            .AsNoTracking()
            .Where(row => row.Replaces != null && row.MadeAt >= from && row.MadeAt < until)
            .OrderBy(row => row.MadeAt)
            .ToListAsync(ct);
        if (rows.Count == 0)
            return [];
        var replacedIds = rows.Select(row => row.Replaces).ToList();
        var replacedRows = await db.Set<LedgerDay>().AsNoTracking().Where(row => replacedIds.Contains(row.Id)).ToDictionaryAsync(row => row.Id, ct);
        var outlets = rows.Select(row => row.OutletId).Distinct().ToList();
        var findings = (
            await db
                .Findings.AsNoTracking()
                .Where(finding => finding.Code == RunBalances.Code && outlets.Contains(finding.OutletId))
                .Select(finding => new
                {
                    finding.OutletId,
                    finding.FromAt,
                    finding.FoundAt,
                    finding.GoneAt,
                })
                .ToListAsync(ct)
        ).ToLookup(finding => (finding.OutletId, BeijingTime.DayOf(finding.FromAt)));
        return
        [
            .. rows.Select(row =>
            {
                // Corrected after it did not balance: the figure may have been made to fit.
                var wasUnbalanced = findings[(row.OutletId, row.Day)]
                    .Any(finding => finding.FoundAt < row.MadeAt && (finding.GoneAt is null || finding.GoneAt >= row.MadeAt));
                var start = BeijingTime.StartOf(row.Day);
                return new Intervention(
                    $"ledger-{row.Id}",
                    row.MadeAt,
                    InterventionKind.Ledger,
                    wasUnbalanced ? InterventionRisk.High : InterventionRisk.Medium,
                    row.MadeBy,
                    row.MadePost,
                    row.EnterpriseId,
                    row.EnterpriseName,
                    row.Division,
                    row.OutletId,
                    row.OutletName,
                    start,
                    start.AddDays(1),
                    $"更正{row.Day:M月d日}的台账{(wasUnbalanced ? "，其时物料衡算不符" : "")}",
                    row.Reason,
                    replacedRows.TryGetValue(row.Replaces!, out var old) ? old.Figures.InChinese : "没有记录",
                    row.Figures.InChinese,
                    "ledger",
                    row.Id,
                    $"/ledgers?outletId={row.OutletId}"
                );
            }),
        ];
    }
}
