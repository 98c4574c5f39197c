using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>复核陈述申辩 (DOC19, 办法30 art 45): each argument accepted, accepted in part or rejected, with the reason.</summary>
[Issues(PaperCode.StatementReview)]
internal sealed class AnswerStatement(CaseServices services) : CaseAction<AnswerStatement.Request>(services)
{
    /// <param name="Findings">Each argument with the finding on it.</param>
    internal sealed record Request([FormField("逐条复核")] IReadOnlyList<ArgumentFinding> Findings, long Version) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(work.Case.Defence?.Unanswered == true);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "no-statement",
                "当事人提出了陈述申辩",
                "生态环境行政处罚办法第四十五条",
                it => it.Case.Defence?.Statement is null,
                "当事人未提出陈述申辩，无须复核。"
            ),
            new(
                "statement-answered",
                "陈述申辩尚未复核",
                "生态环境行政处罚办法第四十五条",
                it => it.Case.Defence is { AnsweredAt: not null },
                "陈述申辩已经复核，复核意见不能替换。如当事人补充陈述申辩，请先登记，再作复核。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules => [CaseRules.RequireReasons("findings").For<CaseRequest<Request>>(it => it.Request.Findings)];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, defence) = (work.Case, work.Case.Defence!);
        var paper = await work.Issue(PaperCode.StatementReview, _ => StatementReview.Blocks(caseFile, request.Findings, work.Caller.Name, work.Today));
        // The answers to a supplement are added to the earlier answers.
        caseFile.Defence = defence with
        {
            Findings = [.. defence.Findings, .. request.Findings],
            AnsweredAt = work.Now,
            AnsweredByName = work.Caller.Name,
            AnswerPaperId = paper.Id,
        };
        if (caseFile.Report is { } report)
            caseFile.Report = Doubts.AddDefenceDoubts(report, request.Findings);
        if (caseFile.Report is { } answered)
            caseFile.Report = answered with { Doubts = [.. answered.Doubts.Union(Liability.ListCapacityDoubts(caseFile.Party, [defence.Statement!]))] };
        work.AddHistory($"复核陈述申辩：{ArgumentFinding.DescribeCounts(request.Findings)}");
        return null;
    }
}
