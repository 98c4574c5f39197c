using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>Who may act on a request, for whom it waits, and whether it is still wanted.</summary>
internal sealed class StampRouting(PlatformDb db, PaperReaders readers, IArchivedPapers archive)
{
    public async Task<Refusal?> CheckApprover(StampRequest request, UnitOfWork work) =>
        (await db.FindSeal(request, work.Cancellation))?.IsApprovedBy(work.Caller.PersonId) == true
        || (request.WaitsFor.Count == 0 && request.IsManagedBy(work.Caller))
            ? null
            : Refusal.OfCaller("not-seal-approver", "您不是该印章的用印审批人。");

    public async Task<Refusal?> CheckKeeper(StampRequest request, UnitOfWork work) =>
        await db.FindSeal(request, work.Cancellation) is { } seal && MayStamp(seal, request, work.Caller.PersonId)
            ? null
            : Refusal.OfCaller("not-keeper", "盖章由印章保管人办理，批准人不能自己盖章。");

    public async Task<Refusal?> CheckStillWanted(StampRequest request, CancellationToken ct) =>
        await FindLapseReason(request, ct) is { } why ? Refusal.Of("paper-obsolete", $"{why}，不再盖章。") : null;

    /// <summary>Why the stamp is no longer wanted, in a few words; null while it is.</summary>
    public async Task<string?> FindLapseReason(StampRequest request, CancellationToken ct) =>
        await db.FindPaper(request.PaperId, ct) is not { } paper ? "未找到文书"
        : await db.FindSeal(request, ct) is null or { State: OfficialSealState.Retired } ? "印章已注销"
        : await db.FindObsoleteReason(paper, ct) is { } why ? why
        : await archive.IsArchived(paper, ct) ? "案卷已经归档"
        : !request.Automatic ? null
        : paper.Service is not null ? "文书已用其他方式送达"
        : paper.Code == PaperCode.VisitNotice && await IsVisitDeclined(paper, ct) ? "检查没有获得批准"
        // The notice is shown at the gate. A stamp after the visit would falsely suggest that it had one then.
        : paper.Code == PaperCode.VisitNotice
        && await db.Set<Step>().AnyAsync(step => step.ObjectId == paper.OwnerId && step.Kind == "task.feedback" && step.At > paper.IssuedAt, ct)
            ? "检查已经结束"
        : paper.OwnerType == "task"
        && !await db.Set<TurnRow>().AnyAsync(entry => entry.ObjectType == "task" && entry.ObjectId == paper.OwnerId && entry.Ordinal > 0, ct)
            ? "任务已经结束"
        : null;

    /// <returns>Whether the request now waits for different people.</returns>
    public async Task<bool> UpdateWaitsFor(StampRequest request, CancellationToken ct)
    {
        if (await db.FindSeal(request, ct) is not { } seal || await db.FindPaper(request.PaperId, ct) is not { } paper)
            return false;
        var people = await readers.ListReaders(paper, person => request.ApprovedAt is null ? seal.IsApprovedBy(person) : MayStamp(seal, request, person), ct);
        if (people.SequenceEqual(request.WaitsFor))
            return false;
        request.WaitsFor = people;
        return true;
    }

    private async Task<bool> IsVisitDeclined(Paper notice, CancellationToken ct)
    {
        var forms = db.Set<Paper>().Where(paper => paper.OwnerId == notice.OwnerId && paper.Code == PaperCode.VisitApproval);
        var form = await forms.NewestFirst().Select(paper => paper.Id).FirstOrDefaultAsync(ct);
        return await db.Set<Countersignature>().AnyAsync(each => each.PaperId == form && each.State == CountersignatureState.Declined, ct);
    }

    private static bool MayStamp(OfficialSeal seal, StampRequest request, string person) =>
        person != request.ApprovedById && (seal.IsKeptBy(person) || person == request.StandInId);
}
