using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Signatures;

/// <summary>A paper was issued that somebody has to sign.</summary>
/// <param name="SignerId">Null for any head of the agency.</param>
/// <param name="Own">The signer issued the paper himself, which counts as his signature.</param>
[StoredName("SignatureDue")]
internal sealed record SignatureDue(string PaperId, string Capacity, string? SignerId, bool Own, DateTimeOffset? NeededBy = null);

/// <summary>请同事签名.</summary>
[StoredName("AskToCountersign")]
internal sealed class AskToCountersign(PlatformDb db, Workflow<Countersignature> workflow, PaperReaders readers, IArchivedPapers archive)
    : IHandle<SignatureDue>
{
    internal sealed record Request(
        string PaperId,
        [FormField("签名人")] string PersonId,
        [FormField("签名身份", MaxLength = 20, Example = "例如：记录人")] string Capacity
    );

    internal sealed record Asked(string Id);

    public static async Task<Refusal?> CheckStillSignable(ModuleDb db, IArchivedPapers archive, Paper? paper, CancellationToken ct) =>
        paper is null || await db.FindVoidReason(paper, ct) is not null || await archive.IsArchived(paper, ct)
            ? Refusal.Of("paper-obsolete", "文书已经作废、换发或归档，签名不再变动。")
            : null;

    // A signer without an account that can open the paper is not asked: the paper has a line for a handwritten signature.
    public async Task HandleEvent(SignatureDue message, CancellationToken ct)
    {
        if (await db.FindPaper(message.PaperId, ct) is { } paper)
            await CreateRequest(paper, message, new(paper.IssuedBy, paper.IssuedByName), ct);
    }

    public async Task<Outcome<Asked>> Handle(Request request, CancellationToken ct)
    {
        if (await db.FindPaper(request.PaperId, ct) is not { } paper)
            return Refusal.NotFound;
        if ((PaperReaders.WorksOn(paper, db.Caller) ? FormFields.Validate(request) : AskForStamp.OnlyReads) is { } refusal)
            return refusal;
        var outcome = await CreateRequest(
            paper,
            new(paper.Id, UserInput.Line(request.Capacity), request.PersonId, Own: false),
            new(db.Caller.PersonId, db.Caller.Name),
            ct
        );
        return outcome.Try(out var asked, out var why) ? asked : why;
    }

    private async Task<Outcome<Asked>> CreateRequest(Paper paper, SignatureDue due, NamedOfficial requester, CancellationToken ct)
    {
        if (await CheckStillSignable(db, archive, paper, ct) is { } late)
            return late;
        if (
            (due.SignerId is null ? "局领导" : (await readers.ListReaders(paper, person => person == due.SignerId, ct)).FirstOrDefault()?.Name)
            is not { } signer
        )
            return Refusal.OfField("not-signer", "personId", "请选择能查看该文书的在岗人员。");
        await db.LockDivision(paper.Division, ct);
        var sameRequests = workflow.All.Where(each => each.PaperId == paper.Id && each.SignerId == due.SignerId && each.Capacity == due.Capacity);
        if (await sameRequests.AnyAsync(each => each.State != CountersignatureState.Dropped, ct))
        {
            await db.DiscardChanges();
            return Refusal.OfField("signature-asked", "personId", $"已提请{signer}签名。");
        }
        var asked = new Countersignature
        {
            Id = NewId.Make(),
            Division = paper.Division,
            OwnerId = paper.OwnerId,
            PaperId = paper.Id,
            Title = paper.Title,
            Number = paper.Number,
            Party = PaperParty.FindName(paper),
            Capacity = due.Capacity,
            SignerId = due.SignerId,
            Signer = signer,
            AskedById = requester.Id,
            AskedBy = requester.Name,
            AskedAt = db.Now,
            NeededBy = due.NeededBy,
        };
        if (due.Own)
            (asked.State, asked.AnsweredAt, asked.Picture) = (
                CountersignatureState.Signed,
                paper.IssuedAt,
                await HandSignature.LoadPicture(db, requester.Id, ct) ?? []
            );
        var work = workflow.BeginCreate(asked, "ask", due.Own ? $"{signer}制作文书，同时签名" : $"请{signer}作为{due.Capacity}签名", ct);
        await workflow.Commit(
            asked,
            work.AttachDigest(paper.DocxSha256)
                .AddEvidenceDetail(
                    new
                    {
                        asked.SignerId,
                        asked.Capacity,
                        Picture = Stamper.Digest(asked.Picture),
                    }
                )
        );
        return new Asked(asked.Id);
    }
}
