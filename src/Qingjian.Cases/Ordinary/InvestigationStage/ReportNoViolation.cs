using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>报告违法事实不能成立 (DOC16, 处罚法 art 57): the investigation has proven no violation, so the report needs no legal basis and no assessment.</summary>
[Issues(PaperCode.InvestigationReport)]
internal sealed class ReportNoViolation(CaseServices services, PenaltyRules penalties, ICrimeHints hints) : CaseAction<ReportNoViolation.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("调查经过", MaxLength = FormFieldAttribute.Paragraphs, From = ReportFact.Course)] string Course,
        [FormField(
            "违法事实不能成立的理由",
            MaxLength = FormFieldAttribute.Paragraphs,
            Hint = "请填写查明的情况或欠缺的证据，内容将写入调查报告和不予处罚决定书。"
        )]
            string Conclusion
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.PartySettled,
            ResultChanges.Reviewed,
            .. CaseRules.Officers,
            new(
                "ground-contradicted",
                "没有认定以违法为前提的不予处罚、从轻或减轻情形",
                "行政处罚法第五十七条",
                async it => (await CaseGround.ListGrounds(it)).Exists(PardonDoubts.PresumesViolation),
                "本案已适用的清单事项以违法行为成立为前提。如违法事实不能成立，请先撤回该清单事项。"
            ),
            CaseRules.RequireNoOpenHint(hints),
        ];

    public override bool Stands(Case caseFile) => caseFile.Report is { NoViolation: true };

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, evidence) = (work.Case, await work.LoadEvidence());
        var (course, conclusion) = (request.Course.Trim(), request.Conclusion.Trim());
        var paper = await work.Issue(PaperCode.InvestigationReport, _ =>
            InvestigationReport.BuildNoViolation(caseFile, evidence, course, conclusion, work.Today)
        );
        await work.AskToSign(paper, "调查人员", caseFile.Investigators.Select(each => each.PersonId));
        var proofs = await penalties.LoadProofs(work);
        var seemsProven = caseFile.Violations().Any(one => caseFile.FindDisproof(one) is null && ElementProof.DescribeGaps(proofs, [one]) is null);
        var noPenalty = new Penalty(Warning: false, Fine: null, []);
        caseFile.Report = new Report(course, conclusion, noPenalty, Complex: false, PublicInterest: false, paper.Id, work.Caller.Name, work.Now)
        {
            NoViolation = true,
            PardonDoubt = seemsProven || caseFile.HasDefiedOrder() ? "案卷中有证明违法行为的证据，调查报告却认为违法事实不能成立" : null,
        };
        (caseFile.Review, caseFile.SentBack) = (null, false);
        work.AddHistory("提交调查报告：违法事实不能成立，建议不予行政处罚");
        return null;
    }
}
