using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>A paper that must be served or stamped was issued by an agency that has a seal.</summary>
/// <param name="InPerson">The issuer acted in person; nobody entered the action on his behalf.</param>
[StoredName("StampDue")]
internal sealed record StampDue(string PaperId, OriginalActor By, bool InPerson);

/// <summary>Requests the stamp for each new paper that must be served or stamped, and ends the requests of the papers that it replaces.</summary>
internal sealed class StampNewPapers : IFollowsPapers
{
    public async Task OnIssued(ModuleDb db, Paper paper, PaperKind kind, string agency, AuditRecord audit, CancellationToken ct)
    {
        if (!await db.HasOfficialSeal(agency, paper.Division, ct))
            return;
        if (paper.ForParty || (kind.Stamped && AskForStamp.TakesSeal(paper)))
            audit.Publish(new StampDue(paper.Id, db.HistoryActor ?? new(db.Caller.PersonId, db.Caller.Name, db.Caller.PostTitle), db.HistoryActor is null));
        audit.Publish(new StampingChanged(paper.OwnerId));
    }
}

/// <summary>申请用印. If an approver issues the paper himself, that counts as his approval. A manual request approves nothing.</summary>
[StoredName("AskForStamp")]
internal sealed class AskForStamp(PlatformDb db, Workflow<StampRequest> workflow, StampRouting routing) : IHandle<StampDue>
{
    public static readonly Refusal OnlyReads = Refusal.OfCaller("only-reads", "您对该文书只能查看，请由承办单位办理。");

    internal sealed record Request(string PaperId);

    internal sealed record Asked(string Id);

    /// <summary>Internal forms are signed, not stamped.</summary>
    public static bool TakesSeal(Paper paper) =>
        paper.ForParty || (PaperContent.FromJson(paper.Content) is var content && (content.Sealed || content.Blocks.Any(block => block is SignOff)));

    public async Task HandleEvent(StampDue message, CancellationToken ct)
    {
        if (await db.FindPaper(message.PaperId, ct) is { } paper)
            await db.RunAsDoneBy(message.By, () => CreateRequest(paper, message.By, message.InPerson, automatic: true, ct));
    }

    public async Task<Outcome<Asked>> Handle(Request request, CancellationToken ct)
    {
        if (await db.FindPaper(request.PaperId, ct) is not { } paper)
            return Refusal.NotFound;
        if (!PaperReaders.WorksOn(paper, db.Caller))
            return OnlyReads;
        var outcome = await CreateRequest(paper, new(db.Caller.PersonId, db.Caller.Name, db.Caller.PostTitle), inPerson: false, automatic: false, ct);
        return outcome.Try(out var asked, out var why) ? asked : why;
    }

    private async Task<Outcome<Asked>> CreateRequest(Paper paper, OriginalActor requester, bool inPerson, bool automatic, CancellationToken ct)
    {
        if (!TakesSeal(paper))
            return Refusal.Of("paper-internal", $"《{paper.Title}》没有机关落款，不加盖印章。");
        if (await db.FindSeal(paper, ct) is not { } seal)
            return Refusal.Of("no-official-seal", "制作该文书的机关尚未启用电子印章。请局领导在“电子印章”中登记，或打印后加盖实物印章。");
        var request = new StampRequest
        {
            Id = NewId.Make(),
            Division = paper.Division,
            OwnerType = paper.OwnerType,
            OwnerId = paper.OwnerId,
            PaperId = paper.Id,
            Title = paper.Title,
            Number = paper.Number,
            Addressee = PaperParty.FindName(paper),
            SealId = seal.Id,
            SealName = seal.Name,
            SealDivision = seal.Division == paper.Division ? null : seal.Division,
            Automatic = automatic,
            AskedById = requester.PersonId,
            AskedBy = requester.Name,
            AskedAt = db.Now,
        };
        if (await routing.CheckStillWanted(request, ct) is { } why)
            return why;
        var approves = inPerson && seal.IsApprovedBy(requester.PersonId);
        if (approves)
            (request.State, request.ApprovedById, request.ApprovedBy, request.ApprovedAt) = (
                StampRequestState.Approved,
                requester.PersonId,
                requester.Name,
                db.Now
            );
        await routing.UpdateWaitsFor(request, ct);

        await db.LockDivision(paper.Division, ct);
        if (
            await workflow.All.AnyAsync(
                each => each.PaperId == paper.Id && each.State != StampRequestState.Dropped && each.State != StampRequestState.Annulled,
                ct
            )
        )
        {
            await db.DiscardChanges();
            return Refusal.Of("stamp-asked", "该文书已经申请过用印，请刷新页面查看进展。");
        }
        var historyText = (automatic, approves) switch
        {
            (true, true) => "签发文书，同时批准用印",
            (true, false) => "制作文书，同时申请用印",
            _ => "申请用印",
        };
        await workflow.Commit(request, workflow.BeginCreate(request, "ask", historyText, ct).AttachDigest(paper.DocxSha256));
        return new Asked(request.Id);
    }
}
