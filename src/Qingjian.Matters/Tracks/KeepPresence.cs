using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Tracks;

/// <summary>Compares sealed inspection records with the tracks of their officers, and again whenever new stretches have arrived.</summary>
[Job("核对到场轨迹")]
internal sealed class KeepPresence(MattersDb db, TrackLaw law, Fences fences, SecretBox box) : IRecurringJob
{
    private const int Batch = 100;

    public async Task Run(CancellationToken ct)
    {
        var rules = law.Rules;
        var from = rules.RetentionStart(db.Now);
        var outdatedIds = await db
            .Inspections.Where(record => record.State == InspectionState.Sealed && record.StartedAt >= from)
            .Where(record => db.Set<TrackStretch>().Any(stretch => stretch.TaskId == record.TaskId))
            .Where(record =>
                db.Set<TrackStretch>().Count(stretch => stretch.TaskId == record.TaskId)
                > (db.Set<Presence>().Where(seen => seen.InspectionId == record.Id).Max(seen => (int?)seen.Stretches) ?? 0)
            )
            .Select(record => record.Id)
            .ToListAsync(ct);
        foreach (var ids in outdatedIds.Chunk(Batch))
        {
            await CompareWithTracks([.. ids], rules, ct);
            try
            {
                await db.Commit(new AuditRecord("track.compare", "list", "tracks", $"核对轨迹与笔录{ids.Length}份"), ct);
            }
            catch (DbUpdateException)
            {
                // Another program of the same installation is doing this work.
                return;
            }
            await db.DiscardChanges();
        }
    }

    private async Task CompareWithTracks(List<string> ids, TrackRules rules, CancellationToken ct)
    {
        var records = await db.Inspections.AsNoTracking().Where(record => ids.Contains(record.Id)).ToListAsync(ct);
        var taskIds = records.ConvertAll(record => record.TaskId);
        var sites = await fences.LoadFences(await db.Tasks.AsNoTracking().Where(task => taskIds.Contains(task.Id)).ToListAsync(ct), ct);
        var stretches = (await db.Set<TrackStretch>().AsNoTracking().Where(each => taskIds.Contains(each.TaskId)).ToListAsync(ct)).ToLookup(each =>
            each.TaskId
        );
        var storedPresences = await db.Set<Presence>()
            .Where(presence => ids.Contains(presence.InspectionId))
            .ToDictionaryAsync(presence => (presence.InspectionId, presence.PersonId), ct);
        foreach (var record in records)
        foreach (var member in record.Crew)
        {
            var presence = storedPresences.GetValueOrDefault((record.Id, member.PersonId))
                ?? db.Add(
                    new Presence
                    {
                        InspectionId = record.Id,
                        PersonId = member.PersonId,
                        Name = member.Name,
                        Title = $"{record.Number} {record.Target}",
                        Division = record.Division,
                        EnterpriseId = record.EnterpriseId,
                        VisitedOn = BeijingTime.DayOf(record.StartedAt),
                    }
                ).Entity;
            var points = stretches[record.TaskId].Where(each => each.PersonId == member.PersonId).SelectMany(each => each.DecryptPoints(box));
            presence.There = sites.GetValueOrDefault(record.TaskId) is { } fence ? Presence.WasPresent(record, points, fence, rules) : null;
            presence.Stretches = stretches[record.TaskId].Count();
        }
    }
}
