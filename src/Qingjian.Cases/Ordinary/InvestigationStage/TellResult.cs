using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>告知监测结果 (办法30 art 29): makes the notice (DOC08) of what a monitoring report found. The party is told on the day it is served.</summary>
[Issues(PaperCode.ResultNotice)]
internal sealed class TellResult(CaseServices services) : CaseAction<TellResult.Request>(services)
{
    /// <param name="EvidenceId">The monitoring report among the evidence.</param>
    internal sealed record Request(
        string EvidenceId,
        [FormField("监测机构", Picker = Picker.Body, From = SamplingFact.Laboratory)] string Body,
        [FormField("报告字号", From = SamplingFact.ReportNumber)] string ReportNumber,
        [FormField("监测结果", MaxLength = FormFieldAttribute.Paragraphs, From = SamplingFact.Result)] string Result,
        [FormField("超标情况或鉴定结论", MaxLength = FormFieldAttribute.Paragraphs)] string Exceeded,
        long Version
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "no-report",
                "是本案的监测报告或鉴定意见",
                "",
                it => (it.Part as CaseEvidence)?.HasResultToTell() != true,
                "未找到该监测报告，请刷新后重新选择。"
            )
            {
                Field = "evidenceId",
                Hides = true,
            },
            new(
                "told-on-sample",
                "不是本局样品的报告",
                "",
                it => it.Part is CaseEvidence { Origin: "report" } && it.Case.Party.Post is null,
                "该报告的结果请在样品的页面上告知，案卷随之记录。"
            )
            {
                Hides = true,
            },
            new("result-told", "结果尚未告知", "", it =>
                it.Part is CaseEvidence { ResultToldOn: { } told } evidence
                    ? $"监测报告“{evidence.Name}”的结果已于{BeijingTime.InChinese(told)}告知当事人。"
                    : null
            )
            {
                Hides = true,
            },
            new(
                "notice-made",
                "尚未制作告知书",
                "",
                async it =>
                    it.Part is CaseEvidence { NoticePaperId: { } made }
                    && await it.Db.Set<Paper>().AnyAsync(p => p.Id == made && p.CancelledReason == null, it.Cancellation),
                "监测结果告知书已经制作，请在“文书”中登记送达；如有误，请先作废再重新制作。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var evidence = (CaseEvidence)work.Part!;
        var paper = await work.Issue(
            PaperCode.ResultNotice,
            _ => ResultNotice.Blocks(work.Case, evidence, request.Body.Trim(), request.ReportNumber.Trim(), request.Result, request.Exceeded, work.Today),
            title: evidence.MonitoringReport ? null : "鉴定结果告知书"
        );
        evidence.NoticePaperId = paper.Id;
        work.AddHistory($"制作监测结果告知书 {paper.Number}：{evidence.Name}");
        return null;
    }
}
