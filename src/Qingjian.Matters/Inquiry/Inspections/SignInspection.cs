namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>签名: a signature on exactly the present content, or the note that the party refused (办法30 art 28).</summary>
internal sealed class SignInspection(MattersDb db, FileStore files) : EntityAction<Inspection, SignInspection.Request>
{
    /// <param name="Version">Version of the record that the signer has read.</param>
    /// <param name="Role">officer, party, witness or interviewee.</param>
    /// <param name="PersonId">For an officer: which of the two.</param>
    /// <param name="Name">For all but officers: name.</param>
    /// <param name="FileId">Picture of the signature; null when refused.</param>
    /// <param name="Refused">The party refuses to sign.</param>
    /// <param name="Reason">Why, when refused.</param>
    /// <param name="Witness">Who witnessed the refusal, or how it was filmed.</param>
    internal sealed record Request(
        long Version,
        SignatureRole Role,
        string? PersonId,
        string? Name,
        string? FileId,
        bool Refused,
        string? Reason,
        string? Witness
    ) : IRequest;

    internal sealed record Answer(long Version);

    public override Refusal? StateRefusal(Inspection entity) => entity.CheckOpen();

    public override Task<Refusal?> Guard(Inspection entity, UnitOfWork work) => Task.FromResult(entity.CheckCrewMember(work.Caller) ?? entity.CheckOpen());

    public override async Task<Refusal?> Execute(Inspection entity, Request request, UnitOfWork work)
    {
        var file = string.IsNullOrEmpty(request.FileId) ? null : (await files.Find([request.FileId], work.Cancellation)).SingleOrDefault();
        var digest = RecordText.ContentDigest(entity, await db.LoadPhotos(entity.Id, work.Cancellation));
        if (!BuildSignature(entity, request, file, digest, work.Now).Try(out var signature, out var why))
            return why;
        entity.Signatures =
        [
            .. entity.Signatures.Where(s =>
                Signature.SignerKey(s.Role, s.PersonId, s.Name) != Signature.SignerKey(signature.Role, signature.PersonId, signature.Name)
            ),
            signature,
        ];
        work.WithReason(signature.Reason).AddHistory(signature.Refused ? $"{signature.Name}拒绝在笔录上签名" : $"{signature.Name}在笔录上签名");
        if (file is not null)
            work.Audit.AddEvidence("evidence.add", file.Sha256, file.Size);
        return null;
    }

    public static Task<Answer> BuildAnswer(Inspection entity, UnitOfWork work) => Task.FromResult(new Answer(entity.Version));

    internal static Outcome<Signature> BuildSignature(Inspection record, Request request, StoredFile? file, string digest, DateTimeOffset now)
    {
        if (record.EndedAt is null)
            return Refusal.OfField("record-not-ended", "endedAt", "请先填写检查结束时间，再签名。");
        if (request.Role == SignatureRole.Interviewee && record.Content.Interviews.All(talk => talk.Person.Trim() != GetSignerName(request)))
            return Refusal.OfField("signer-name", "name", "笔录中没有对该人的询问，请核对姓名。");
        if (request.Refused)
        {
            if (request.Role is not (SignatureRole.Party or SignatureRole.Interviewee))
                return Refusal.Of("officer-must-sign", "执法人员不能拒签。");
            if (string.IsNullOrWhiteSpace(request.Reason))
                return Refusal.OfField("refusal-reason", "reason", "请填写当事人拒绝签名的情况。");
            if (string.IsNullOrWhiteSpace(request.Witness))
                return Refusal.OfField("refusal-witness", "witness", "请填写见证人；如没有见证人，请填写录像情况。");
            return new Signature(
                request.Role,
                PersonId: null,
                GetSignerName(request) ?? record.Content.SiteContact,
                FileId: null,
                Refused: true,
                request.Reason.Trim(),
                request.Witness.Trim(),
                now,
                digest
            );
        }
        if (file is null || !file.Type.StartsWith("image/", StringComparison.Ordinal))
            return Refusal.OfField("signature-missing", "fileId", "未收到签名，请在签名板上重新签名。");
        if (request.Role == SignatureRole.Officer)
            return record.Crew.FirstOrDefault(c => c.PersonId == request.PersonId) is { } officer
                ? new Signature(SignatureRole.Officer, officer.PersonId, officer.Name, file.Id, Refused: false, Reason: null, Witness: null, now, digest)
                : Refusal.OfField("not-of-crew", "personId", "只有本次检查的两名执法人员能以检查人身份签名。");
        return GetSignerName(request) is { } name
            ? new Signature(request.Role, PersonId: null, name, file.Id, Refused: false, Reason: null, Witness: null, now, digest)
            : Refusal.OfField("signer-name", "name", "请填写签名人姓名。");
    }

    private static string? GetSignerName(Request request) => UserInput.Optional(request.Name);
}
