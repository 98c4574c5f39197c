using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>The rules that several steps of an order on production share.</summary>
internal static class CurbRules
{
    public const string Measures = "限制生产停产整治办法";

    public static readonly Rule<CaseWork> DecisionStands = new(
        "penalty-gone",
        "所依据的处罚决定未被撤销",
        "行政强制法第四十一条",
        it => it.Case.Decision is null,
        "所依据的处罚决定已被撤销，不能继续执行。请局领导“终止”。"
    );

    public static readonly Rule<CaseWork> NotStayed = new("execution-stayed", "没有停止执行", "行政复议法第四十二条、行政诉讼法第五十六条", it =>
        CourtWindow.FindRunningContest(it.Case) is { Stayed: true } contest ? $"{contest.Word}期间已经停止执行，不能{it.Audit.Title}。" : null
    );

    /// <summary>Allows the party's own account, or the officers of the case, who enter what the party submits on paper.</summary>
    public static readonly Rule<CaseWork>[] PartyOrOfficers = [.. CaseRules.Officers.Select(rule => rule.When(it => it.Caller.EnterpriseId is null))];
}
