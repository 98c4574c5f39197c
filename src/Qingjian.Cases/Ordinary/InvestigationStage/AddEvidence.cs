using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>登记证据 (办法30 art 26): a file with its kind, its origin and what it proves. New evidence reopens a review.</summary>
internal sealed class AddEvidence(CaseServices services) : CaseAction<AddEvidence.Request>(services)
{
    /// <param name="Kind">One of the eight kinds.</param>
    /// <param name="FileId">Stored file.</param>
    /// <param name="MonitoringReport">Whether it is a monitoring report, whose result the party must be told.</param>
    /// <param name="ResultToldOn">Day the party was told.</param>
    /// <param name="Point">The point of the case that it proves; null if its kind implies the point.</param>
    internal sealed record Request(
        [FormField("证据种类", Usual = EvidenceKind.Documentary)] EvidenceKind Kind,
        [FormField("名称")] string Name,
        [FormField("文件")] string FileId,
        [FormField("提取日期", From = ClockFact.Today)] DateOnly TakenOn,
        [FormField("提供单位或个人", From = PartyFact.Name)] string Provider,
        [FormField("证明内容", MaxLength = FormFieldAttribute.Paragraphs)] string Proves,
        [FormField("这是监测报告，结果须告知当事人", Optional = true)] bool MonitoringReport,
        [FormField("结果告知日期", Optional = true, Hint = "如已告知，请填写；如未告知，请在证据列表中制作监测结果告知书并送达。")] DateOnly? ResultToldOn,
        long Version,
        [FormField("证明哪一项", Optional = true, Hint = "营业执照、质控记录等请选择对应事项；也可以随后在“对应证据”中逐项勾选。")] ProofPoint? Point = null
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("future-day", "提取日期不晚于今天", "", it => it.Request.TakenOn > it.Today, "提取日期不能晚于今天。") { Field = "takenOn" },
            new(
                "told-day",
                "告知监测结果的日期在提取日期和今天之间",
                "",
                it => it.Request.ResultToldOn > it.Today || it.Request.ResultToldOn < it.Request.TakenOn,
                "告知监测结果的日期不能早于取得报告的提取日期，也不能晚于今天；尚未告知时请留空。"
            )
            {
                Field = "resultToldOn",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request) => (await AddStoredFile(work, request)).Fault();

    /// <summary>Puts a stored file on the case as its next piece of evidence.</summary>
    public static async Task<Outcome<CaseEvidence>> AddStoredFile(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (await work.Files.Find([request.FileId], work.Cancellation) is not [var stored])
            return Refusal.OfField("no-file", "fileId", "未找到证据文件，请重新上传。");

        var ordinal = await work.Db.Set<CaseEvidence>().CountAsync(e => e.CaseId == caseFile.Id, work.Cancellation) + 1;
        var added = work.Db.Add(
            new CaseEvidence
            {
                Id = NewId.Make(),
                CaseId = caseFile.Id,
                Division = caseFile.Division,
                Ordinal = ordinal,
                Kind = request.Kind,
                Name = request.Name.Trim(),
                Origin = "file",
                OriginId = stored.Id,
                FileId = stored.Id,
                Sha256 = stored.Sha256,
                TakenOn = request.TakenOn,
                Provider = request.Provider.Trim(),
                Proves = request.Proves.Trim(),
                Point = request.Point,
                MonitoringReport = request.MonitoringReport,
                ResultToldOn = request.ResultToldOn,
                AddedAt = work.Now,
                AddedByName = work.Caller.Name,
            }
        );
        caseFile.EvidenceVersion++;
        work.Audit.AttachFile(stored.Id, stored.Sha256, stored.Size);
        work.AddHistory($"登记证据：{request.Name.Trim()}");
        return added.Entity;
    }
}
