using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Judgement.Deadlines;
using static Qingjian.Cases.Ordinary.Papers.CaseText;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Collection;

/// <summary>同意（不同意）延期/分期缴纳罚款通知书 (DOC38, 办法30 art 74).</summary>
internal static class DeferralNotice
{
    public static string ChooseTitle(Case caseFile) =>
        caseFile.Execution!.Deferral!.Plan.Count switch
        {
            0 => "不同意延期（分期）缴纳罚款通知书",
            1 => "同意延期缴纳罚款通知书",
            _ => "同意分期缴纳罚款通知书",
        };

    public static IReadOnlyList<Block> Blocks(Case caseFile, Debt debt, DeadlineTable limits, DateOnly on)
    {
        var deferral = caseFile.Execution!.Deferral!;
        var granted = deferral.Plan.Count > 0;
        var lateFeeText =
            $"依据{CiteDeadline(limits["late_fee"])}的规定，每日按{(granted ? "该期" : "")}罚款数额的{limits["late_fee"].LimitOnPaper}加处罚款，加处罚款的数额不超过罚款的数额";
        return
        [
            Flush($"{caseFile.Party.Name}："),
            Body(
                $"我局作出的处罚决定（{caseFile.Decision!.Number}）对你（单位）处罚款{PaperWords.Of(debt.Fine)}。你（单位）于{PaperWords.Of(deferral.AppliedOn)}"
                    + $"提出书面申请，并提交困难证明等材料{deferral.FileIds.Count}份，称：{WithFullStop(deferral.Hardship)}申请：{WithFullStop(deferral.Wish)}"
            ),
            Body(
                $"经审查，{WithFullStop(deferral.Answer!)}依据《行政处罚法》第六十六条第二款、《生态环境行政处罚办法》第七十四条的规定，我局"
                    + (
                        granted
                            ? $"同意你（单位）{(deferral.Plan.Count == 1 ? "延期" : "分期")}缴纳尚欠罚款{PaperWords.Of(debt.Principal)}："
                            : "不同意你（单位）延期或者分期缴纳。"
                    )
            ),
            .. granted ? [BuildPlanTable(deferral)] : Array.Empty<Block>(),
            Body(
                granted
                    ? $"请按期到{caseFile.Agency.Bank ?? "指定的银行"}或者通过电子支付系统缴纳；最后一日是节假日的，顺延至节假日后的第一日。到期不缴纳的，{lateFeeText}；"
                        + "全部期限届满仍不缴纳的，我局将依法申请人民法院强制执行。"
                    : $"请在处罚决定确定的期限内缴纳罚款。到期不缴纳的，{lateFeeText}，我局并将依法申请人民法院强制执行。"
            ),
            ContactLines(caseFile),
            new SignOff(caseFile.Agency.Name, on),
            .. granted ? [Flush($"抄送：{caseFile.Agency.Bank ?? "收缴罚款的机构"}")] : Array.Empty<Block>(),
        ];
    }

    private static DataTable BuildPlanTable(Deferral deferral) =>
        new(
            [1, 3, 3],
            [
                ["期次", "缴纳期限", "金额（元）"],
                .. deferral.Plan.Select(IReadOnlyList<string> (each, at) => [$"第{at + 1}期", PaperWords.Of(each.On), PaperWords.FormatFigures(each.Amount)]),
            ],
            2
        );
}
