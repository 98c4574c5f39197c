using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>批准结案 (DOC41, 办法30 art 77): filed with the agency, not contested, paid or with the court, and the cash at the bank.</summary>
[Issues(PaperCode.ClosingApproval)]
internal sealed class CloseSpotPenalty(Clocks clocks, MattersDb db, Approvals approvals, SubProcedureStore procedures)
    : SpotPenaltyAction<CloseSpotPenalty.Request>(clocks)
{
    internal sealed record Request(long Version, [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null)
        : IHasApprovalItems;

    public override async Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        IsDecidingOfficer(entity, work) ? Refusal.OfCaller("same-person", "作出决定的执法人员不得审批结案，请由负责人审批。")
        : entity.FiledOn is null ? Refusal.Of("not-filed", "尚未报机关备案，不能结案（行政处罚法第五十二条）。")
        : entity.Cash is { BankedOn: null } ? Refusal.Of("cash-open", "当场收缴的罚款尚未交至机关并缴付银行，不能结案（行政处罚法第七十一条）。")
        : entity.FindOpenContest() is { } contest ? Refusal.Of("track-open", $"结案以前须先登记{contest.Word}的结果。")
        : entity.Amended is { ReceivedOn: null } ? Refusal.Of("not-served", "变更后的缴款通知尚未送达，请送达后再结案。")
        : entity.Overpaid ? Refusal.Of("refund-open", "尚有款项应当退还当事人（行政处罚法第七十四条），请退还并登记后再结案。")
        : !entity.IsMoneySettled() ? Refusal.Of("unpaid", "罚款（含加处罚款）尚未缴清，法院也未受理强制执行申请，不能结案（生态环境行政处罚办法第七十七条）。")
        : OtherDuties.CheckBankTold(entity.Execution) is { } untold ? Refusal.Of("bank-not-told", untold)
        : await FindPendingStep(entity, work.Cancellation) is { } pending ? Refusal.Of("track-open", $"结案以前须先{pending}。")
        : null;

    private async Task<string?> FindPendingStep(SpotPenalty spot, CancellationToken ct)
    {
        foreach (var track in spot.Tracks.Where(each => each.Type == RecordedStep.Type))
            if ((await procedures.Find(track, ct))?.DescribeClosingBlocker() is { } pending)
                return pending;
        return null;
    }

    /// <summary>Ends the origins of the penalty's clues: their visit and their supervision orders.</summary>
    public static async Task<Refusal?> EndOrigin(MattersDb db, SpotPenalty spot, string result, bool stands, UnitOfWork work)
    {
        var clue = await db.Clues.IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == spot.ClueId, work.Cancellation);
        var settledClues = db.Clues.IgnoreQueryFilters().Where(each => each.ThreadId == clue.ThreadId && each.SpotPenaltyId == spot.Id);
        foreach (
            var order in (await settledClues.Select(each => each.OrderId).ToListAsync(work.Cancellation)).Prepend(clue.OrderId).OfType<string>().Distinct()
        )
            work.Publish(new MatterEnded(order, $"当场处罚{spot.Number}{result}", $"/spot-penalties/{spot.Id}", stands));
        var tasks = db.Tasks.Where(task => task.Id == clue.TaskId && (task.State == TaskState.Feedback || task.State == TaskState.Verified));
        return await tasks.SingleOrDefaultAsync(work.Cancellation) is { } visit
            ? await work.RunAction<FieldTask, EndTaskWithCase, EndTaskWithCase.Cause>(visit, new($"案件{spot.Number}结案"))
            : null;
    }

    protected override async Task<Refusal?> Change(SpotPenalty spot, Request request, UnitOfWork work)
    {
        if (!(await approvals.RecordTicks(request, spot.Id, spot.Division, work)).Try(out var approval, out var why))
            return why;
        var ticks = await approvals.BuildTickTables(PaperCode.ClosingApproval, spot.Id, work);
        var paper = await work.Issue(PaperCode.ClosingApproval, _ => [.. SpotPapers.ClosingBlocks(spot, work.Caller.Name, work.Today), .. ticks]);
        await Clocks.Close(spot.Id, work.Today, "已结案", work.Cancellation);
        work.AddHistory($"批准结案 {paper.Number}").AddEvidenceDetail(new { ticks = approval.Items });
        return await EndOrigin(db, spot, $"已结案（{CaseText.PenaltyLine(spot.Penalty())}）", stands: true, work);
    }
}
