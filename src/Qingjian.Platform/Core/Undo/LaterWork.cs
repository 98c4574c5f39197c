using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Undo;

/// <summary>Finds the records of an import that somebody has worked on since, and who did.</summary>
internal static class LaterWork
{
    private sealed record Activity(string ObjectId, DateTimeOffset At, string PersonId, string PersonName, string Kind);

    public static async Task KeepWorkedOnRecords(ModuleDb db, ChangeTrace trace, IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var changed = records.Where(each => !each.Change.IsUnchanged(each.Entry)).ToHashSet();
        var entities = records.Where(each => each.Entry.Entity is IStateful).Select(each => each.As<IStateful>().Id).ToList();
        var activities = await LoadActivities(db, trace, entities, [.. changed.SelectMany(each => RowDigests.ListRelatedIds(each.Entry)).Distinct()], ct);
        var paperOwnerIds =
            entities.Count == 0
                ? []
                : await db.Set<Paper>().IgnoreQueryFilters().Where(paper => entities.Contains(paper.OwnerId)).Select(paper => paper.OwnerId).ToListAsync(ct);
        foreach (var record in records)
        {
            var (entity, isChanged) = (record.Entry.Entity as IStateful, changed.Contains(record));
            // For an entity that existed before, only actual changes count: its history also lists imports that were undone.
            if (!isChanged && !(record.WasCreated && entity is not null))
                continue;
            var laterActivities = (entity is null ? RowDigests.ListRelatedIds(record.Entry) : [entity.Id])
                .SelectMany(id => activities[id])
                .OrderBy(activity => activity.At)
                .ToList();
            if (laterActivities.FindLast(activity => activity.PersonId != Caller.System.PersonId) is { } last)
                record.Reason ??= new(Place: null, "", Path: null, entity is null ? "导入以后改动过。" : "导入以后已经办理。", last.PersonName, last.At);
            else if (record.WasCreated && entity is not null && paperOwnerIds.Contains(entity.Id))
                record.KeepBecause("导入以后已经出具文书。");
            // What the program did automatically, such as ending what has expired, does not count as work.
            else if (isChanged && !(entity is not null && laterActivities.Count > 0 && record.Change.HasWrittenValues(record.Entry)))
                record.KeepBecause("导入以后改动过，或被后来的导入更改；后来的导入请先撤销。");
        }
    }

    private static async Task<ILookup<string, Activity>> LoadActivities(
        ModuleDb db,
        ChangeTrace trace,
        List<string> entities,
        List<string> changed,
        CancellationToken ct
    )
    {
        var (since, importKinds, activities) = (trace.At, trace.Kinds.Split(' '), new List<Activity>());
        var (lastStep, lastAudit) = (trace.LastStep, trace.LastAudit);
        if (entities.Count > 0)
            activities.AddRange(
                await db.Set<Step>()
                    .IgnoreQueryFilters()
                    .Where(step => entities.Contains(step.ObjectId) && (lastStep == null ? step.At >= since : step.Position > lastStep))
                    .Select(step => new Activity(step.ObjectId, step.At, step.PersonId, step.PersonName, step.Kind))
                    .ToListAsync(ct)
            );
        if (changed.Count > 0)
            activities.AddRange(
                await db.Set<AuditRow>()
                    .Where(row => changed.Contains(row.ObjectId) && (lastAudit == null ? row.At >= since : row.Position > lastAudit) && row.AfterDigest != null)
                    .Select(row => new Activity(row.ObjectId, row.At, row.PersonId, row.PersonName, row.Kind))
                    .ToListAsync(ct)
            );
        return activities
            .Where(activity => activity.Kind != UndoTraces.ActKind && !(activity.At <= since && importKinds.Contains(activity.Kind)))
            .ToLookup(activity => activity.ObjectId);
    }
}
