using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>Withdraws a wrongly entered result. Everything returns to its earlier state, and the right result can be entered.</summary>
internal sealed class ReopenRemedy(CaseServices services, Debts debts) : SubProcedureAction<Remedy, EmptyRequest>(services)
{
    protected override async Task<Refusal?> Execute(Remedy procedure, EmptyRequest request, CaseWork work)
    {
        var caseFile = work.Case;
        if (CheckCanReopen(procedure, caseFile) is { } why)
            return Refusal.Of("correction-barred", why);
        if (
            !CorrectRemedy.LeftDecisionStanding(procedure)
            && await work.RunAction<Case, RestoreDecision, EmptyRequest>(caseFile, new(caseFile.Version)) is { } refused
        )
            return refused;
        foreach (var clock in (await debts.LoadClocks(caseFile, work.Cancellation)).Where(each => DeadlineInstance.Remedies.Contains(each.Key)))
            if (procedure.Kind == RemedyKind.Review && clock.Key == Remedy.SuitAfterReview && clock.StartOn == procedure.EndedOn)
                work.Db.Remove(clock);
            else if (clock.DoneOn == procedure.EndedOn && clock.Result == $"已经{procedure.Kind.InChinese()}")
                (clock.DoneOn, clock.Result) = (null, null);
        if (procedure.AnsweredOn is null && await work.Clocks.FindLatest(procedure.Id, procedure.AnswerKey(), work.Cancellation) is { } answer)
            (answer.DoneOn, answer.Result) = (null, null);
        work.AddHistory(
            $"撤回登记错的结果：{procedure.Outcome!.Value.InChinese()}（{procedure.OutcomeNumber}，{BeijingTime.InChinese(procedure.EndedOn!.Value)}生效）",
            procedure.Reason
        );
        caseFile.Note(procedure, contest => contest with { Until = null, FinalOn = null, Result = null });
        (procedure.EndedOn, procedure.Outcome, procedure.OutcomeNumber, procedure.Reason, procedure.Ground) = (null, null, null, null, null);
        procedure.State = procedure.AnsweredOn is null ? RemedyState.Answering : RemedyState.Pending;
        await debts.Settle(work);
        return null;
    }

    private static string DescribeAlternative(Remedy procedure) =>
        procedure.Outcome switch
        {
            RemedyOutcome.HeldUnlawful => "实际是维持的，照常执行，并在本局网站重新公开；"
                + "如实际结果是撤销或变更，请负责人在案件中“撤销决定”或“变更决定”，理由中注明该文书。",
            RemedyOutcome.Changed => "实际是撤销或数额更低的，缴款通知送达后，由负责人在案件中“撤销决定”或“变更决定”；"
                + "如实际结果是维持或数额更高，请勿登记退款，按原文书在本系统以外催缴。",
            _ => "如实际结果是责令重作，请负责人在案件中“重新调查”；"
                + "如实际结果是维持或变更，决定仍然有效：请勿登记退款，请勿重新处罚，按原文书在本系统以外催缴、申请执行和公开。",
        };

    private static string? CheckCanReopen(Remedy procedure, Case caseFile)
    {
        const string note = "请在此处更正“主要理由”，填写文书上的实际结果";
        if (!CorrectRemedy.LeftDecisionStanding(procedure))
            return RestoreDecision.DescribeObstacle(procedure, caseFile) is { } obstacle
                ? $"{obstacle}，该结果不能撤回。{note}。{DescribeAlternative(procedure)}"
                : null;
        if (caseFile.Decision?.PaperId != procedure.DecisionPaperId)
            return $"原决定后来已经撤销或变更，该结果不再影响执行。{note}。";
        return caseFile.Execution?.Contests is [.., var last] && last.TrackId == procedure.Id
            ? null
            : $"此后又登记了复议或诉讼，案件按后一个结果办理。{note}；如决定实际已被撤销或变更，请负责人在案件中“撤销决定”或“变更决定”。";
    }
}
