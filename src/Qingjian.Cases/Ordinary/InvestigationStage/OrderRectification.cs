using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>责令改正 (DOC15, 办法30 art 9): item, time and consequence. Not a penalty; may go out before the decision.</summary>
[Issues(PaperCode.RectificationOrder)]
internal sealed class OrderRectification(CaseServices services, CaseLaw law, Quotation quotation) : CaseAction<OrderRectification.Request>(services)
{
    /// <param name="Due">改正期限, a Beijing day.</param>
    internal sealed record Request(
        [FormField("改正内容", MaxLength = FormFieldAttribute.Paragraphs, From = OrderFact.Demand)] string Content,
        [FormField("改正期限")] DateOnly Due,
        long Version
    ) : IRequest
    {
        /// <summary>Beijing day on which the monitoring report that shows the discharge came in; the order is due from it (按日办法 art 8).</summary>
        [FormField("取得监测报告的日期", Optional = true, From = OrderFact.ReportDay)]
        public DateOnly? ReportOn { get; init; }
    }

    // Once the decision is served, the action is offered only if the violation was found to continue, or the term that the article requires has not been set.
    protected override Task<bool> IsOffered(CaseWork work) =>
        Task.FromResult(
            work.Case.State is CaseState.Served or CaseState.InExecution or CaseState.Demanded or CaseState.Court or CaseState.Revoked
                ? work.Case.Rectification?.Finding is ReinspectionFinding.Continuing or ReinspectionFinding.Refused
                    || (work.Case is { Rectification: null, State: not CaseState.Revoked } && work.Case.IsTermUnset())
                : work.Case.Rectification is not { ReinspectedOn: null }
        );

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.NotDaily,
            CaseRules.AgainstFirm,
            .. CaseRules.Officers,
            new(
                "order-open",
                "前一份责令改正已经复查",
                "",
                it => it.Case.Rectification is { ReinspectedOn: null },
                "已有责令改正决定尚未复查，请先复查再作新的决定。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("due-past", "改正期限不早于今天", "", it => it.Request.Due < it.Today, "改正期限不能早于今天。") { Field = "due" },
            new(
                "report-day",
                "取得监测报告的日期在违法行为发生之后，不晚于今天",
                "",
                it => it.Request.ReportOn > it.Today || it.Request.ReportOn < it.Case.Violations().Min(one => one.ActFrom),
                "取得监测报告的日期不得早于违法行为发生之日，不得晚于今天。"
            )
            {
                Field = "reportOn",
            },
            new("report-day", "取得监测报告的日期不晚于该报告入卷之日", "按日连续处罚办法第八条", async it =>
                await FindReportEntryDay(it.Work) is { } entered && it.Request.ReportOn > entered
                    ? $"监测报告已于{BeijingTime.InChinese(entered)}入卷，取得报告的日期不得晚于该日。"
                    : null
            )
            {
                Field = "reportOn",
            },
            new(
                "no-duty",
                "违反的条款已经确定",
                "",
                it => it.Case.Violations().Any(one => law.FindViolatedDuty(one) is null),
                "违反的条款尚未确定，不能制作责令改正决定书。请先选定法律依据。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var basis = CaseText.FormatArticle(caseFile.JoinDistinct(law.FindViolatedDuty));
        var bases = caseFile.Violations().Select(quotation.FindBasis).ToList();
        var evidence = await work.LoadEvidence();
        var names = await PaperNames.Of(work);
        var paper = await work.Issue(PaperCode.RectificationOrder, _ =>
            RectificationOrder.Blocks(caseFile, names, evidence, request.Content, request.Due, basis, bases, work.Limits, work.Today)
        );
        if ((request.ReportOn ?? (bases.Any(each => each?.DailyFine == true) ? await FindReportEntryDay(work) : null)) is { } reported)
            await work.StartClock("daily_order_after_report", reported);
        caseFile.EarlierOrders = caseFile.Orders();
        caseFile.Rectification = new Rectification(paper.Id, request.Content.Trim(), request.Due, work.Now)
        {
            AtOnce = OrderTerms.DemandsStop(request.Content, paper),
        };
        work.AddHistory($"制作责令改正决定书 {paper.Number}，期限至{BeijingTime.InChinese(request.Due)}");
        return null;
    }

    // For the first order of a case: the Beijing day on which its latest monitoring report was entered. The bureau had the report by then.
    private static async Task<DateOnly?> FindReportEntryDay(CaseWork work) =>
        work.Case.Rectification is null && (await work.LoadEvidence()).LastOrDefault(piece => piece.MonitoringReport) is { } report
            ? BeijingTime.DayOf(report.AddedAt)
            : null;
}
