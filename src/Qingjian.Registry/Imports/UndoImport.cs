using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.Imports;

/// <summary>撤销整次导入: removes the records that an import created and restores those that it changed. Records that somebody has worked with since stay as they are
/// and are listed.</summary>
internal static class UndoImport
{
    /// <param name="Most">The call returns after about this many rows and says where to continue. Without it, all rows are undone.</param>
    /// <param name="From">The <c>next</c> of the previous response.</param>
    internal sealed record Request([FormField("撤销理由", MaxLength = 500)] string Reason, int? Most = null, long? From = null);

    /// <param name="Removed">Stored records that the import had made; one row of the file may have made several.</param>
    /// <param name="Restored">Stored records that the import had changed.</param>
    /// <param name="Kept">Stored records that were changed or used since.</param>
    /// <param name="RemovedRows">Rows of the file whose records are removed.</param>
    /// <param name="RestoredRows">Rows whose changes are taken back.</param>
    /// <param name="KeptRows">Rows that stay, each with its reason.</param>
    /// <param name="Left">Rows that this call did not reach.</param>
    /// <param name="Next">Where the next call goes on; null at the end.</param>
    internal sealed record Undone(int Removed, int Restored, int Kept, Lines RemovedRows, Lines RestoredRows, Lines KeptRows, int Left, long? Next)
    {
        public static Undone Of(UndoReport all) =>
            new(all.Removed, all.Restored, all.Kept, ToLines(all.RemovedRows), ToLines(all.RestoredRows), ToLines(all.KeptRows), all.Left, all.Next);

        private static Lines ToLines(UndoLines lines) => new(lines.Count, lines.Named);
    }

    /// <param name="Count">Total number of rows.</param>
    /// <param name="Named">The first rows, listed individually.</param>
    internal sealed record Lines(int Count, IReadOnlyList<UndoLine> Named);

    /// <summary>Reports what undoing the import would do. If it has more rows than a check shows, only its last rows are covered.</summary>
    public static async Task<Outcome<Undone>> Preview(string id, RegistryDb db, ImportKinds kinds, IEnumerable<UndoRule> rules, CancellationToken ct)
    {
        if (await Find(id, db, kinds, ct) is not var (_, kind))
            return Refusal.NotFound;
        if (CheckMayUndo(kind, db, kinds) is { } refused)
            return refused;
        var report = new UndoReport();
        if (kind is IUndoingKind undoingKind && !await IsTraced(id, kind, db, ct))
            await undoingKind.Undo(id, record: null, report, ct);
        else
            await new UndoTraces(kind.Db, rules).Run(id, from: null, CheckImport.MaxShown, createAudit: null, report, ct);
        await kind.Db.DiscardChanges();
        return Undone.Of(report);
    }

    public static async Task<Outcome<Undone>> Handle(
        string id,
        Request request,
        RegistryDb db,
        ImportKinds kinds,
        IEnumerable<UndoRule> rules,
        IEnumerable<IStateMachine> stateMachines,
        IStations stations,
        Sessions sessions,
        Policies policies,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await Find(id, db, kinds, ct) is not var (batch, kind))
            return Refusal.NotFound;
        if (CheckMayUndo(kind, db, kinds) is { } refused)
            return refused;
        if (kind is IAccountImport && await ConfirmIdentity.CheckConfirmed(sessions, policies, db.Now, ct) is { } confirmationNeeded)
            return confirmationNeeded;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (!await ImportBatch.Claim(id, db, ct))
            return ImportBatch.Busy;
        var (report, undo) = (new UndoReport(), new UndoTraces(kind.Db, rules));
        try
        {
            if (kind is IUndoingKind undoingKind && !await IsTraced(id, kind, db, ct))
            {
                if (!await undoingKind.HasRowsToUndo(id, ct))
                {
                    await MarkUndoing(false);
                    return RefuseNothingToUndo(report);
                }
                await MarkUndoing(true);
                await undoingKind.Undo(id, Record, report, ct);
                await MarkUndoing(false);
                await ImportFile.QueryMany(db, id).Where(file => file.Waits).ExecuteUpdateAsync(set => set.SetProperty(file => file.Waits, false), ct);
            }
            else
            {
                await MarkUndoing(true);
                await undo.Run(id, request.From, Math.Max(1, request.Most ?? int.MaxValue), Record, report, ct);
                await MarkUndoing(report.Next is not null);
                if (!undo.Wrote && request.From is null && report.Next is null)
                    return RefuseNothingToUndo(report);
            }
            return Undone.Of(report);
        }
        finally
        {
            // Runs after a failure too, because the earlier parts are already undone.
            await kind.Db.DiscardChanges();
            await ImportBatch.Release(id, db);
            if (undo.Wrote)
            {
                if (kind.Db is RegistryDb)
                    await stations.Reload(CancellationToken.None);
                await kind.OnCompleted(CancellationToken.None);
                foreach (
                    var topic in stateMachines
                        .Where(stateMachine => undo.Moved.Contains(stateMachine.Type))
                        .Select(stateMachine => stateMachine.Topic)
                        .Union(["sources", "inbox"])
                )
                    live.Raise(topic);
            }
            live.Raise("imports");
        }

        Task MarkUndoing(bool undoing) => db.Imports.Where(b => b.Id == id).ExecuteUpdateAsync(set => set.SetProperty(b => b.Undoing, undoing), ct);

        AuditRecord Record() => new(UndoTraces.ActKind, "import", id, $"撤销导入“{batch.FileName}”") { Reason = request.Reason.Trim() };
    }

    // Earlier versions traced the imports of measurements.
    private static async Task<bool> IsTraced(string id, IImportKind kind, RegistryDb db, CancellationToken ct) =>
        kind is IExportKind export && !await export.HasRowsToUndo(id, ct) && await db.Set<ChangeTrace>().AnyAsync(trace => trace.ImportId == id, ct);

    private static Refusal RefuseNothingToUndo(UndoReport report) =>
        Refusal.Of(
            "import-untraced",
            report.KeptRows.Count is > 0 and var kept ? $"本次导入已经撤销过，保留的{kept}行仍然不能撤销。" : "本次导入没有可撤销的内容，或已经撤销。"
        );

    private static async Task<(ImportBatch Batch, IImportKind Kind)?> Find(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct) =>
        await PastImports.QueryVisible(db, kinds).SingleOrDefaultAsync(b => b.Id == id, ct) is { } batch && kinds.FindByKey(batch.Kind) is { } kind
            ? (batch, kind)
            : null;

    private static Refusal? CheckMayUndo(IImportKind kind, RegistryDb db, ImportKinds kinds) =>
        kinds.TryEnterPost(kind) ? null : Refusal.Of("no-duty", $"当前岗位“{db.Caller.PostTitle}”不能撤销本次导入，请换用导入时的岗位。").WithStatus(403);
}
