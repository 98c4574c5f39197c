namespace Qingjian.Cases.Archiving;

/// <summary>制作档案包: asks for the first package of an archived file, or for a new edition.</summary>
internal sealed class PackVolume(MattersDb db, Volumes volumes) : EntityAction<CaseVolume, EmptyRequest>
{
    public override async Task<bool> IsOffered(CaseVolume entity, UnitOfWork work) =>
        entity.State != VolumeState.Packed || await VolumeSource.QueryOutdatedIds(db).AnyAsync(id => id == entity.Id, work.Cancellation);

    public override async Task<Refusal?> Guard(CaseVolume entity, UnitOfWork work) =>
        await volumes.FindCase(entity.CaseId, work.Cancellation) is not { } caseFile
            ? Volumes.NoCase
            : await volumes.CheckMayLeave(caseFile, work.Cancellation)
                ?? (
                    caseFile.OnTheSpot || caseFile.Closing?.Archived is not null
                        ? null
                        : Refusal.Of("not-archived", "案件已经重新结案，请先在案件中点击“归档”。")
                );

    public override Task<Refusal?> Execute(CaseVolume entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Queue(work);
        return volumes.ClaimNumber(entity, work.Cancellation);
    }
}
