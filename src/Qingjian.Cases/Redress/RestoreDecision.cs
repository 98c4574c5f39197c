using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Redress;

/// <summary>Reverts the last review or suit result that was applied to the case by mistake, restoring its decision, money, clocks and state.</summary>
internal sealed class RestoreDecision(CaseServices services, Debts debts) : CaseAction<EmptyRequest>(services)
{
    private const string EntryErrorReason = "复议、诉讼的结果登记有误";

    protected override bool AfterArchive => true;

    /// <summary>Says what prevents the case from returning to its state before the result of a review or suit; null if nothing does.</summary>
    public static string? DescribeObstacle(Remedy procedure, Case caseFile)
    {
        if (caseFile.OnTheSpot)
            return "当场处罚已经按该结果处理";
        if (procedure.Outcome == RemedyOutcome.Remanded)
            return "案件已经重新调查";
        if (caseFile.Undone.Find(each => each.Before?.TrackId == procedure.Id) is not { Before: { } before } undone)
            return "系统没有保存登记该结果以前的案件状态";
        var decisionStands = undone.How == UndoneHow.HeldUnlawful;
        if (!ReferenceEquals(undone, caseFile.Undone[^1]) || caseFile.Decision?.PaperId != (decisionStands ? undone.Decision.PaperId : undone.PaperId))
            return "此后又作出、变更或撤销了决定";
        if (caseFile.Refunds.Count != before.Refunds)
            return "此后已经退款";
        if (caseFile.Execution?.Contests is [.., var last] && last.TrackId != procedure.Id)
            return "此后又登记了复议或诉讼";
        if (caseFile.State == CaseState.Closed && !(decisionStands && before.State == CaseState.Closed))
            return "此后已经结案";
        if (undone.How == UndoneHow.Changed)
            return caseFile.State == CaseState.Decided && caseFile.Execution!.Payments.All(each => each.Channel == "抵缴")
                ? null
                : "变更后的缴款通知已经送达或履行";
        return decisionStands || caseFile.State == CaseState.Revoked ? null : "案件已经重新调查";
    }

    protected override async Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        var caseFile = work.Case;
        if (caseFile.Undone is not [.., { Before: { } before } undone])
            return Refusal.Of("correction-barred", "本案没有可撤回的复议、诉讼结果。");
        caseFile.Undone = caseFile.Undone[..^1];
        if (undone.How != UndoneHow.HeldUnlawful && await Restore(work, undone, before) is { } why)
            return why;
        await debts.Settle(work);
        var (decision, how) = (undone.Decision, undone.How.InChinese());
        if (caseFile.Undone.Append(undone).Any(each => each.ClosedOn is not null))
            await work.PublishMatterEnded($"案件{caseFile.Number}的{decision.Number}恢复原状：{EntryErrorReason}");
        var unlawful = caseFile.Undone.Exists(each => each.Decision.PaperId == decision.PaperId);
        work.Audit.Publish(new CaseDecisionRestored(caseFile.Id, decision.PaperId, decision.Number, undone.On, how, undone.PaperId, unlawful));
        work.AddHistory($"撤回登记错的“{how}”，{decision.Number}恢复原状", EntryErrorReason);
        return null;
    }

    private async Task<Refusal?> Restore(CaseWork work, UndoneDecision undone, CaseBeforeOutcome before)
    {
        var (caseFile, voidReason) = (work.Case, UndoDecisionEffects.FormatVoidReason(undone));
        (caseFile.State, caseFile.Decision, caseFile.Execution, caseFile.Closing) = (before.State, undone.Decision, before.Execution, before.Closing);
        (caseFile.PublishedOn, caseFile.Unpublished) = (before.PublishedOn, before.Unpublished);
        foreach (var clock in await debts.LoadClocks(caseFile, work.Cancellation))
            if (before.ClockIds.Contains(clock.Id) && clock.Result?.StartsWith(UndoDecisionEffects.FormatClockResult(undone), StringComparison.Ordinal) == true)
                (clock.DoneOn, clock.Result) = (null, null);
        var papers = await work.Db.Set<Paper>().Where(paper => paper.OwnerId == caseFile.Id).ToListAsync(work.Cancellation);
        foreach (var paper in papers.Where(each => each.CancelledReason == voidReason))
        {
            paper.CancelledReason = null;
            if (await work.Db.Set<PaperNumber>().SingleOrDefaultAsync(number => number.PaperId == paper.Id, work.Cancellation) is { } numberRow)
                numberRow.CancelledReason = null;
        }
        // The day on which the demand was served may have been corrected meanwhile.
        if (papers.Find(each => each.Id == caseFile.Execution?.DemandPaperId)?.Service is { } demanded)
            caseFile.Execution = caseFile.Execution! with { DemandedOn = demanded.ReceivedOn };
        if (papers.Find(each => each.Id == undone.PaperId) is not { } notice)
            return null;
        await CaseGround.MarkDecided(work, undone.Decision);
        await work.Clocks.End(caseFile.Id, "service", work.Today, "文书作废", work.Cancellation);
        return await work.Void(notice, EntryErrorReason);
    }
}
