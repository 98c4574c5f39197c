using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>Corrects entry mistakes in a review or suit. The time to answer, the days without a late fee and the times to sue and to apply to the court follow
/// its dates.</summary>
internal sealed class CorrectRemedy(CaseServices services, Debts debts, Rulebook book)
{
    private const string WithdrawnPart = "outcome.withdrawn";

    /// <summary>Whether the review or suit ended without an examination of the decision.</summary>
    public static bool EndedUnheard(RemedyOutcome? outcome) => outcome is RemedyOutcome.Withdrawn or RemedyOutcome.Inadmissible;

    /// <summary>Whether the review or suit ended and left the decision unchanged.</summary>
    public static bool LeftDecisionStanding(Remedy procedure) => procedure.Outcome == RemedyOutcome.Upheld || EndedUnheard(procedure.Outcome);

    /// <summary>A wrong result is withdrawn, and the right result is then entered in the usual way.</summary>
    public static IEnumerable<CorrectedPart> Parts(Remedy procedure) =>
        procedure.Outcome is { } outcome ? [new(WithdrawnPart, $"结果“{outcome.InChinese()}”", "撤回，重新登记", Value: false)] : [];

    public async Task<Refusal?> Correct(CorrectionContext<Remedy> correction)
    {
        var (procedure, ct) = (correction.Entity, correction.Work.Cancellation);
        if (correction.Part(WithdrawnPart, false))
            return await Reopen(correction);
        var caseFile = await services.Db.Set<Case>().IgnoreQueryFilters().SingleOrDefaultAsync(each => each.Id == procedure.CaseId, ct)
            ?? (await services.SpotPenaltyCases.Find(procedure.CaseId, ct))!;
        if (ValidateCorrection(correction, caseFile) is { } why)
            return why;
        if (correction.Changed(nameof(procedure.CopyReceivedOn)) && await services.Clocks.FindLatest(procedure.Id, procedure.AnswerKey(), ct) is { } answer)
        {
            if (services.Clocks.Limits(procedure.CopyReceivedOn).Find(procedure.AnswerKey()) is null)
                return Refusal.OfField("remedy-day", "copyReceivedOn", "期限表中没有该日适用的答复期限，请核对日期。");
            if (RestartClock(correction, answer, procedure.CopyReceivedOn) is { } refused)
                return refused;
            procedure.RecordActivity(procedure.ActedAt, await services.Clocks.FindRunning(procedure.Id, ct));
        }
        var datesChanged = correction.Changed(nameof(procedure.AppliedOn), nameof(procedure.EndedOn));
        if (
            !datesChanged
            && (procedure.EndedOn is null || !correction.Changed(nameof(procedure.Outcome), nameof(procedure.Body), nameof(procedure.OutcomeNumber)))
        )
            return null;
        caseFile.Note(procedure, contest =>
            contest with
            {
                From = procedure.AppliedOn,
                Until = procedure.EndedOn,
                Result = procedure.Outcome is null ? null : procedure.DescribeResult(),
            }
        );
        if (datesChanged)
        {
            if (await UpdateCaseClocks(correction, caseFile) is { } failed)
                return failed;
            await debts.Settle(new CaseWork(services, caseFile, correction.Work, procedure));
            correction.NoteConsequence("加处罚款和申请强制执行的期限", "按更正后的日期重新计算");
            correction.RequireApproval("该日期决定加处罚款和案件的期限");
        }
        if (caseFile.OnTheSpot)
            await services.SpotPenaltyCases.CopyToPenalty(caseFile, ct);
        return null;
    }

    private static Task<Refusal?> Reopen(CorrectionContext<Remedy> correction)
    {
        var procedure = correction.Entity;
        string[] days = [nameof(procedure.AppliedOn), nameof(procedure.CopyReceivedOn), nameof(procedure.EndedOn)];
        if (correction.Changed([.. days, nameof(procedure.Outcome), nameof(procedure.OutcomeNumber), nameof(procedure.Reason)]))
            return Task.FromResult<Refusal?>(Refusal.Of("correction-value", "撤回结果请单独提交，日期、文号和理由在重新登记时填写。"));
        correction.RequireApproval("复议、诉讼的结果决定处罚是否执行");
        correction.NoteConsequence(procedure.Kind.InChinese(), "回到登记结果以前；生效后请立即“登记结果”，填写正确的结果");
        correction.NoteConsequence("加处罚款和各项期限", "按审理期间处理，重新登记后按正确的结果计算");
        if (!LeftDecisionStanding(procedure))
        {
            correction.NoteConsequence(procedure.DecisionNumber, "决定、罚款、已缴的款项、案件状态和随之作废的文书恢复原状，不再统计为被纠正的决定");
            correction.NoteConsequence("决定公开", "尚未撤回的继续公开，尚未公开的回到待公开；如已经撤回，请在“处罚公示”中重新公开");
            correction.NoteUnchanged("联合惩戒函和典型案例", "已经因此停止或撤下的不恢复，如有需要，请重新办理");
            correction.NoteUnchanged("当事人", "可能已经在企业端看到错误的结果，请书面告知");
        }
        if (procedure.Outcome == RemedyOutcome.Changed)
            correction.NoteConsequence("变更后的缴款通知", "作废；如已经公开，请按待办撤回公开");
        correction.NoteUnchanged("此后的催告、强制执行申请和缴款", "不变；如实际结果是撤销或变更，且已经申请执行，请书面告知法院");
        return correction.Work.RunAction<Remedy, ReopenRemedy, EmptyRequest>(procedure, new(procedure.Version));
    }

    private static Refusal? ValidateCorrection(CorrectionContext<Remedy> correction, Case caseFile)
    {
        var (procedure, today) = (correction.Entity, correction.Work.Today);
        if (correction.Changed(nameof(procedure.Outcome)) && !EndedUnheard(procedure.Outcome))
            return Refusal.OfField("correction-value", "outcome", "此处只能在撤回申请（撤诉）和驳回申请（驳回起诉）之间更正。其他结果请点击“撤回，重新登记”。");
        if (correction.Changed(nameof(procedure.AppliedOn), nameof(procedure.CopyReceivedOn)))
            if (procedure.CopyReceivedOn < procedure.AppliedOn || procedure.CopyReceivedOn > (procedure.AnsweredOn ?? today))
                return Refusal.OfField("remedy-day", "copyReceivedOn", "收到副本的日期应在申请之后，不晚于今天和提交答复的日期。");
        if (!correction.Changed(nameof(procedure.AppliedOn), nameof(procedure.EndedOn)))
            return null;
        var contests = caseFile.Execution?.Contests.ToList() ?? [];
        var at = contests.FindIndex(each => each.TrackId == procedure.Id);
        if (at < 0 || caseFile.Decision is not { } decision || decision.PaperId != procedure.DecisionPaperId)
            return Refusal.Of("correction-barred", "原决定已经撤销或变更，按这些日期计算的款项已经结转，不能再改。");
        var earliest = contests.Take(at).Max(each => each.Until) ?? decision.On;
        if (procedure.AppliedOn < earliest || procedure.AppliedOn > procedure.AppealedOn || procedure.AppliedOn > procedure.StayedOn)
            return Refusal.OfField("remedy-day", "appliedOn", $"申请日期应在{BeijingTime.InChinese(earliest)}以后，不晚于停止执行和上诉。");
        var latest = at + 1 < contests.Count ? contests[at + 1].From : today;
        return procedure.EndedOn < (procedure.AppealedOn ?? procedure.AppliedOn) || procedure.EndedOn > latest
            ? Refusal.OfField("remedy-day", "endedOn", $"生效日期应在申请（上诉）之后，不晚于{BeijingTime.InChinese(latest)}。")
            : null;
    }

    private async Task<Refusal?> UpdateCaseClocks(CorrectionContext<Remedy> correction, Case caseFile)
    {
        var (procedure, oldAppliedOn) = (correction.Entity, correction.GetOldValue(each => each.AppliedOn));
        var clocks = await debts.LoadClocks(caseFile, correction.Work.Cancellation);
        foreach (var clock in clocks.Where(each => each.DoneOn == oldAppliedOn && each.Result == "当事人已提出"))
            clock.DoneOn = procedure.AppliedOn;
        if (!correction.Changed(nameof(procedure.EndedOn)) || procedure is not { Outcome: RemedyOutcome.Upheld, EndedOn: { } ended })
            return null;
        var final = ended;
        var suit = clocks.LastOrDefault(each => each.Key == Remedy.SuitAfterReview && each.PaperId == procedure.DecisionPaperId);
        if (procedure.Kind == RemedyKind.Review && suit is not null)
        {
            if (RestartClock(correction, suit, ended) is { } why)
                return why;
            final = suit.DueOn ?? suit.NotBefore ?? ended;
        }
        caseFile.Note(procedure, contest => contest with { FinalOn = final });
        return null;
    }

    private Refusal? RestartClock(CorrectionContext<Remedy> correction, DeadlineInstance clock, DateOnly from)
    {
        services.Db.Entry(clock).Property(each => each.StartOn).CurrentValue = from;
        if (Clocks.Recount(clock, book, correction.Work.Today, "更正起算的日期") is { } why)
            return why;
        // Ends the clock again, so that its lateness is recalculated.
        if (clock is { DoneOn: { } done, Result: { } result })
            clock.End(done, result.Split('（')[0], correction.Work.Now);
        correction.NoteConsequence(clock.Name, $"期限改为{clock.Shown}");
        return null;
    }
}
