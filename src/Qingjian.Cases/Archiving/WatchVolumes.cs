using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Archiving;

/// <summary>Marks the volumes whose case has changed since their package was made, and notes why others cannot be archived yet. A volume's page and a hand-over
/// make their own checks.</summary>
[Job("核对档案包是否过时")]
internal sealed class WatchVolumes(MattersDb db, Volumes volumes, ArchiveCase archive, SubProcedureStore procedures, Debts debts, Workflow<CaseVolume> workflow)
    : QueuedJob("volume")
{
    protected override ModuleDb Db => db;

    protected override int Portion => 500;

    // The queue holds ids of cases and of the entities in their files; the result holds case ids.
    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct)
    {
        var watched = db.Set<CaseVolume>().Where(each => each.State == VolumeState.Waiting || CaseVolume.WithPackage.Contains(each.State));
        // Only a change gives a waiting volume its first obstacle.
        if (changed is null)
            return await watched.Where(each => each.State != VolumeState.Waiting || each.Obstacle != null).Select(each => each.CaseId).ToListAsync(ct);
        var packedCaseIds =
            from source in db.Set<VolumeSource>()
            where changed.Contains(source.ObjectId)
            join volume in db.Set<CaseVolume>() on source.VolumeId equals volume.Id
            select volume.CaseId;
        var orderCaseIds = db.Set<SiteOrder>().Where(order => changed.Contains(order.Id) && order.CaseId != null).Select(order => order.CaseId!);
        string[] cases =
        [
            .. changed,
            .. await procedures.ListCaseIds(changed, ct),
            .. await packedCaseIds.ToListAsync(ct),
            .. await orderCaseIds.ToListAsync(ct),
        ];
        return await FilterChanged(watched.Select(each => each.CaseId), cases, ct);
    }

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        var found = await db.Set<CaseVolume>().AsNoTracking().Where(each => ids.Contains(each.CaseId)).ToListAsync(ct);
        string[] packedIds = [.. found.Where(volume => volume.HasPackage()).Select(volume => volume.Id)];
        await workflow.RunOnEach<MoveVolume, MoveVolume.To>(
            (await FilterChanged(VolumeSource.QueryOutdatedIds(db), packedIds, ct)).Distinct(),
            volume => volume.HasPackage() ? new(VolumeState.Outdated, "档案包需要重新制作", VolumeSource.ChangedMessage) : null,
            ct
        );
        foreach (var volume in found.Where(each => each.State == VolumeState.Waiting))
            await NoteObstacle(volume, ct);
    }

    private async Task NoteObstacle(CaseVolume volume, CancellationToken ct)
    {
        db.ChangeTracker.Clear();
        var (today, caseFile) = (db.Today, await volumes.FindCase(volume.CaseId, ct));
        var why = caseFile is null ? Volumes.NoCase : await volumes.CheckMayLeave(caseFile, ct) ?? await archive.CheckPending(caseFile, ct);
        var obstacle = why?.Message;
        // The obstacle only mirrors the case, so it needs no new version and no audit record.
        if (obstacle != volume.Obstacle)
            await db.Set<CaseVolume>()
                .Where(each => each.Id == volume.Id && each.State == VolumeState.Waiting)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.Obstacle, obstacle), ct);
        if (why is null)
            return;
        // Most volumes wait for months until the time to sue is over. The few others are checked daily.
        var lastDayToSue = why.Code == ArchiveCase.SuitOpen ? CourtWindow.ContestedUntil(caseFile!, await debts.LoadClocks(caseFile!, ct)) : null;
        await ScheduleRecheck(volume.CaseId, BeijingTime.StartOf((lastDayToSue ?? today).AddDays(1)), ct);
    }
}
