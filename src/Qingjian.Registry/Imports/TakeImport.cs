using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Imports;

/// <summary>收下: imports the valid rows of an uploaded list.</summary>
internal sealed class TakeImport(RegistryDb db, ImportKinds kinds, LiveSignals live, Leases leases)
{
    /// <summary>How long a batch counts as running after it last reported progress.</summary>
    public static readonly TimeSpan ClaimDuration = TimeSpan.FromMinutes(2);

    /// <summary>Waits until no other import of the kind runs. The rows are checked afterwards, so the check sees what the other import stored.</summary>
    public Task<Lease> WaitForTurn(IImportKind kind, CancellationToken ct) => leases.Take(NameLease(kind), ct);

    public Task<bool> IsAnotherRunning(IImportKind kind, CancellationToken ct) => leases.IsHeld(NameLease(kind), ct);

    private static string NameLease(IImportKind kind) => $"import {kind.Key}";

    /// <summary>Imports the valid rows and stores the rest for correction. The rows of a part are committed together; if that fails, each is committed alone,
    /// so a record that another person registers meanwhile fails only one row.</summary>
    public async Task Run(string id, bool judge, CancellationToken ct)
    {
        var batch = await db.Imports.AsNoTracking().SingleAsync(b => b.Id == id, ct);
        var kind = kinds.FindByKey(batch.Kind)!;
        await using var lease = await WaitForTurn(kind, ct);
        var columns = await ImportFile.PrepareKind(batch, kind, db, ct);
        var check = RowWarnings.Guard((await kind.Begin(columns, batch.Changes, ct)).WithClashes().WithUnreadColumnCheck());
        var (taken, left) = (0, 0);
        await foreach (var part in ImportPart.ReadParts(db, id, ct))
        {
            var rest = await ImportRows(kind, columns, id, check, part.Rows, ct);
            (taken, left) = (taken + part.Rows.Count - rest.Count, left + rest.Count);
            await SaveRemainingRows(part, rest, ct);
            var until = db.Now + ClaimDuration;
            await db.Imports.Where(b => b.Id == id).ExecuteUpdateAsync(set => set.SetProperty(b => b.WorkingUntil, until), ct);
            if (part.Count == ImportPart.MaxRows)
                live.Raise("imports");
        }
        await FinishBatch(id, kind, judge, $"接收{taken}行，退回{left}行", ct);
    }

    // Checks the rows, commits the valid ones together, and returns the rest.
    private static async Task<List<ImportRow>> ImportRows(
        IImportKind kind,
        IReadOnlyList<TemplateColumn> columns,
        string id,
        CheckRow check,
        IEnumerable<ImportRow> rows,
        CancellationToken ct
    )
    {
        List<CheckedRow> good = [];
        List<ImportRow> rest = [];
        foreach (var row in rows)
            if (await check(row) is var checkedRow && checkedRow.IsGood)
                good.Add(checkedRow);
            else
                rest.Add(checkedRow.KeepClashes());
        return [.. rest, .. await CommitGoodRows(kind, columns, id, good, ct)];
    }

    /// <summary>Commits rows that passed the check together, or one by one if that fails.</summary>
    /// <returns>The rows that conflict with what somebody else has stored since the check.</returns>
    public static async Task<List<ImportRow>> CommitGoodRows(
        IImportKind kind,
        IReadOnlyList<TemplateColumn> columns,
        string id,
        List<CheckedRow> good,
        CancellationToken ct
    )
    {
        List<ImportRow> rest = [];
        if (!await TryCommit(kind, columns, id, good, ct))
            foreach (var checkedRow in good)
                if (!await TryCommit(kind, columns, id, [checkedRow], ct))
                    rest.Add(checkedRow.Row);
        return rest;
    }

    /// <summary>Records that a batch was imported, and has its values judged if requested.</summary>
    public async Task FinishBatch(string id, IImportKind kind, bool judge, string result, CancellationToken ct)
    {
        if (judge && kind is IExportKind export)
            await export.Judge(id, ct);
        // Some kinds put their rows into effect only in this call, so it must come before the batch is marked as imported.
        await kind.OnCompleted(ct);
        db.ChangeTracker.Clear();
        var batch = await db.Imports.SingleAsync(b => b.Id == id, ct);
        (batch.TakenAt, batch.WorkingUntil) = (db.Now, null);
        await db.Commit(new AuditRecord("import.take", "import", id, $"导入{kind.Name}：{result}"), ct);
        live.Raise("sources");
        live.Raise("imports");
    }

    /// <summary>Imports all rows as one entity, or none while any row has a fault.</summary>
    /// <returns>Console address of the created entity.</returns>
    public async Task<Outcome<string>> ImportAsWhole(string id, IWholeImport kind, CancellationToken ct)
    {
        try
        {
            await using var lease = await WaitForTurn(kind, ct);
            var batch = await db.Imports.SingleAsync(b => b.Id == id, ct);
            var check = RowWarnings.Guard((await kind.Begin(await kind.Columns(ct), batch.Changes, ct)).WithUnreadColumnCheck());
            var rows = 0;
            await foreach (var part in ImportPart.ReadParts(db, id, ct))
            foreach (var row in part.Rows)
                if (await check(row) is { Faults: [var fault, ..] })
                    return Refusal.Of("import-not-whole", $"{kind.Name}须整份导入。{row.DescribePlace()}：{fault.Message}请修改后重新上传整份表格。");
                else
                    rows++;
            if (rows == 0)
                return Refusal.Of("import-taken", "该表格已经导入。");
            Outcome<string> made;
            using (new ImportTracing(kind.Db, id))
                made = await kind.StoreAll(batch.FileName, ct);
            if (!made.Try(out var path, out var why))
                return why;
            (batch.Taken, batch.TakenAt) = (rows, db.Now);
            await db.Commit(new AuditRecord("import.take", "import", id, $"导入{kind.Name}：收下{rows}行"), ct);
            await db.ImportParts.Where(part => part.ImportId == id).ExecuteDeleteAsync(ct);
            return path;
        }
        finally
        {
            await ImportBatch.Release(id, db);
        }
    }

    /// <summary>Imports the valid rows of a list that opens accounts. The initial passwords exist only in the response, so once they are in force the remaining
    /// steps cannot be cancelled.</summary>
    public async Task<Outcome<List<PasswordSlip>>> ImportAccounts(string id, IAccountImport kind, CancellationToken ct)
    {
        try
        {
            await using var lease = await WaitForTurn(kind, ct);
            if (await db.ImportParts.AsNoTracking().SingleOrDefaultAsync(p => p.ImportId == id, ct) is not { } part)
                return Refusal.Of("import-taken", "该名单已经导入或放弃。如未取得密码条，请到“账号与岗位”重发。");
            (kind.ImportId, kind.Rows) = (id, part.Rows);
            if (!(await kind.ImportAccounts(ct)).Try(out var done, out var why))
                return why;
            await SaveRemainingRows(part, done.Left, CancellationToken.None);
            db.ChangeTracker.Clear();
            var (batch, taken) = (await db.Imports.SingleAsync(b => b.Id == id, CancellationToken.None), part.Count - done.Left.Count);
            (batch.Taken, batch.TakenAt) = (batch.Taken + taken, db.Now);
            var title = $"导入{kind.Name}：接收{taken}行，退回{done.Left.Count}行，开通账号{done.Slips.Count}个";
            await db.Commit(new AuditRecord("import.take", "import", id, title), CancellationToken.None);
            await kind.OnCompleted(CancellationToken.None);
            return done.Slips;
        }
        finally
        {
            await ImportBatch.Release(id, db);
        }
    }

    // Removes the imported rows from the stored part, so an interrupted import resumes where it stopped.
    private async Task SaveRemainingRows(ImportPart part, List<ImportRow> rest, CancellationToken ct)
    {
        if (rest.Count == part.Rows.Count && rest.TrueForAll(row => row.Clashes is null))
            return;
        var stored = db.ImportParts.Where(p => p.ImportId == part.ImportId && p.Number == part.Number);
        if (rest.Count == 0)
            await stored.ExecuteDeleteAsync(ct);
        else
        {
            IReadOnlyList<ImportRow> rows = [.. rest.OrderBy(row => row.Sheet).ThenBy(row => row.Number)];
            await db.RunWithEncryption(() => stored.ExecuteUpdateAsync(set => set.SetProperty(p => p.Rows, rows).SetProperty(p => p.Count, rows.Count), ct));
        }
    }

    private static async Task<bool> TryCommit(IImportKind kind, IReadOnlyList<TemplateColumn> columns, string id, List<CheckedRow> rows, CancellationToken ct)
    {
        if (rows.Count == 0)
            return true;
        var db = kind.Db;
        db.ChangeTracker.Clear();
        using var tracing = kind is IUndoingKind ? null : new ImportTracing(db, id);
        try
        {
            var (audits, unauditedRows) = (new List<AuditRecord>(), 0);
            // A row that equals the stored record writes nothing.
            foreach (var row in rows.Where(row => row.Changes is not { Count: 0 }))
            {
                tracing?.NextRow(row.Row.DescribePlace(), LabelOf(row.Row, columns));
                if (await row.Take!() is { } audit)
                    audits.Add(audit);
                else
                    unauditedRows++;
            }
            if (unauditedRows > 0)
                audits.Add(new AuditRecord("import.rows", "import", id, $"导入{kind.Name}：自{rows[0].Row.DescribePlace()}起{unauditedRows}行"));
            // The rows are counted in the transaction that stores them, so the count is correct even if the process is killed.
            if (audits.Count > 0)
                await db.BeginTransaction(ct);
            await db.Database.ExecuteSqlAsync($"UPDATE registry_import SET taken = taken + {rows.Count} WHERE id = {id}", ct);
            if (audits.Count > 0)
                await db.CommitAll(audits, ct);
            return true;
        }
        catch (DbUpdateException)
        {
            return false;
        }
    }

    // Labels a row for people with the beginnings of its first required cells.
    private static string LabelOf(ImportRow row, IReadOnlyList<TemplateColumn> columns) =>
        string.Join(
            ' ',
            columns
                .Zip(row.Cells)
                .Where(cell => cell.First.Required && cell.Second.Length > 0)
                .Take(4)
                .Select(cell => string.Concat(cell.Second.EnumerateRunes().Take(24)))
        );
}
