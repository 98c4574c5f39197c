using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Transfers.Referrals;

/// <summary>案件移送函 (DOC46) with its list and the receipt to be signed. What a government has to approve goes to it as a request (请示).</summary>
[Issues(PaperCode.ReferralLetter)]
internal sealed class DeliverReferral(CaseServices services, Materials materials) : Deliver<Referral, EmptyRequest>(services, materials)
{
    protected override Rule<ProcedureWork<Referral>>[] DeliveryRules =>
        [ResultChanges.NotHeld.For<ProcedureWork<Referral>>(it => it.Work).When(it => it.Procedure.Step is not null)];

    protected override Task<Paper> IssueLetter(Referral procedure, EmptyRequest request, IReadOnlyList<MaterialLine> lines, CaseWork work) =>
        work.Issue(PaperCode.ReferralLetter, head => Blocks(work.Case, procedure, lines, head), title: RequestTitle(procedure.Step));

    /// <summary>The title of the request for a step that a government approves; null for a letter of transfer.</summary>
    public static string? RequestTitle(string? step) => OrderToApprove(step) is { } order ? $"关于报请批准{order}的请示" : null;

    private static string? OrderToApprove(string? step) =>
        step is not null && step.StartsWith(OrderedPenalties.ToGovernment, StringComparison.Ordinal) ? step[OrderedPenalties.ToGovernment.Length..] : null;

    private static IReadOnlyList<Block> Blocks(Case caseFile, Referral procedure, IReadOnlyList<MaterialLine> lines, PaperHead head) =>
        [
            Flush($"{procedure.Recipient}："),
            Body($"我局在办理{caseFile.Heading()}（{caseFile.Number}）中查明：{WithFullStop(procedure.Facts)}"),
            Body($"当事人：{WithFullStop(caseFile.Party.Described)}"),
            Body($"{WithFullStop(procedure.Why)}{(procedure.Designation is { } number ? $"上级机关已指定管辖（{number}）。" : "")}"),
            Body(procedure.Step is { } step ? DescribeRequest(caseFile, step) : DescribeHandover(procedure)),
            TransferText.BuildContactLine(caseFile),
            head.Sign,
            .. TransferText.ListAndReceipt(lines, procedure.Recipient, OrderToApprove(procedure.Step) is null ? TransferText.ListCaption : "附件材料清单"),
        ];

    private static string DescribeRequest(Case caseFile, string step)
    {
        var referred = (caseFile.Decision?.Penalty ?? caseFile.Notice?.Penalty ?? caseFile.Report?.Proposed)?.Referred?.FirstOrDefault(each =>
            each.Step == step
        );
        var decided = caseFile.Decision is { } decision ? $"我局已就其他事项作出行政处罚决定（{decision.Number}）。" : "";
        var lead = decided + (referred is null ? "现" : $"依据{referred.Article}的规定，现");
        return OrderToApprove(step) is { } order ? $"{lead}报请批准对当事人{order}。妥否，请批示。" : $"{lead}{step}，请签收后将回执退回我局。";
    }

    private static string DescribeHandover(Referral procedure) =>
        $"依据{TransferLaw.PenaltyMeasures}{(procedure.ToBureau ? "第十六条" : "第十七条")}的规定，现移送你单位处理，请签收后将回执退回我局。"
        + (procedure.ToBureau ? "如对管辖权有异议，请报共同的上一级生态环境主管部门指定管辖，不得再自行移送。" : "");
}
