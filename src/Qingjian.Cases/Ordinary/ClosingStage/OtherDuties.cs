using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>What the party has to do besides paying (办法30 art 77).</summary>
internal static class OtherDuties
{
    /// <summary>The rules for closing a case.</summary>
    public static readonly Rule<CaseWork>[] ClosingRules =
    [
        new("duty-open", "限期拆除、暂扣许可证件等处罚已经履行，或由法院执行", "生态环境行政处罚办法第七十七条第一项", it =>
            ListOpenPenalties(it.Case) is [_, ..] open
                ? $"处罚决定中的“{string.Join("、", open)}”尚未登记履行。请在“办理其他法定事项”中登记履行情况；如当事人不履行，请催告并申请法院强制执行。"
                : null
        ),
        new(
            "goods-open",
            "没收的财物已经拍卖、移交或销毁",
            "行政处罚法第七十四条",
            it => AreGoodsOpen(it.Case),
            "没收的财物尚未处理。请在“办理其他法定事项”中登记拍卖、移交或销毁。"
        ),
        new("bank-not-told", "延期（分期）缴纳通知书已经送达收缴罚款的机构", "生态环境行政处罚办法第七十四条", it => CheckBankTold(it.Case.Execution)),
    ];

    // These penalties need no act of the party, or are followed up by a sub-procedure or the account.
    private static readonly string[] FollowedElsewhere =
    [
        PenaltyKinds.Warning,
        "通报批评",
        "一定时期内不得申请行政许可",
        "限制从业",
        "禁止从业",
        PenaltyKinds.Confiscation,
        PenaltyKinds.Goods,
        PenaltyKinds.Limit,
        PenaltyKinds.Stop,
    ];

    /// <summary>Says that the bank has not received the notice of a deferral; null if it has, or if none was granted.</summary>
    public static string? CheckBankTold(Execution? execution) =>
        execution is { Deferral.Plan: [_, ..] } && !execution.HasMark(StepEffect.TellBankOfDeferral)
            ? "延期（分期）缴纳通知书尚未登记送达收缴罚款的机构（生态环境行政处罚办法第七十四条）。请在“办理其他法定事项”中登记。"
            : null;

    public static bool ConfiscatesGoods(Case caseFile) => caseFile.Decision?.Penalty.Other.Contains(PenaltyKinds.Goods) == true;

    /// <summary>Whether the bureau has nothing left to enforce but money, because enforcement has ended or a court has taken it over.</summary>
    public static bool AreGivenUp(Case caseFile) =>
        caseFile.Execution is { } execution && (execution.HasMark(StepEffect.EndEnforcement) || execution.HasMark(StepEffect.LeaveDutiesToCourt));

    /// <summary>Whether the correction is still up to the party.</summary>
    public static bool MustPartyRectify(Case caseFile) => !AreGivenUp(caseFile) && caseFile.Execution?.HasMark(StepEffect.RectifyForParty) != true;

    /// <summary>The penalties of the decision, such as a demolition, whose performance nobody has recorded.</summary>
    public static List<string> ListOpenPenalties(Case caseFile) =>
        caseFile.Decision is not { } decision || AreGivenUp(caseFile) || caseFile.Execution?.HasMark(StepEffect.PerformDuties) == true
            ? []
            : [.. decision.Penalty.Other.Except(FollowedElsewhere)];

    /// <summary>Whether the decision confiscates goods that are not disposed of yet.</summary>
    public static bool AreGoodsOpen(Case caseFile) =>
        ConfiscatesGoods(caseFile) && !AreGivenUp(caseFile) && caseFile.Execution?.HasMark(StepEffect.DisposeOfGoods) != true;

    /// <summary>Whether the file leaves room for an unperformed duty. A decision without an order to rectify orders the correction itself.</summary>
    public static bool IsAnyOpen(Case caseFile) =>
        caseFile.Execution?.HasMark(StepEffect.EndEnforcement) != true
        && (
            ListOpenPenalties(caseFile).Count > 0
            || AreGoodsOpen(caseFile)
            || caseFile.Decision?.Penalty.Other.Any(kind => kind is PenaltyKinds.Limit or PenaltyKinds.Stop) == true
            || caseFile.Rectification is { ServedOn: not null, Finding: not ReinspectionFinding.Corrected }
            || (caseFile is { Rectification: null, Decision.ReceivedOn: not null } && caseFile.Execution?.HasMark(StepEffect.PerformDuties) != true)
        );
}
