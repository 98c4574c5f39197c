using Qingjian.Cases.Ordinary;
using Qingjian.Cases.SpotPenalties;

namespace Qingjian.Cases.Archiving;

/// <summary>Creates a volume for each closed case and on-the-spot penalty, including those that an earlier release closed or archived. A case that was imported
/// as closed has no papers here and gets no volume.</summary>
[Job("列出待归档的案卷")]
internal sealed class OpenVolumes(MattersDb db, Volumes volumes, ArchiveCase archive, Workflow<CaseVolume> workflow) : QueuedJob("closed")
{
    protected override ModuleDb Db => db;

    // Each volume has a commit of its own.
    protected override int Portion => 100;

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct)
    {
        var cases = db.Set<Case>()
            .Where(caseFile => caseFile.State == CaseState.Closed && !db.Set<CaseVolume>().Any(volume => volume.CaseId == caseFile.Id))
            .Where(caseFile => caseFile.ImportedOn == null || db.Set<Paper>().Any(paper => paper.OwnerId == caseFile.Id))
            .OrderBy(caseFile => caseFile.ActedAt)
            .Select(caseFile => caseFile.Id);
        var spots = db.Set<SpotPenalty>()
            .Where(spot => (spot.State == SpotState.Closed || spot.State == SpotState.Revoked) && !db.Set<CaseVolume>().Any(volume => volume.CaseId == spot.Id))
            .Select(spot => spot.Id);
        return [.. await FilterChanged(cases, changed, ct), .. await FilterChanged(spots, changed, ct)];
    }

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        foreach (var id in ids)
        {
            // A penalty on the spot has to wait until an agency covers its division again.
            if (await volumes.FindCase(id, ct) is not { } caseFile)
                await ScheduleRecheck(id, db.Now.AddHours(1), ct);
            else if (await volumes.Find(id, ct) is null)
                await CreateVolume(caseFile, ct);
            db.ChangeTracker.Clear();
        }
    }

    private async Task CreateVolume(Case caseFile, CancellationToken ct)
    {
        var volume = await volumes.CreateVolume(caseFile, ct);
        if (caseFile.Closing?.Archived is { } archived)
        {
            (volume.State, volume.Number, volume.Term) = (VolumeState.Archived, archived.Number, archived.Term);
            (volume.ArchivedOn, volume.ArchivedByName) = (archived.On, archived.ByName);
            volume.Obstacle = (await volumes.ClaimNumber(volume, ct))?.Message;
        }
        else
            volume.Obstacle = (await volumes.CheckMayLeave(caseFile, ct) ?? await archive.CheckPending(caseFile, ct))?.Message;
        await workflow.Commit(
            volume,
            workflow.BeginCreate(volume, "open", volume.ArchivedOn is null ? "案件已办结，等待归档" : $"此前已经{volume.Line()}", ct)
        );
    }
}
