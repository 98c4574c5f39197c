using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Accounts;

/// <summary>The periods that must be over, or must still run, before anything is enforced (强制法 arts 36, 39, 53, 54).</summary>
internal sealed class EnforcementTimes(Debts debts, Rulebook book)
{
    /// <summary>Key of the time in which a court's refusal can be contested.</summary>
    public const string ReconsiderationKey = "court_reconsider";

    public static readonly Rule<CaseWork> NotStayedByContest = new("execution-stayed", "没有停止执行", "行政复议法第四十二条、行政诉讼法第五十六条", it =>
        CourtWindow.FindRunningContest(it.Case) is { Stayed: true } contest ? $"{contest.Word}期间已经停止执行，不能催告或强制执行。" : null
    );

    public static readonly Rule<CaseWork> NotStayed = new(
        "enforcement-stayed",
        "没有中止执行，也没有正在履行的执行协议",
        "行政强制法第三十九条、第四十二条",
        it =>
            it.Case.Execution?.FindMark(StepEffect.StayEnforcement) is { } stay
                ? $"本案已于{BeijingTime.InChinese(stay.On)}办理“{stay.Name}”，不能催告或强制执行。如需继续执行，请先在“办理其他法定事项”中恢复执行。"
                : null
    );

    public static readonly Rule<CaseWork> ObjectionAnswered = new(
        "objection-open",
        "催告后的陈述申辩已经复核",
        "行政强制法第三十六条",
        it => it.Case.Execution?.Objections is [.., { AnsweredOn: null }],
        "当事人收到催告书后提出了陈述申辩，请先复核，再申请强制执行。"
    );

    public Rule<CaseWork> ObjectionFollowed =>
        new("objection-adopted", "采纳的陈述申辩已经落实", "行政强制法第三十六条", async it =>
            await FindUnfollowedObjection(it) is { } adopted
                ? $"已采纳当事人{BeijingTime.InChinese(adopted.On)}的申辩，但应缴数额没有变化。请先补登缴款、变更决定或达成执行协议；如申辩不影响数额，请在“复核催告后的申辩”中说明。"
                : null
        );

    /// <summary>An objection that was adopted, after which no amount has changed; null if there is none.</summary>
    public async Task<Objection?> FindUnfollowedObjection(CaseWork work)
    {
        if (work.Case.Execution is not { } execution || !execution.Objections.Any(each => each.Accepted))
            return null;
        var owed = (await debts.LoadDebt(work.Case, work.Today, work.Cancellation))?.Steady ?? Money.Zero;
        var waivedOn = execution.FindMark(StepEffect.WaiveLateFee)?.On;
        return execution.Objections.FirstOrDefault(each => each.Accepted && each.Disputed <= owed && !(waivedOn >= each.On));
    }

    public async Task<bool> IsDemandOver(CaseWork work) =>
        (await LoadClocks(work)).LastOrDefault(clock => clock.Key == "demand") is { DueOn: { } end } && work.Today > end;

    /// <summary>Why the party does not count as having ignored a demand for money; null if it does.</summary>
    public async Task<string?> CheckDemandOver(CaseWork work) =>
        work.Case.Execution?.DemandedOn is null ? "催告书尚未送达。请先催告并送达。"
        : !await IsDemandOver(work) ? "催告期尚未届满。"
        : (await work.Check([ObjectionAnswered, ObjectionFollowed]))?.Message;

    /// <summary>Whether the party can still seek review or bring a suit.</summary>
    public async Task<bool> MayStillContest(CaseWork work) =>
        await LoadClocks(work) is var clocks
        && (
            CourtWindow.ContestedUntil(work.Case, clocks) is not { } end
            || work.Today <= end
            || clocks.Any(clock => clock is { Key: "litigation" or "suit_after_review", DueOn: null, DoneOn: null })
        );

    /// <summary>Why the decision is not final yet; null if it is.</summary>
    public async Task<string?> CheckContestOver(CaseWork work) =>
        CourtWindow.FindRunningContest(work.Case) is { } contest ? $"{contest.Word}尚未结束。"
        : await MayStillContest(work) ? "当事人申请复议、提起诉讼的期限尚未届满。"
        : null;

    /// <summary>Why it is too late to ask the court; null if it is not.</summary>
    public async Task<string?> CheckCourtDeadline(CaseWork work) =>
        await FindCourtDeadline(work) is DeadlineAnswer.Known(var window) && work.Today > window.End
            ? $"申请强制执行的期限已于{BeijingTime.InChinese(window.End)}届满（{window.Rule.LimitInChinese}，行政强制法第五十三条）。"
            : null;

    /// <summary>Why the bureau could no longer ask the court if it waited for the party until that day; null if it still could, or has asked.</summary>
    public async Task<string?> CheckCourtTimeAfter(CaseWork work, DateOnly day) =>
        work.Case.Execution?.IsWithCourt() != true
        && await FindCourtDeadline(work) is DeadlineAnswer.Known(var window)
        && work.Today <= window.End
        && day >= window.End
            ? $"申请法院强制执行的期限至{BeijingTime.InChinese(window.End)}，不因执行协议顺延（行政强制法第五十三条）。"
                + "请将最后一期提前，并留出催告的时间；如当事人确有经济困难，请改办延期（分期）缴纳。"
            : null;

    // Null before the decision is served.
    private async Task<DeadlineAnswer?> FindCourtDeadline(CaseWork work)
    {
        var clocks = await LoadClocks(work);
        if (CourtWindow.ContestedUntil(work.Case, clocks) is not { } start)
            return null;
        var deadlineRequest = new DeadlineRequest(CourtWindow.Key, start)
        {
            Extensions = CourtWindow.DeferredUntil(work.Case, clocks) is { } deferred ? [new(1, RestartFrom: deferred)] : [],
        };
        return book.Deadlines.Compute(deadlineRequest);
    }

    private Task<IReadOnlyList<DeadlineInstance>> LoadClocks(CaseWork work) => work.LoadOnce(() => debts.LoadClocks(work.Case, work.Cancellation));
}
