using System.Linq.Expressions;
using System.Reflection;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Undo;

/// <summary>Undoes an import by its traces, the last first, each in a commit of its own. A row of the file is undone or kept as a whole. It is kept if somebody
/// has worked on one of its records, something refers to one, or an <see cref="UndoRule"/> keeps one. Kept rows remain in their trace for a later attempt. A
/// preview does the same to the records in the context, and commits nothing.</summary>
public sealed class UndoTraces
{
    /// <summary>Kind of the audit records and history entries that undo an import.</summary>
    public const string ActKind = "import.undo";

    private readonly ModuleDb db;
    private readonly ILookup<string, UndoRule> rules;
    private readonly Referrers referrers;
    private readonly Dictionary<string, IEntityType> types;

    /// <param name="db">The context that the import was committed in.</param>
    /// <param name="rules">The undo rules of all modules.</param>
    public UndoTraces(ModuleDb db, IEnumerable<UndoRule> rules)
    {
        ArgumentNullException.ThrowIfNull(db);
        (this.db, this.rules) = (db, rules.ToLookup(rule => rule.Table));
        referrers = new(db, this.rules);
        types = db.Model.GetEntityTypes().Where(type => type.GetTableName() is not null).ToDictionary(type => type.GetTableName()!);
    }

    /// <summary>Types of the entities with a state machine that were removed or restored.</summary>
    public HashSet<string> Moved { get; } = [];

    /// <summary>Whether anything was committed.</summary>
    public bool Wrote { get; private set; }

    /// <summary>Undoes rows, or only reports what would become of them.</summary>
    /// <param name="importId">The import.</param>
    /// <param name="from">The <see cref="UndoReport.Next"/> of the call before; null to begin.</param>
    /// <param name="max">The call ends with the trace in which it reaches this many rows.</param>
    /// <param name="createAudit">Creates the audit record of each commit; null for a preview.</param>
    /// <param name="report">Gets what became of each row.</param>
    /// <param name="ct">Cancels between commits.</param>
    public async Task Run(string importId, long? from, int max, Func<AuditRecord>? createAudit, UndoReport report, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(report);
        var first = from ?? long.MaxValue;
        var traces = await db.Set<ChangeTrace>()
            .Where(trace => trace.ImportId == importId && trace.Position <= first)
            .OrderByDescending(trace => trace.Position)
            .Select(trace => new { trace.Position, trace.Count })
            .ToListAsync(ct);
        var reached = 0;
        foreach (var trace in traces)
        {
            if (reached >= max)
                (report.Next, report.Left) = (report.Next ?? trace.Position, report.Left + trace.Count);
            else if (createAudit is not null)
                await UndoTrace(trace.Position, createAudit, report, ct);
            else if (await db.Set<ChangeTrace>().AsNoTracking().SingleOrDefaultAsync(each => each.Position == trace.Position, ct) is { } fullTrace)
                await Preview(fullTrace, report, ct);
            reached += trace.Count;
        }
    }

    // The context keeps the pending changes, so that earlier traces see them.
    private async Task Preview(ChangeTrace trace, UndoReport report, CancellationToken ct)
    {
        db.ChangeTracker.AutoDetectChangesEnabled = false;
        try
        {
            AddToReport(await DecideRows(trace, trace.Rows, ct), report);
        }
        finally
        {
            db.ChangeTracker.AutoDetectChangesEnabled = true;
        }
    }

    private async Task UndoTrace(long position, Func<AuditRecord> createAudit, UndoReport report, CancellationToken ct)
    {
        if (await TryCommitUndo(position, onlyRow: null, createAudit, report, ct))
            return;
        // One row made the whole commit fail, so each row is now undone separately. This starts from the end, so that a removal does not shift the rows before
        // it.
        var rows = (await db.Set<ChangeTrace>().AsNoTracking().SingleOrDefaultAsync(each => each.Position == position, ct))?.Rows ?? [];
        for (var at = rows.Count - 1; at >= 0; at--)
            if (!await TryCommitUndo(position, at, createAudit, report, ct))
            {
                var why = "该记录刚被他人修改，或恢复后与现有的记录重复。请核对后再撤销一次。";
                report.AddKept(new(rows[at].Place, "", Path: null, why), rows[at].Changes.Count);
            }
    }

    // The trace changes in the same transaction, with a version check. If two people undo it at once, one fails and then finds what is left.
    private async Task<bool> TryCommitUndo(long position, int? onlyRow, Func<AuditRecord> createAudit, UndoReport report, CancellationToken ct)
    {
        try
        {
            if (await db.Set<ChangeTrace>().SingleOrDefaultAsync(each => each.Position == position, ct) is not { } trace || onlyRow >= trace.Rows.Count)
                return true;
            var (first, end) = (onlyRow ?? 0, onlyRow + 1 ?? trace.Rows.Count);
            var rows = await DecideRows(trace, [.. trace.Rows.Take(first..end)], ct);
            if (trace.Version == 1 || rows.Exists(row => row.Reason is null))
            {
                var audit = createAudit();
                var undoneRecords = rows.Where(row => row.Reason is null).SelectMany(row => row.Records).ToList();
                var recordsByRule = undoneRecords
                    .SelectMany(each => rules[each.Change.Table].Select(rule => (rule, each)))
                    .ToLookup(pair => pair.rule, pair => pair.each);
                NoteSteps(rows, audit);
                await referrers.RemoveDerived(undoneRecords, ct);
                foreach (var same in recordsByRule)
                    await same.Key.OnUndoing([.. same], ct);
                var keptRows = rows.Where(row => row.Reason is not null).Reverse().Select(row => row.Traced);
                Shrink(trace, [.. trace.Rows.Take(first), .. keptRows, .. trace.Rows.Skip(end)]);
                await db.Commit(audit, ct);
                Wrote = true;
                foreach (var same in recordsByRule)
                    await same.Key.OnUndone([.. same], CancellationToken.None);
            }
            AddToReport(rows, report);
            return true;
        }
        catch (DbUpdateException)
        {
            return false;
        }
        finally
        {
            referrers.ClearRemovals();
            await db.DiscardChanges();
        }
    }

    private void Shrink(ChangeTrace trace, List<TracedFileRow> remainingRows)
    {
        (trace.Rows, trace.Count) = (remainingRows, remainingRows.Count(row => !row.Changes.All(IsShared)));
        if (trace.Count == 0)
            db.Remove(trace);
        else
            db.Entry(trace).Property(each => each.Count).IsModified = true;
    }

    private bool IsShared(TracedChange change) => rules[change.Table].Any(rule => rule.Shared);

    // Decides each row, the last first, and marks in the context what is undone. Shared records come after all rows that may need them.
    private async Task<List<Row>> DecideRows(ChangeTrace trace, IReadOnlyList<TracedFileRow> traced, CancellationToken ct)
    {
        List<Row> rows =
        [
            .. traced.Reverse().Select(row => new Row(row with { Changes = [.. row.Changes.Where(each => !IsShared(each))] }, shared: false)),
            .. traced.SelectMany(row => row.Changes).Where(IsShared).Select(change => new Row(new(Place: null, Label: null, [change]), shared: true)),
        ];
        rows.RemoveAll(row => row.Traced.Changes.Count == 0);
        foreach (var row in rows)
            await Load(row, trace.At, ct);
        var records = rows.SelectMany(row => row.Records).ToList();
        await LaterWork.KeepWorkedOnRecords(db, trace, records, ct);
        foreach (var same in records.GroupBy(each => each.Change.Table))
        foreach (var rule in rules[same.Key])
            await rule.KeepNeededRecords([.. same], ct);
        await referrers.CountReferences(records, ct);
        foreach (var row in rows)
        {
            referrers.KeepReferenced(row.Records);
            row.Line = BuildLine(row);
            row.Reason ??= row.Records.OrderBy(each => each.Reason?.By is null).Select(each => each.Reason).FirstOrDefault(reason => reason is not null);
            if (row.Shared && row.Records.Exists(each => !each.WasCreated))
                row.Reason ??= rows.Find(other => !other.Shared && other.Reason is not null)?.Reason;
            if (row.Reason is null)
                RevertRow(row);
        }
        return rows;
    }

    private async Task Load(Row row, DateTimeOffset at, CancellationToken ct)
    {
        foreach (var change in row.Traced.Changes)
        {
            if (!types.TryGetValue(change.Table, out var type))
            {
                row.Reason ??= new(Place: null, "", Path: null, "该类记录的存放方式已经改变，请在其页面上更正。");
                continue;
            }
            var key = change.ParseKey(type);
            var entry = await db.FindAsync(type.ClrType, key, ct) is { } found ? db.Entry(found) : null;
            if (entry is null && await IsHidden(type, key, ct))
                (row.Hidden, row.Reason) = (true, new(Place: null, "", Path: null, "已经不在您可以查看的范围内，请联系主管人员撤销。"));
            else if (entry is { State: not EntityState.Deleted })
            {
                row.Records.Add(new(change, entry, at));
                if (change.Way == TraceWay.Removed)
                    row.Records[^1].KeepBecause("导入以后改动过。");
            }
            else if (change.Way == TraceWay.Removed)
                row.Returning.Add((change, entry ?? db.Entry(Activator.CreateInstance(type.ClrType, nonPublic: true)!)));
            else if (change.Way == TraceWay.Changed)
                row.Reason ??= new(Place: null, "", Path: null, "导入以后已经删除，不再恢复。");
        }
    }

    private Task<bool> IsHidden(IEntityType type, object?[] key, CancellationToken ct) =>
        (Task<bool>)
            typeof(UndoTraces)
                .GetMethod(nameof(Exists), BindingFlags.Instance | BindingFlags.NonPublic)!
                .MakeGenericMethod(type.ClrType)
                .Invoke(this, [type, key, ct])!;

    private Task<bool> Exists<T>(IEntityType type, object?[] key, CancellationToken ct)
        where T : class
    {
        var row = Expression.Parameter(typeof(T));
        var same = type.FindPrimaryKey()!
            .Properties.Zip(key, (column, value) =>
            {
                // Read from a closure, the value becomes a parameter and the query is compiled once.
                Expression<Func<object?>> parameter = () => value;
                return Expression.Equal(Expression.Property(row, column.Name), Expression.Convert(parameter.Body, column.ClrType));
            })
            .Aggregate(Expression.AndAlso);
        return db.Set<T>().IgnoreQueryFilters().AnyAsync(Expression.Lambda<Func<T, bool>>(same, row), ct);
    }

    private void RevertRow(Row row)
    {
        foreach (var record in row.Records)
            if (record.WasCreated)
            {
                referrers.NoteRemoval(record);
                record.Entry.State = record.Entry.State == EntityState.Added ? EntityState.Detached : EntityState.Deleted;
            }
            else
                record.Change.RestoreValues(record.Entry);
        foreach (var (change, entry) in row.Returning)
        {
            if (entry.State == EntityState.Deleted)
                entry.State = EntityState.Modified;
            change.RestoreValues(entry);
            if (entry.State == EntityState.Detached)
                entry.State = EntityState.Added;
        }
    }

    // An entity that existed before keeps the import's entry in its history, so another entry has to say that it no longer applies.
    private void NoteSteps(List<Row> rows, AuditRecord audit)
    {
        foreach (var row in rows.Where(row => row.Reason is null))
        foreach (var record in row.Records.Where(each => each.Entry.Entity is IStateful))
        {
            var (entity, state) = (record.As<IStateful>(), record.Entry.Property(nameof(IStateful<>.State)));
            var type = entity.DescribeForInbox().ObjectType;
            Moved.Add(type);
            if (record.WasCreated)
                continue;
            var line = row.Traced.Label is { } label ? $"撤销导入，取消导入时登记的内容（{label}）" : "撤销导入，恢复导入前的内容";
            db.Note(
                new(ActKind, type, entity.Id, line) { Reason = audit.Reason },
                state.OriginalValue,
                state.CurrentValue,
                sha256: null,
                path: null,
                detail: null,
                line,
                declared: true
            );
        }
    }

    private UndoLine BuildLine(Row row)
    {
        var ruledRecords = row.Records.SelectMany(record => rules[record.Change.Table].Select(rule => (Rule: rule, Record: record))).ToList();
        if (row.Hidden)
            return new(row.Traced.Place, "");
        if (row.Records.Select(each => each.Entry.Entity).OfType<IStateful>().FirstOrDefault()?.DescribeForInbox() is { } summary)
            return new(row.Traced.Place, $"{summary.Title} {row.Traced.Label}".Trim(), summary.Path);
        var path = ruledRecords.Select(each => each.Rule.PathOf(each.Record)).FirstOrDefault(each => each is not null)
            ?? row.Records.Select(each => (each.Entry.Entity as IOfEnterprise)?.EnterpriseId).OfType<string>().Select(id => $"/sources/{id}").FirstOrDefault();
        var name = row.Traced.Label ?? row.Records.Select(NameOf).FirstOrDefault(each => each is not null);
        return new(row.Traced.Place, ruledRecords.Exists(each => each.Rule.Secret) ? "" : name ?? "", path);

        static string? NameOf(ImportedRecord record) =>
            ((string[])["Name", "Plate", "Code"]).Where(each => record.Entry.Metadata.FindProperty(each) is not null).Select(record.GetText).FirstOrDefault();
    }

    private static void AddToReport(List<Row> rows, UndoReport report)
    {
        foreach (var row in rows.Where(row => !row.Shared))
            if (row.Reason is { } reason)
                report.AddKept(reason with { Place = row.Line.Place, Name = row.Line.Name, Path = reason.Path ?? row.Line.Path }, row.Traced.Changes.Count);
            else if (row.Records.Count + row.Returning.Count > 0)
                report.AddUndone(row.Line, row.Records.Count(each => each.WasCreated), row.Records.Count(each => !each.WasCreated) + row.Returning.Count);
    }

    private sealed class Row(TracedFileRow traced, bool shared)
    {
        public TracedFileRow Traced => traced;
        public bool Shared => shared;

        /// <summary>The row's records that still exist.</summary>
        public List<ImportedRecord> Records { get; } = [];

        /// <summary>The records that the import removed, which are to be restored.</summary>
        public List<(TracedChange Change, EntityEntry Entry)> Returning { get; } = [];

        /// <summary>The caller may not see one of the row's records.</summary>
        public bool Hidden { get; set; }
        public UndoLine? Reason { get; set; }
        public UndoLine Line { get; set; } = new(Place: null, "");
    }
}
