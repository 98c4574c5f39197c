using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>听证报告 (DOC22): the chair reports the disputed points and a proposal to the heads. The report is filed in the 副卷.</summary>
[Issues(PaperCode.HearingReport)]
internal sealed class ReportHearing(CaseServices services) : CaseAction<ReportHearing.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("争议焦点", MaxLength = 4000)] string Disputes,
        [FormField("处理意见", MaxLength = 4000)] string Opinion
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "no-hearing",
                "听证已经形成笔录，尚未制作报告",
                "行政处罚法第六十四条",
                it => it.Case.Hearing is not { RecordedAt: not null, ReportPaperId: null },
                "没有等待报告的听证，请先登记听证笔录。"
            ),
            new("not-chair", "由听证主持人制作", "", it =>
                it.Case.Hearing is { } hearing && !it.Caller.Is(hearing.ChairId) ? $"听证报告由主持人 {hearing.ChairName} 制作。" : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, hearing) = (work.Case, work.Case.Hearing!);
        var paper = await work.Issue(PaperCode.HearingReport, head =>
            HearingPapers.BuildReport(caseFile, hearing, request.Disputes.Trim(), request.Opinion.Trim(), head.Day)
        );
        caseFile.Hearing = hearing with { ReportPaperId = paper.Id };
        work.AddHistory($"提交听证报告 {paper.Number}");
        return null;
    }
}
