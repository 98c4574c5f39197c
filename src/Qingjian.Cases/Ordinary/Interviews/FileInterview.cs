using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>上传签名的笔录: the scan enters the evidence log and the evidence of the case, and the text can be changed no more.</summary>
internal sealed class FileInterview(CaseServices services) : SubProcedureAction<CaseInterview, FileInterview.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("签名的笔录", Hint = "建议扫描成一个文件；如逐页拍照，请按页序上传")] IReadOnlyList<string> FileIds,
        [FormField("证明内容", MaxLength = 500, Hint = "写入告知书和决定书的证据清单", From = InterviewFact.Proves)] string Proves,
        [FormField("被询问人拒绝签名的情况", Optional = true, MaxLength = 500, Hint = "拒绝签名时填写：理由和见证人或录像，并在笔录上注明")]
            string? Refused = null
    ) : IRequest;

    protected override async Task<Refusal?> Guard(CaseInterview procedure, CaseWork work) =>
        await work.CheckOfficers()
        ?? (
            work.Case.State == CaseState.Investigating
                ? null
                : Refusal.Of("case-state", "本案不在调查取证阶段，不能增加证据。如需该笔录，请先退回补充调查；如不需要，请作废。")
        );

    protected override async Task<Refusal?> Execute(CaseInterview procedure, Request request, CaseWork work)
    {
        var (caseFile, ids) = (work.Case, request.FileIds.Distinct().ToList());
        var stored = (await work.Files.Find(ids, work.Cancellation)).ToDictionary(each => each.Id);
        if (stored.Count != ids.Count)
            return Refusal.OfField("no-file", "fileIds", "部分文件未找到，请重新上传。");
        var existingCount = await work.Db.Set<CaseEvidence>().CountAsync(each => each.CaseId == caseFile.Id, work.Cancellation);
        var refusalNote = UserInput.Optional(request.Refused);
        var name = $"对{procedure.Text.Person}的《调查询问笔录》{(refusalNote is null ? "" : "（被询问人拒绝签名）")}";
        foreach (var (at, scan) in ids.Select(id => stored[id]).Index())
        {
            work.Db.Add(
                new CaseEvidence
                {
                    Id = NewId.Make(),
                    CaseId = caseFile.Id,
                    Division = caseFile.Division,
                    Ordinal = existingCount + at + 1,
                    Kind = procedure.Capacity == InterviewedAs.Party ? EvidenceKind.PartyStatement : EvidenceKind.Testimony,
                    Name = ids.Count == 1 ? name : $"{name}第{at + 1}部分",
                    Origin = "file",
                    OriginId = scan.Id,
                    FileId = scan.Id,
                    Sha256 = scan.Sha256,
                    TakenOn = BeijingTime.DayOf(procedure.Text.From!.Value),
                    Provider = caseFile.Agency.Name,
                    Proves = request.Proves.Trim(),
                    AddedAt = work.Now,
                    AddedByName = work.Caller.Name,
                }
            );
            work.Audit.AttachFile(scan.Id, scan.Sha256, scan.Size);
        }
        procedure.FileIds = ids;
        caseFile.EvidenceVersion++;
        work.AddHistory(refusalNote is null ? "签名的询问笔录入卷" : "询问笔录入卷，被询问人拒绝签名", refusalNote);
        return null;
    }
}
