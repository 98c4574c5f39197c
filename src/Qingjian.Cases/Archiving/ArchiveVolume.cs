using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Archiving;

/// <summary>归档 from the list of volumes, where it can be done to many: it takes <see cref="ArchiveCase"/> and asks for the package.</summary>
internal sealed class ArchiveVolume(Volumes volumes, ArchiveCase archive) : EntityAction<CaseVolume, ArchiveCase.Request>
{
    public override async Task<Refusal?> Guard(CaseVolume entity, Work work) =>
        await volumes.CaseOf(entity.CaseId, work.Cancellation) is { } file ? await volumes.Held(file, work.Cancellation) ?? await archive.Guard(file, work) : Volumes.NoCase;

    public override async Task<Refusal?> Execute(CaseVolume entity, ArchiveCase.Request request, Work work)
    {
        var file = (await volumes.CaseOf(entity.CaseId, work.Cancellation))!;
        if ((await volumes.Enter(entity, file, request, work) ?? await volumes.Claim(entity, work.Cancellation)) is { } why)
            return why;
        entity.Queue(work.Say(entity.Line()));
        return file.OnTheSpot ? null : await work.Along<Case, ArchiveCase, ArchiveCase.Request>(file, entity, request);
    }
}
