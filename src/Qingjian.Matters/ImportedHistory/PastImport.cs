using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>The services that every historical import uses.</summary>
internal sealed record PastImportServices(MattersDb Db, PastReader Reader, PastNumbers Numbers, LiveSignals Live);

/// <summary>The base of all imports of historical tables. A row becomes an ordinary entity in the state that it had, is recognised in a later import, and can
/// be corrected or withdrawn until somebody works on it. No event is raised, so the import does not publish, send or start anything.</summary>
internal abstract class PastImport<T>(PastImportServices office, Workflow<T> workflow) : IPastImport
    where T : class, IStateful
{
    private const string ImportAction = "bring-in";

    // The history entries begin with these words, by which an undo knows that a correction is in effect.
    private const string CorrectedPrefix = "更正导入的",
        RestoredPrefix = "恢复导入的";
    private const int BatchSize = 200;

    // The importing user has not handled these entities, so they stay out of that user's 已办, and the user may still review them.
    private static readonly OriginalActor Importer = new("past", "历史导入", "");
    private static readonly Dictionary<string, string> NoFields = [];

    public abstract PastKind Kind { get; }
    public abstract string Key { get; }
    public abstract string Name { get; }
    public abstract string Path { get; }
    public string Group => "历史数据";
    public virtual Permission Duty => Permission.DispatchTasks;
    public int Order => 85 + (int)Kind;
    public string ImportId { get; set; } = "";
    ModuleDb IImportKind.Db => office.Db;

    protected MattersDb Db => office.Db;
    protected PastReader Reader => office.Reader;
    protected PastNumbers Numbers => office.Numbers;

    /// <summary>Entity type, as in its state machine.</summary>
    protected abstract string Type { get; }

    /// <summary>The titles of the column that identifies a row and of the column that names the party.</summary>
    protected abstract (string Key, string Party) Titles { get; }

    /// <summary>The values that the key column has in an export of the entities' list.</summary>
    protected abstract IQueryable<string> ListedNumbers { get; }

    public abstract Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct);

    /// <summary>Returns the function that reads one row. The function reports any faults on the row's cells.</summary>
    protected abstract Task<Func<Cells, Task<PastRow<T>>>> CreateRowReader(CancellationToken ct);

    /// <summary>Removes what was created along with an entity, before the entity is recreated or removed itself.</summary>
    protected virtual Task RemoveDependents(T entity, bool forGood, CancellationToken ct) => Task.CompletedTask;

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (read, known) = await PrepareReader(ct);
        var placeByKey = new Dictionary<string, string>();
        HashSet<string>? listedNumbers = null;
        return Reader.WithSimilarParties(Check, columns, Titles.Party);

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            if (row.Exported && (listedNumbers ??= [.. await ListedNumbers.ToListAsync(ct)]).Contains(cells.Text(Titles.Key)))
            {
                cells.MarkKnown(Titles.Key, "这是从本系统导出的记录，系统中已存在。如需更正，请到该记录的页面或“历史数据”中办理。");
                return cells.ToCheckedRow(NoFields, () => Task.FromResult<AuditRecord?>(null));
            }
            var past = await read(cells);
            BroughtIn? existing = null;
            if (past.Key is { } key && !placeByKey.TryAdd(key, row.DescribePlace()))
                cells.AddFault(Titles.Key, $"与{placeByKey[key]}是同一条记录；如确实不同，请填写不同的{Titles.Key}。");
            else if (past.Key is not null && known.Rows.TryGetValue(past.Key, out var id))
            {
                existing = changes ? await Db.Set<BroughtIn>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) : null;
                if (existing is null)
                    cells.MarkKnown(Titles.Key, "该条记录已经导入过。");
                else
                {
                    // A table with fewer columns does not erase stored values.
                    row = row with
                    {
                        Cells = [.. row.Cells.Select((text, at) => text.Length > 0 ? text : existing.Cells.GetValueOrDefault(columns[at].Title, ""))],
                    };
                    past = await read(cells = new Cells(columns, row));
                }
            }
            // The cells are stored and read again at each correction, so they must record the values that were chosen.
            row = cells.AsSettled();
            var changed = existing is null ? null : ListChanges(existing, columns, row, past);
            if (changed is [])
                return cells.ToCheckedRow(NoFields, () => Task.FromResult<AuditRecord?>(null)) with { Faults = [], Notes = [], Changes = changed };
            if (existing is not null && await CheckNotWorkedOn(existing.Id, ct) is { } worked)
                cells.AddFault(Titles.Key, worked.Message);
            known.ClaimPaperNumbers(cells, past.Papers, existing?.Id ?? row.DescribePlace());
            return cells.ToCheckedRow(NoFields, async () =>
            {
                var importRecord = existing is null
                    ? CreateRecord(NewId.Make(), Db.Caller.Name, Db.Now)
                    : await Db.Set<BroughtIn>().SingleAsync(each => each.Id == existing.Id, ct);
                if (existing is not null)
                    (importRecord.CorrectedBy, importRecord.FormerCells) = (ImportId, existing.Cells);
                await StoreRow(importRecord, past, GetFilledCells(columns, row), CorrectedPrefix, reason: null, ct);
                return null;
            }) with { Changes = changed };
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        foreach (var topic in new[] { "past", $"{Type}s", "inbox" })
            office.Live.Raise(topic);
        return Task.CompletedTask;
    }

    public async Task<Refusal?> CheckNotWorkedOn(string id, CancellationToken ct) =>
        (await FindWorkedOn([id], ct)).Count > 0
            ? Refusal.Of("past-worked-on", "导入以后已经在本系统中继续办理，不能再按表格更正或撤回。请在该记录的页面改正或撤销。")
            : null;

    public async Task<Refusal?> Correct(BroughtIn row, IReadOnlyDictionary<string, string> cells, string reason, CancellationToken ct)
    {
        if ((await CheckNotWorkedOn(row.Id, ct) ?? await ImportCells(row, cells, await PrepareReader(ct), reason, ct)) is { } why)
            return why;
        await Db.Commit(new AuditRecord($"{Type}.{ImportAction}", Type, row.Id, $"更正历史导入的{Kind.InChinese()} {row.Number}") { Reason = reason }, ct);
        await OnCompleted(ct);
        return null;
    }

    public async Task<Refusal?> Remove(BroughtIn row, string reason, CancellationToken ct)
    {
        if (await CheckNotWorkedOn(row.Id, ct) is { } why)
            return why;
        await DeleteRow(row, ct);
        await Db.Commit(new AuditRecord("past.remove", Type, row.Id, $"撤回历史导入的{Kind.InChinese()} {row.Number}") { Reason = reason }, ct);
        await OnCompleted(ct);
        return null;
    }

    public Task<bool> HasRowsToUndo(string importId, CancellationToken ct) => QueryByImport(importId).AnyAsync(ct);

    public async Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct)
    {
        var prepared = await PrepareReader(ct);
        var all = await QueryByImport(importId).OrderByDescending(each => each.Day).ThenBy(each => each.Id).Select(each => each.Id).ToListAsync(ct);
        foreach (var ids in all.Chunk(BatchSize))
        {
            var (audit, worked, corrected) = (record?.Invoke(), await FindWorkedOn(ids, ct), await FindCorrected(ids, ct));
            foreach (var row in await Db.Set<BroughtIn>().Where(each => ids.Contains(each.Id)).OrderByDescending(each => each.Day).ToListAsync(ct))
            {
                var line = new UndoLine(Place: null, $"{row.Number} {row.Name}", $"{Path}/{row.Id}");
                if (worked.TryGetValue(row.Id, out var last))
                    report.AddKept(line with { Why = "导入以后已经办理。", By = last?.PersonName, At = last?.At });
                else if (row.ImportId == importId && row.CorrectedBy != importId && corrected.TryGetValue(row.Id, out var at))
                {
                    var how = row.CorrectedBy is null ? "如确实不再需要，请在“历史数据”中单独撤回。" : "如需一并撤销，请先撤销后续的导入。";
                    report.AddKept(line with { Why = $"导入以后更正过。{how}", At = at });
                }
                else if (row.ImportId == importId)
                {
                    if (audit is not null)
                        await DeleteRow(row, ct);
                    report.AddUndone(line, 1, 0);
                }
                else if (audit is not null && await ImportCells(row, row.FormerCells, prepared, audit.Reason, ct, restores: true) is { } why)
                    report.AddKept(line with { Why = $"原来的内容现在不能恢复：{why.Message}" });
                else
                    report.AddUndone(line, 0, 1);
            }
            if (audit is not null)
                await Db.Commit(audit, ct);
            await Db.DiscardChanges();
        }
        if (record is not null)
            await OnCompleted(ct);
    }

    /// <summary>The record of a row that is not stored yet.</summary>
    protected BroughtIn CreateRecord(string id, string byName, DateTimeOffset at) =>
        new()
        {
            Id = id,
            Kind = Kind,
            ImportId = ImportId,
            ByName = byName,
            At = at,
        };

    /// <summary>Prepares the row reader and loads the stored keys that rows are compared with.</summary>
    protected async Task<(Func<Cells, Task<PastRow<T>>> Read, KnownPast Known)> PrepareReader(CancellationToken ct)
    {
        await Reader.Load(ct);
        return (await CreateRowReader(ct), await KnownPast.Load(Db, Kind, ct));
    }

    /// <summary>Validates cells that do not come from a table, and prepares the resulting entity for saving.</summary>
    protected async Task<Refusal?> ImportCells(
        BroughtIn importRecord,
        IReadOnlyDictionary<string, string> givenCells,
        (Func<Cells, Task<PastRow<T>>> Read, KnownPast Known) prepared,
        string? reason,
        CancellationToken ct,
        bool restores = false
    )
    {
        var columns = await Columns(ct);
        var row = new ImportRow(1, [.. columns.Select(column => givenCells.GetValueOrDefault(column.Title) ?? "")]);
        var cells = new Cells(columns, row);
        var past = await prepared.Read(cells);
        if (past.Key is { } key && prepared.Known.Rows.GetValueOrDefault(key, importRecord.Id) != importRecord.Id)
            cells.AddFault(Titles.Key, "已经导入过另一条相同的记录，请核对并撤回重复的记录。");
        if (!Reader.Lenient)
            prepared.Known.ClaimPaperNumbers(cells, past.Papers, importRecord.Id);
        if (cells.ToCheckedRow(NoFields, () => Task.FromResult<AuditRecord?>(null)).Faults is [var fault, ..])
            return Refusal.OfField("past-cell", fault.Column < 0 ? Titles.Key : columns[fault.Column].Title, fault.Message);
        (importRecord.CorrectedBy, importRecord.FormerCells) = (null, []);
        await StoreRow(importRecord, past, GetFilledCells(columns, row), restores ? RestoredPrefix : CorrectedPrefix, reason, ct);
        return null;
    }

    private static Dictionary<string, string> GetFilledCells(IReadOnlyList<TemplateColumn> columns, ImportRow row) =>
        columns.Zip(row.Cells).Where(cell => cell.Second.Length > 0).ToDictionary(cell => cell.First.Title, cell => cell.Second);

    private List<CellChange> ListChanges(BroughtIn existing, IReadOnlyList<TemplateColumn> columns, ImportRow row, PastRow<T> past) =>
        [
            .. columns
                .Select(
                    (column, at) =>
                        new CellChange(at, existing.Cells.GetValueOrDefault(column.Title, ""), past.Masked.GetValueOrDefault(column.Title, row.Cells[at]))
                )
                .Select(cell =>
                    // The source was registered after the first import.
                    columns[cell.Column].Title == Titles.Party
                    && existing.EnterpriseId is null
                    && past.Party.Source is not null
                        ? cell with
                        {
                            From = $"{cell.From}（未归入企业档案）",
                        }
                        : cell
                )
                .Where(cell => cell.From != cell.To),
        ];

    // Finds the entities that have a paper or a step made by a person, each with the last such step.
    private async Task<Dictionary<string, Step?>> FindWorkedOn(string[] ids, CancellationToken ct)
    {
        var (importer, installation) = (Importer.PersonId, Caller.System.PersonId);
        var owners = await Db.Set<Paper>().Where(paper => ids.Contains(paper.OwnerId)).Select(paper => paper.OwnerId).Distinct().ToListAsync(ct);
        var worked = owners.ToDictionary(id => id, Step? (_) => null);
        var steps = Db.Steps.AsNoTracking().Where(step => ids.Contains(step.ObjectId) && step.PersonId != importer && step.PersonId != installation);
        foreach (var step in await steps.OrderBy(step => step.Position).ToListAsync(ct))
            worked[step.ObjectId] = step;
        return worked;
    }

    // Finds the entities with a correction, by hand or by a later table, that was not undone, each with the time of its last import history entry.
    private async Task<Dictionary<string, DateTimeOffset>> FindCorrected(string[] ids, CancellationToken ct)
    {
        var importer = Importer.PersonId;
        var steps = await Db.Steps.AsNoTracking().Where(step => ids.Contains(step.ObjectId) && step.PersonId == importer).ToListAsync(ct);
        return steps
            .GroupBy(step => step.ObjectId)
            .Where(same => same.Count(step => TitleStartsWith(step, CorrectedPrefix)) > same.Count(step => TitleStartsWith(step, RestoredPrefix)))
            .ToDictionary(same => same.Key, same => same.Max(step => step.At));

        static bool TitleStartsWith(Step step, string words) => step.Title.StartsWith(words, StringComparison.Ordinal);
    }

    private IQueryable<BroughtIn> QueryByImport(string importId) =>
        Db.Set<BroughtIn>().Where(each => each.ImportId == importId || each.CorrectedBy == importId);

    private async Task StoreRow(BroughtIn importRecord, PastRow<T> past, Dictionary<string, string> cells, string change, string? reason, CancellationToken ct)
    {
        foreach (var (title, masked) in past.Masked)
            cells[title] = masked;
        var existing = importRecord.Version == 0 ? null : await Db.Set<T>().SingleAsync(each => each.Id == importRecord.Id, ct);
        if (existing is null)
            Db.Add(importRecord);
        else
            await RemoveDependents(existing, forGood: false, ct);
        importRecord.Number = await Db.RunAsDoneBy(Importer, async () =>
        {
            var (entity, number) = await past.Make(importRecord.Id, existing is null ? null : importRecord.Number);
            if (existing is not null)
            {
                entity.Version = existing.Version;
                Db.Entry(existing).CurrentValues.SetValues(entity);
            }
            var line = $"{(existing is null ? "导入" : change)}{BeijingTime.InChinese(past.Day)}的{Kind.InChinese()}";
            workflow.AddNew(existing ?? entity, ImportAction, line, reason: reason);
            return number;
        });
        (importRecord.RowKey, importRecord.Division, importRecord.EnterpriseId, importRecord.Day) = (
            past.Key!,
            past.Party.Division,
            past.Party.Source?.Id,
            past.Day
        );
        (importRecord.Name, importRecord.PartyKey, importRecord.PartyCode) = (
            past.Name ?? past.Party.Name,
            UserInput.NameKey(past.Party.Name),
            past.Party.Code
        );
        (importRecord.PaperNumbers, importRecord.Cells) = (string.Join('\n', past.Papers.Select(paper => paper.Number)), cells);
    }

    // The entity's entries in the history and the evidence log stay, as all entries do.
    private async Task DeleteRow(BroughtIn row, CancellationToken ct)
    {
        var entity = await Db.Set<T>().SingleAsync(each => each.Id == row.Id, ct);
        await RemoveDependents(entity, forGood: true, ct);
        Db.RemoveRange(entity, row);
    }
}
