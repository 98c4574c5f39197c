using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>导入记录: the imports that were taken in, the latest first. A wrong list is often noticed the next day, and by somebody else.</summary>
internal static class PastImports
{
    private const int PageSize = 10;

    /// <summary>The caller's own imports, and those in his area of the kinds that he may import. Enterprise users share an area with other enterprises, so they
    /// see only their own.</summary>
    public static IQueryable<ImportBatch> QueryVisible(RegistryDb db, ImportKinds kinds)
    {
        var person = db.Caller.PersonId;
        List<string> kindKeys = db.Caller.EnterpriseId is null ? [.. kinds.Mine.Select(kind => kind.Key)] : [];
        return db.Imports.AsNoTracking().Where(b => b.PersonId == person || kindKeys.Contains(b.Kind));
    }

    /// <param name="all">Those of colleagues too.</param>
    /// <param name="q">Words of the name of the file or of the kind.</param>
    /// <param name="page">From 1; a page has ten.</param>
    public static async Task<Ok<List<ImportEndpoints.Past>>> Handle(bool? all, string? q, int? page, ImportKinds kinds, RegistryDb db, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        // An import that broke off has rows in use too, perhaps before it has counted any.
        var found = QueryVisible(db, kinds).Where(b => b.Taken > 0 || (b.TakenAt == null && db.Set<ChangeTrace>().Any(t => t.ImportId == b.Id)));
        if (all != true)
            found = found.Where(b => b.PersonId == person);
        if (q?.Trim() is { Length: > 0 } words)
        {
            var matchingKinds = kinds.Mine.Where(kind => kind.Name.Contains(words, StringComparison.Ordinal)).Select(kind => kind.Key).ToList();
            found = found.Where(b => b.FileName.Contains(words) || matchingKinds.Contains(b.Kind));
        }
        var batches = await found
            .OrderByDescending(b => b.TakenAt ?? b.At)
            .ThenBy(b => b.Id)
            .Skip((Math.Clamp(page ?? 1, 1, int.MaxValue / PageSize) - 1) * PageSize)
            .Take(PageSize)
            .Select(b => new { Batch = b, Traced = db.Set<ChangeTrace>().Any(t => t.ImportId == b.Id) })
            .ToListAsync(ct);
        var ids = batches.ConvertAll(each => each.Batch.Id);
        var acts = await db.Set<AuditRow>()
            .Where(row => ids.Contains(row.ObjectId) && (row.Kind == "import.upload" || row.Kind == "import.take" || row.Kind == UndoTraces.ActKind))
            .GroupBy(row => new
            {
                row.ObjectId,
                row.Kind,
                row.PersonName,
            })
            .Select(same => new
            {
                same.Key.ObjectId,
                same.Key.Kind,
                same.Key.PersonName,
                At = same.Max(row => row.At),
                Position = same.Max(row => row.Position),
            })
            .ToListAsync(ct);
        var past = new List<ImportEndpoints.Past>();
        foreach (var (batch, traced) in batches.Select(one => (one.Batch, one.Traced)))
            if (kinds.FindByKey(batch.Kind) is { } kind)
            {
                var batchActs = acts.Where(act => act.ObjectId == batch.Id).OrderByDescending(act => act.Position).ToList();
                var undo = batchActs.Find(act => act.Kind == UndoTraces.ActKind);
                var undone = batch.Undoing ? null : undo;
                var canBeUndone = kind is IUndoingKind undoing ? await undoing.HasRowsToUndo(batch.Id, ct) || (kind is IExportKind && traced) : traced;
                var judging = kind is IExportKind export ? await export.GetJudgingProgress(batch.Id, ct) : null;
                var by = (batchActs.Find(act => act.Kind == "import.take") ?? batchActs.Find(act => act.Kind == "import.upload"))?.PersonName;
                past.Add(
                    new(
                        batch.Id,
                        kind.Name,
                        batch.FileName,
                        batch.Taken,
                        batch.TakenAt ?? batch.At,
                        canBeUndone,
                        batch.Kind,
                        by,
                        undone?.At,
                        undone?.PersonName
                    )
                    {
                        Judging = judging,
                        ImportUnfinished = batch.TakenAt is null,
                        UndoUnfinished = batch.Undoing && undo is not null,
                    }
                );
            }
        return TypedResults.Ok(past);
    }
}
