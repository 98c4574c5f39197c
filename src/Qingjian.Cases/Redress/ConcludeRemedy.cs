using Qingjian.Cases.Collection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>登记结果 once it is in effect: the late fee runs again from the next day, and the case follows what was decided.</summary>
internal sealed class ConcludeRemedy(CaseServices services, Debts debts, FileStore files, IFollowsOnTheSpot onTheSpot)
    : SubProcedureAction<Remedy, ConcludeRemedy.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField<Remedy>] RemedyOutcome Outcome,
        [FormField("生效日期", Hint = "复议决定送达当事人之日；判决、裁定发生法律效力之日")] DateOnly On,
        [FormField("决定书、判决书或裁定书的文号", MaxLength = 60)] string Number,
        [FormField<Remedy>] string Reason,
        [FormField("决定书、判决书或裁定书")] IReadOnlyList<string> FileIds,
        [FormField("纠错原因", Optional = true, Hint = "变更、撤销、确认违法或无效时必填")] UndoneGround? Ground = null,
        [FormField("变更后的罚款（元）", Optional = true, Hint = "结果为变更时填写；如不再罚款，请填0")] Money? Fine = null,
        [FormField("变更后没收的违法所得（元）", Optional = true, Hint = "如不变，无需填写")] Money? Confiscated = null
    ) : IRequest, IHasReason;

    protected override async Task<Refusal?> Execute(Remedy procedure, Request request, CaseWork work)
    {
        var caseFile = work.Case;
        var undoes = request.Outcome is not (RemedyOutcome.Upheld or RemedyOutcome.Withdrawn or RemedyOutcome.Inadmissible);
        if ((ValidateOutcome(procedure, request, undoes, work.Today) ?? await files.CheckFileIds(request.FileIds, work.Cancellation)) is { } why)
            return why;
        (procedure.EndedOn, procedure.Outcome, procedure.Ground) = (request.On, request.Outcome, undoes ? request.Ground : null);
        (procedure.OutcomeNumber, procedure.Reason, procedure.FileIds) = (
            request.Number.Trim(),
            request.Reason.Trim(),
            [.. procedure.FileIds, .. request.FileIds]
        );
        await work.Attach(files, request.FileIds);
        await work.EndClock(procedure.AnswerKey(), "未答复", request.On);
        work.AddHistory($"{procedure.Body}{request.Outcome.InChinese()}（{procedure.OutcomeNumber}）");
        // The agency may have revoked or changed the decision itself meanwhile.
        var decisionStands = caseFile.Decision?.PaperId == procedure.DecisionPaperId;
        var decidedOnMerits = decisionStands && (undoes || request.Outcome == RemedyOutcome.Upheld);
        foreach (var clock in await debts.LoadClocks(caseFile, work.Cancellation))
            if (decidedOnMerits && clock.DoneOn is null && DeadlineInstance.Remedies.Contains(clock.Key))
                clock.End(request.On, $"已经{procedure.Kind.InChinese()}", work.Now);
        DateOnly? final = decidedOnMerits ? await StartTimeToSue(procedure, request.On, work) : null;
        caseFile.Note(procedure, contest => contest with { Until = request.On, FinalOn = final, Result = procedure.DescribeResult() });
        if (undoes && decisionStands)
        {
            var outcome = new FollowOutcome.RemedyResult(procedure, request.Fine, request.Confiscated);
            return await (
                caseFile.OnTheSpot ? onTheSpot.Follow(work, outcome) : work.RunAction<Case, FollowOutcome, FollowOutcome.RemedyResult>(caseFile, outcome)
            );
        }
        await debts.Settle(work);
        return null;
    }

    private static Refusal? ValidateOutcome(Remedy procedure, Request request, bool undoes, DateOnly today) =>
        request.On < (procedure.AppealedOn ?? procedure.AppliedOn) || request.On > today
            ? Refusal.OfField("remedy-day", "on", "生效日期不得早于申请（上诉）日期，不得晚于今天。")
        : request.Outcome == RemedyOutcome.Upheld && procedure.AnsweredOn is null
            ? Refusal.OfField("not-answered", "outcome", "本机关尚未提交答复和证据，请先提交答复（行政复议法第四十八条、第七十条，行政诉讼法第六十七条）。")
        : undoes && request.Ground is null ? Refusal.OfField("required", "ground", "请选择纠错原因（行政复议法第六十三条至第六十七条、行政诉讼法第七十条）。")
        : request.Outcome != RemedyOutcome.Changed && (request.Fine ?? request.Confiscated) is not null
            ? Refusal.OfField("not-changed", "fine", "只有结果是变更的才填写变更后的数额。")
        : null;

    // Returns the day on which the result is final. A judgment is entered only once it is final. After a review that leaves a penalty standing, this starts the
    // party's time to sue (行政诉讼法 art 45).
    private static async Task<DateOnly> StartTimeToSue(Remedy procedure, DateOnly on, CaseWork work)
    {
        if (procedure is not { Kind: RemedyKind.Review, Outcome: RemedyOutcome.Upheld or RemedyOutcome.Changed or RemedyOutcome.HeldUnlawful })
            return on;
        await work.Clocks.Start(work.Case.ClockOwner(), Remedy.SuitAfterReview, on, procedure.DecisionPaperId, lawOn: null, work.Cancellation);
        var clock = (await work.Clocks.FindRunning(work.Case.Id, Remedy.SuitAfterReview, work.Cancellation))!;
        return clock.DueOn ?? clock.NotBefore ?? on;
    }
}
