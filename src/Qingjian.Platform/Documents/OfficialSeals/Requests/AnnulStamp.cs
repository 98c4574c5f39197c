using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>作废盖章: annuls a stamp before the paper is served. The stamped files are no longer given out, the public check reports the annulment, and the seal
/// can be requested again.</summary>
internal sealed class AnnulStamp(PlatformDb db, StampRouting routing, IArchivedPapers archive) : EntityAction<StampRequest, ReasonRequest>
{
    public override async Task<Refusal?> Guard(StampRequest entity, UnitOfWork work)
    {
        if (!entity.IsManagedBy(work.Caller) && await routing.CheckApprover(entity, work) is { } refusal)
            return refusal;
        return
            await db.Set<Paper>().SingleOrDefaultAsync(each => each.Id == entity.PaperId, work.Cancellation) is { } paper
            && !(paper.Service?.RecordedAt >= entity.StampedAt)
            && !await archive.IsArchived(paper, work.Cancellation)
            ? null
            : Refusal.Of("paper-served", "盖章的文书已经送达或归档，不能作废盖章；如文字有误，请制作补正书。");
    }

    public override async Task<Refusal?> Execute(StampRequest entity, ReasonRequest request, UnitOfWork work)
    {
        (await db.Set<StampedPaper>().SingleAsync(each => each.Id == entity.Id, work.Cancellation)).AnnulledReason = entity.Reason = request.Reason.Trim();
        // The paper gets a new version, so that serving it at the same moment either fails or makes this action fail.
        db.Entry(db.Set<Paper>().Local.Single(each => each.Id == entity.PaperId)).Property(each => each.CancelledReason).IsModified = true;
        return null;
    }
}
