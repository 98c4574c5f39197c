using Qingjian.Platform.Core.Undo;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>An imported ledger day cannot be undone once a balance has found it wrong. Other balances are removed with their day, which is then balanced
/// again.</summary>
internal sealed class UndoLedgers(MonitoringDb db, IServiceScopeFactory scopes) : UndoRule
{
    public override string Table => "monitoring_ledger_day";

    public override IReadOnlyList<Reference> References => [new("monitoring_balance_day", "ledger_id", ReferenceWay.GoesAlong)];

    public override string PathOf(ImportedRecord record) => "/ledgers";

    public override async Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var ids = records.Where(each => each.WasCreated).Select(each => each.As<LedgerDay>().Id).ToList();
        var differing = await db.Set<BalanceDay>()
            .Where(day => ids.Contains(day.LedgerId!) && day.State == BalanceState.Differs)
            .Select(day => day.LedgerId)
            .ToListAsync(ct);
        foreach (var record in records.Where(each => differing.Contains(each.As<LedgerDay>().Id)))
            record.KeepBecause("已经用于物料衡算，结果不符；如填写有误，请更正该日的台账。");
    }

    // Rebalances here as the system user, because the enterprise may not see findings and the job covers only recently entered days.
    public override async Task OnUndone(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var balances = ActivatorUtilities.CreateInstance<RunBalances>(scope.ServiceProvider);
        foreach (var day in records.Select(each => each.As<LedgerDay>()).GroupBy(each => each.Day))
            await balances.BalanceOutlets(day.Key, [.. day.Select(each => each.OutletId)], ct);
    }
}
