using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Files;
using Qingjian.Platform.Messaging.Live;

namespace Qingjian.Platform.Documents.SignedCopies;

/// <summary>上传、更换、撤回签章件. Each change is a step in the history of the entity that owns the paper.</summary>
internal sealed class ChangeSignedCopy(
    PlatformDb db,
    CopyRights rights,
    FileStore files,
    BoundFile binder,
    AuditTrail trail,
    LiveSignals live,
    IEnumerable<IStateMachine> stateMachines
)
{
    private const int MaxFiles = 60;

    /// <param name="Replaces">Id of the present copy, if the paper has one.</param>
    internal sealed record Request(
        [FormField("签章件", Hint = "一个 PDF，或按页序上传的照片")] IReadOnlyList<string> FileIds,
        [FormField("更换的理由", Optional = true, MaxLength = 500)] string? Reason = null,
        string? Replaces = null
    );

    internal sealed record Withdrawal(string CopyId, [FormField("撤回的理由", MaxLength = 500)] string Reason);

    public async Task<Refusal?> Add(string id, Request request, CancellationToken ct)
    {
        if (await db.FindPaper(id, ct) is not { } paper)
            return Refusal.NotFound;
        var audit = request.Replaces is null ? Describe(paper, "add", "上传", reason: null) : Describe(paper, "replace", "更换", request.Reason);
        if ((await CheckCaller((await rights.FindTerms(paper, ct)).Refusal, audit, ct) ?? FormFields.Validate(request)) is { } refusal)
            return refusal;
        if (!(await FindScans(request.FileIds, ct)).Try(out var scans, out var why))
            return why;
        var present = await LoadPresent(paper, ct);
        if (present?.Id != request.Replaces)
            return Refusal.ChangedByOther;
        if (present is not null && audit.Reason is null)
            return Refusal.OfField("reason-missing", "reason", "该文书已有签章件，请填写更换的理由。");
        End(present, audit);
        await db.AddSignedCopy(paper, scans, audit, ct);
        await Commit(paper, audit, ct);
        return null;
    }

    public async Task<Refusal?> Withdraw(string id, Withdrawal request, CancellationToken ct)
    {
        if (await db.FindPaper(id, ct) is not { } paper)
            return Refusal.NotFound;
        var (audit, terms) = (Describe(paper, "withdraw", "撤回", request.Reason), await rights.FindTerms(paper, ct));
        if ((await CheckCaller(terms.Refusal, audit, ct) ?? terms.WithdrawalRefusal ?? FormFields.Validate(request)) is { } refusal)
            return refusal;
        var present = await LoadPresent(paper, ct);
        if (present?.Id != request.CopyId)
            return Refusal.ChangedByOther;
        End(present, audit);
        await Commit(paper, audit, ct);
        return null;
    }

    private static AuditRecord Describe(Paper paper, string act, string verb, string? reason) =>
        new($"signed-copy.{act}", paper.OwnerType, paper.OwnerId, $"{verb}《{paper.Title}》{paper.Number}的签章件") { Reason = UserInput.Optional(reason) };

    private async Task<Refusal?> CheckCaller(Refusal? refusal, AuditRecord audit, CancellationToken ct)
    {
        if (refusal is { OfPerson: true })
            await trail.RecordRefusal(audit, refusal.Message, ct);
        return refusal;
    }

    private async Task<Outcome<List<StoredFile>>> FindScans(IReadOnlyList<string> fileIds, CancellationToken ct)
    {
        var ids = fileIds.Distinct().ToList();
        if (ids.Count > MaxFiles)
            return Refusal.OfField("too-many-files", "fileIds", $"一份签章件最多 {MaxFiles} 个文件。请扫描成一个 PDF 后上传。");
        var scans = (await files.Find(ids, ct)).OrderBy(file => ids.IndexOf(file.Id)).ToList();
        if (scans.Count != ids.Count)
            return Refusal.OfField("no-file", "fileIds", "未找到上传的文件，请重新上传。");
        foreach (var scan in scans)
            if (await binder.CheckScan(scan, "fileIds", ct) is { } unfit)
                return unfit;
        return scans;
    }

    private async Task<SignedCopy?> LoadPresent(Paper paper, CancellationToken ct)
    {
        await db.ClaimUnique(["signed-copy", paper.Id], ct);
        return await db.Set<SignedCopy>().SingleOrDefaultAsync(copy => copy.PaperId == paper.Id && copy.EndedAt == null, ct);
    }

    private void End(SignedCopy? copy, AuditRecord audit)
    {
        if (copy is not null)
            (copy.EndedAt, copy.EndedByName, copy.EndedReason) = (db.Now, db.Caller.Name, audit.Reason);
    }

    // The step bears the paper's digest, so that an export which withholds the paper withholds the step too.
    private async Task Commit(Paper paper, AuditRecord audit, CancellationToken ct)
    {
        db.Note(audit, sha256: paper.DocxSha256, path: $"/papers/{paper.Id}");
        await db.Commit(audit, ct);
        live.RaiseFor(db, stateMachines.Where(each => each.Type == paper.OwnerType).Select(each => each.Topic).Append("signed-copies"));
    }
}
