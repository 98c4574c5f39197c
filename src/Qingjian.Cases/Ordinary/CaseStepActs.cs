using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary;

/// <summary>The action to which each step in the inbox of a case leads. Where that action is the goal of the case, its page first offers what the goal
/// lacks.</summary>
internal static class CaseStepActs
{
    public const string AfterWindow = "期满后";

    /// <summary>The name of the action in camel case; null for a reminder, and for a step of the party.</summary>
    public static string? FindAct(string step, Case caseFile) =>
        (step.StartsWith(AfterWindow, StringComparison.Ordinal) ? step[AfterWindow.Length..] : step) switch
        {
            "签署机构意见" or "补签机构意见" => "endorseFiling",
            "修改后重新提请立案" => "resubmitFiling",
            "审批立案" => "approveFiling",
            "开始调查" => "beginInvestigation",
            "调查取证、提交调查报告" => "submitReport",
            "登记原案卷的证据、依据和裁量" => caseFile.Notice is null ? "issueNotice" : "decide",
            "批准偏离" => "approveDeviation",
            "恢复调查" => "resume",
            "案件审查" => "passReview",
            "制作并送达事先告知书" => caseFile.Notice is null ? "issueNotice" : "serveNotice",
            "复核陈述申辩" => "answerStatement",
            "通知听证" => "noticeHearing",
            "举行听证" or "登记听证笔录" => "recordHearing",
            "提请法制审核" or "提请法制审核（自填依据）" => "submitToLegalReview",
            "法制审核" => "passLegalReview",
            "集体讨论" => "discuss",
            "作出决定" => "decide",
            "作出不予处罚决定" => "decideNoPenalty",
            "移送后不再处罚" => "endByTransfer",
            "送达决定书" => caseFile.DecidedElsewhere() ? "recordService" : "serveDecision",
            "执行、结案" => "proposeClosing",
            "审批结案" => "close",
            "审批延期" => "extendDecision",
            "决定回避" => "decideRecusal",
            "审批更正当事人" => "approvePartyChange",
            "答复延期（分期）缴纳申请" => "approveDeferral",
            "暗查、登记复查" or "登记复查" => "recordReinspection",
            DecideOmission.Step => "approveOmission",
            PenaltyKinds.CurbStep => "orderCurb",
            _ => null,
        };
}
