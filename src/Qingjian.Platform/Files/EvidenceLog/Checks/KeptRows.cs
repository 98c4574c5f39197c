using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Checks that each column of each tamper-evident row has the digest that was last entered for it, that no such row is missing, and that none was
/// added without <c>ModuleDb.Commit</c>.</summary>
internal sealed class KeptRows(PlatformDb db, MainDatabase store, IServiceProvider scope) : IKeptEvidence
{
    private sealed record EnteredRow(string Owner, int Records, bool Removed);

    public async Task Check(RowCheck check, CancellationToken ct)
    {
        // The entries are counted before the rows are read and again after. A row that is written meanwhile is left to the next check.
        var enteredByRow = new Dictionary<string, EnteredRow>();
        var entries = db
            .Evidence.Where(row => row.ObjectType == RowRecord.ObjectType)
            .OrderBy(row => row.Position)
            .Select(row => new { row.ObjectId, row.Content });
        await foreach (var entry in entries.AsAsyncEnumerable().WithCancellation(ct))
            if (RowRecord.Read(entry.Content) is { } record)
                enteredByRow[record.Row] = new(entry.ObjectId, (enteredByRow.GetValueOrDefault(record.Row)?.Records ?? 0) + 1, record.Columns is null);

        var caughtUp = await EarlierRows.ListCaughtUpTables(db, ct);
        foreach (var table in TamperEvidentTable.ListAll(scope))
        {
            await foreach (var (owner, current) in table.ReadRows(store, ct))
            {
                check.Rows++;
                var entered = enteredByRow.Remove(current.Row, out var found) ? found : new(owner, 0, Removed: true);
                var records = await LoadRecords(entered.Owner, current.Row, ct);
                if (records.Count != entered.Records || (records.Count == 0 && !caughtUp.Contains(table.Name)))
                    continue;
                if ((entered.Removed ? "该行没有存证条目" : DescribeDifferences(records, current)) is { } fault)
                    check.Add(new IntegrityFault(current.Row, $"{table.OwnerType}/{entered.Owner}", fault));
            }
            foreach (var (row, entered) in enteredByRow.Where(each => !each.Value.Removed && each.Key.StartsWith($"{table.Name}/", StringComparison.Ordinal)))
                if ((await LoadRecords(entered.Owner, row, ct)).Count == entered.Records)
                    check.Add(new IntegrityFault(row, $"{table.OwnerType}/{entered.Owner}", "存证过的该行已被删除"));
        }
    }

    private async Task<List<RowRecord>> LoadRecords(string owner, string row, CancellationToken ct)
    {
        var opening = RowRecord.FormatPrefix(row);
        var texts = await db
            .Evidence.Where(entry => entry.ObjectType == RowRecord.ObjectType && entry.ObjectId == owner && entry.Content!.StartsWith(opening))
            .OrderBy(entry => entry.Position)
            .Select(entry => entry.Content)
            .ToListAsync(ct);
        return [.. texts.Select(RowRecord.Read).OfType<RowRecord>().Where(record => record.Row == row)];
    }

    // A column that the table got later has no digest until it is written, or EarlierRows enters it.
    private static string? DescribeDifferences(List<RowRecord> records, RowRecord current)
    {
        var changed = current
            .Columns!.Where(column =>
                records.FindLast(record => record.Columns?.ContainsKey(column.Key) == true) is { } last && last.Columns![column.Key] != column.Value
            )
            .Select(column => column.Key)
            .ToList();
        return changed.Count == 0 ? null : $"与存证时不同：{string.Join('、', changed)}";
    }
}
