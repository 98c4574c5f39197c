using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers.Issuing;
using static Qingjian.Platform.Documents.OfficialSeals.Signatures.CountersignatureState;

namespace Qingjian.Platform.Documents.OfficialSeals.Signatures;

internal static class CountersignatureStateMachine
{
    public static readonly StateMachine<Countersignature, CountersignatureState> Table = new StateMachine<Countersignature, CountersignatureState>(
        "countersignature",
        "文书签名"
    )
        .UserAction<Countersign, EmptyRequest>("sign", "签名确认", Permission.ReadCases, Transition.From(Waiting, Declined).To(Signed))
        .RequiresReauthentication()
        .AllowInBulk()
        .UserAction<DeclineCountersignature, ReasonRequest>("decline", "不同意签名", Permission.ReadCases, Transition.From(Waiting, Signed).To(Declined))
        .UserAction<DropCountersignature, ReasonRequest>("take-back", "取消网上签名", Permission.ReadCases, Transition.From(Waiting).To(Dropped));
}

/// <summary>An action that only the signer may take, and only while the file is open.</summary>
internal abstract class SignerAction<TRequest>(IArchivedPapers archive) : EntityAction<Countersignature, TRequest>
{
    public override async Task<Refusal?> Guard(Countersignature entity, UnitOfWork work) =>
        entity.CheckSigner(work.Caller)
        ?? await AskToCountersign.CheckStillSignable(work.Db, archive, await work.Db.FindPaper(entity.PaperId, work.Cancellation), work.Cancellation);
}

/// <summary>签名确认: the evidence entry ties account, time and handwriting to the digest of the paper.</summary>
internal sealed class Countersign(IArchivedPapers archive) : SignerAction<EmptyRequest>(archive)
{
    public override async Task<Refusal?> Execute(Countersignature entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.SignerId, entity.Signer, entity.AnsweredAt, entity.Reason) = (work.Caller.PersonId, work.Caller.Name, work.Now, null);
        entity.Picture = await HandSignature.LoadPicture(work.Db, work.Caller.PersonId, work.Cancellation) ?? [];
        work.AttachDigest((await work.Db.FindPaper(entity.PaperId, work.Cancellation))!.DocxSha256)
            .AddEvidenceDetail(new { entity.Capacity, Picture = Stamper.Digest(entity.Picture) });
        return null;
    }
}

/// <summary>不同意签名, also after signing by mistake. The reason is shown on the page of signatures.</summary>
internal sealed class DeclineCountersignature(IArchivedPapers archive) : SignerAction<ReasonRequest>(archive)
{
    public override Task<Refusal?> Execute(Countersignature entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.SignerId, entity.Signer, entity.AnsweredAt) = (work.Caller.PersonId, work.Caller.Name, work.Now);
        (entity.Reason, entity.Picture) = (request.Reason.Trim(), []);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>取消网上签名: the signer signs on paper, or was asked by mistake.</summary>
internal sealed class DropCountersignature : EntityAction<Countersignature, ReasonRequest>
{
    public override Task<Refusal?> Guard(Countersignature entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.AskedById) || work.Caller.May(Permission.ApproveFiling) ? null : entity.CheckSigner(work.Caller));

    public override Task<Refusal?> Execute(Countersignature entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Reason = request.Reason.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
