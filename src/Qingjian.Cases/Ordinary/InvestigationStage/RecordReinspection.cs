using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.SiteOrders;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>登记复查: what the re-inspection of an order to rectify found, within 30 days of its service (按日办法 art 10).</summary>
internal sealed class RecordReinspection(CaseServices services, FileStore files) : CaseAction<RecordReinspection.Request>(services)
{
    /// <param name="On">Beijing day of the re-inspection.</param>
    internal sealed record Request(
        [FormField("复查日期", From = OrderFact.ReinspectionDay)] DateOnly On,
        [FormField("复查结果", Hint = "登记为已改正后，不再按日连续处罚。如违法行为已经停止，只是未交报告，则不属于仍在继续。")] ReinspectionFinding Finding,
        [FormField("复查情况", MaxLength = FormFieldAttribute.Paragraphs, From = OrderFact.ReinspectionNote)] string Note,
        long Version
    ) : IRequest
    {
        /// <summary>Stored files of its record; they become evidence of this case and of a daily fine that follows.</summary>
        [FormField("复查笔录", Optional = true, Hint = "登记为证据，按日连续处罚时随案带入。")]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    protected override Rule<CaseWork>[] Rules =>
        [
            .. CaseRules.Officers,
            new(
                "no-order",
                "有待复查的责令改正决定",
                "生态环境行政处罚办法第九条",
                it => it.Case.Rectification is not { ReinspectedOn: null },
                "没有待复查的责令改正决定。"
            )
            {
                Hides = true,
            },
            new(
                "order-not-served",
                "责令改正决定书已经送达",
                "按日连续处罚办法第十条",
                it => it.Case.Rectification?.ServedOn is null,
                "责令改正决定书尚未送达，复查在送达之后进行。请先登记送达。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "reinspection-day",
                "复查日期在送达之后，不晚于今天",
                "",
                it => it.Request.On < it.Case.Rectification!.ServedOn || it.Request.On > it.Today,
                "复查日期不得早于送达日期，不得晚于今天。"
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, order) = (work.Case, work.Case.Rectification!);
        if (request.FileIds is [_, ..] ids && await AttachRecords(work, ids, request) is { } fileRefusal)
            return fileRefusal;
        caseFile.Rectification = order with
        {
            ReinspectedOn = request.On,
            Finding = request.Finding,
            FindingNote = request.Note.Trim(),
            ReinspectedByName = work.Caller.Name,
        };
        await work.Clocks.End(caseFile.Id, "daily_reinspection", request.On, ClosingApproval.DescribeFinding(request.Finding), work.Cancellation);
        work.AddHistory($"复查：{ClosingApproval.DescribeFinding(request.Finding)}", request.Note);
        return await work.TakeSiteOrders();
    }

    private async Task<Refusal?> AttachRecords(CaseWork work, IReadOnlyList<string> ids, Request request)
    {
        var sheets = await files.Find([.. ids], work.Cancellation);
        if (sheets.Count != ids.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "部分复查笔录未找到，请重新上传。");
        await AddAsEvidence(work, sheets, request.On, request.Finding);
        return null;
    }

    /// <summary>The record of a re-inspection becomes evidence of the case.</summary>
    public static async Task AddAsEvidence(CaseWork work, IReadOnlyList<StoredFile> sheets, DateOnly on, ReinspectionFinding finding)
    {
        var caseFile = work.Case;
        var pending = work.Db.ChangeTracker.Entries<CaseEvidence>().Count(each => each.State == EntityState.Added && each.Entity.CaseId == caseFile.Id);
        var existingCount = pending + await work.Db.Set<CaseEvidence>().CountAsync(each => each.CaseId == caseFile.Id, work.Cancellation);
        foreach (var (at, sheet) in sheets.Index())
        {
            work.Db.Add(
                new CaseEvidence
                {
                    Id = NewId.Make(),
                    CaseId = caseFile.Id,
                    Division = caseFile.Division,
                    Ordinal = existingCount + at + 1,
                    Kind = EvidenceKind.SiteRecord,
                    Name = sheets.Count == 1 ? "复查笔录" : $"复查笔录（第{at + 1}份）",
                    Origin = "file",
                    OriginId = sheet.Id,
                    FileId = sheet.Id,
                    Sha256 = sheet.Sha256,
                    TakenOn = on,
                    Provider = caseFile.Agency.Name,
                    Proves = $"复查时{ClosingApproval.DescribeFinding(finding)}",
                    Point = ProofPoint.Correction,
                    AddedAt = work.Now,
                    AddedByName = work.Caller.Name,
                }
            );
            work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        }
        if (caseFile.Decision is null)
            caseFile.EvidenceVersion++;
    }
}
