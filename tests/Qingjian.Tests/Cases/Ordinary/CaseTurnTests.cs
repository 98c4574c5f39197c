using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Matters.Deadlines;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>The step that waits in each state of a case, with the clocks that run in it.</summary>
public class CaseTurnTests
{
    private static readonly DateOnly First = new(2027, 1, 1);

    // A clock is written as its key and its last day, counted from the first of January. The time to apply to the court begins after day 180.
    private static readonly (CaseState State, string Clocks, int Day, string? Step, string? Act, int? Due)[] Turns =
    [
        (CaseState.Filing, "case_filing:15", 1, "审批立案", "approveFiling", 15),
        (CaseState.NotFiled, "", 1, null, null, null),
        (CaseState.Filed, "decision:90", 1, "开始调查", "beginInvestigation", 90),
        (CaseState.FilingRevoked, "", 1, null, null, null),
        (CaseState.Investigating, "decision:90", 1, "调查取证、提交调查报告", "submitReport", 90),
        (CaseState.Suspended, "", 1, "恢复调查", "resume", null),
        (CaseState.Terminated, "", 1, "执行、结案", "proposeClosing", null),
        (CaseState.UnderReview, "decision:90", 1, "案件审查", "passReview", 90),
        (CaseState.Notified, "decision:90 statement:7", 1, "制作并送达事先告知书", "issueNotice", 90),
        (CaseState.Hearing, "decision:90", 1, "制作并送达事先告知书", "issueNotice", 90),
        (CaseState.LegalReview, "decision:90", 1, "法制审核", "passLegalReview", 90),
        (CaseState.Collective, "decision:90", 1, "集体讨论", "discuss", 90),
        (CaseState.Decided, "service:7", 1, "送达决定书", "serveDecision", 7),
        (CaseState.NoPenalty, "service:7", 1, "送达决定书", "serveDecision", 7),
        (CaseState.Served, "litigation:180", 1, "执行、结案", "proposeClosing", null),
        (CaseState.Served, "pay_fine:15 litigation:180 court_enforcement:270", 15, "登记缴款", "recordPayment", 15),
        (CaseState.Served, "pay_fine:15 litigation:180 court_enforcement:270", 16, "催告", "demand", 270),
        (CaseState.InExecution, "pay_fine:15 court_enforcement:270", 177, "催告", "demand", 270),
        (CaseState.InExecution, "court_enforcement:270", 20, "催告", "demand", 270),
        (CaseState.InExecution, "instalment:30 instalment:60 court_enforcement:270", 60, "登记缴款", "recordPayment", 30),
        (CaseState.InExecution, "instalment:30 instalment:60 court_enforcement:270", 61, "催告", "demand", 270),
        (CaseState.Demanded, "pay_fine:15 court_enforcement:270", 20, "送达催告书", "servePaper", 270),
        (CaseState.Demanded, "pay_fine:15 demand:30 court_enforcement:270", 180, "登记缴款", "recordPayment", 270),
        (CaseState.Demanded, "pay_fine:15 demand:30 court_enforcement:270", 181, "申请强制执行", "applyToCourt", 270),
        (CaseState.Demanded, "pay_fine:15 demand:200 court_enforcement:270", 200, "登记缴款", "recordPayment", 270),
        (CaseState.Demanded, "pay_fine:15 demand:200 court_enforcement:270", 270, "申请强制执行", "applyToCourt", 270),
        (CaseState.Demanded, "pay_fine:15 demand:200 court_enforcement:270", 271, "继续催缴（申请强制执行的期限已过）", "recordPayment", 270),
        (CaseState.Demanded, "pay_fine:15 demand:280 court_enforcement:270", 271, "继续催缴（申请强制执行的期限已过）", "recordPayment", 270),
        (CaseState.Court, "pay_fine:15 court_accept:205", 200, "登记法院受理", "recordAcceptance", null),
        (CaseState.Transferred, "", 1, "执行、结案", "proposeClosing", null),
        (CaseState.Revoked, "", 1, "执行、结案", "proposeClosing", null),
        (CaseState.Closed, "", 1, null, null, null),
    ];

    [Fact]
    public void Every_state_is_listed() => Turns.Select(turn => turn.State).Distinct().ShouldBe(Enum.GetValues<CaseState>(), ignoreOrder: true);

    [Fact]
    public void The_step_and_its_action_follow_the_deadline_that_runs()
    {
        var acts = CasesModule.StateMachine.Actions.Select(act => act.Name.Replace("-", "").ToUpperInvariant()).ToList();
        foreach (var turn in Turns)
        {
            var (caseFile, now) = (BuildCase(turn.State, turn.Clocks), BeijingTime.StartOf(First.AddDays(turn.Day)));
            var entry = CaseInboxEntries
                .ListEntries(caseFile)
                .FirstOrDefault(each => each.Box == InboxBox.Todo && !(now < each.ShowsFrom || now >= each.ShowsUntil));
            DateTimeOffset? due = turn.Due is { } day ? BeijingTime.EndOf(First.AddDays(day)) : null;
            (entry?.Step, entry?.Act, entry?.Due).ShouldBe((turn.Step, turn.Act, due), $"{turn}");
            if (turn.Act is not null)
                acts.ShouldContain(turn.Act.ToUpperInvariant());
            if (CollectionStep.FindStep(caseFile, First.AddDays(turn.Day)) is { } step)
                step.Act.ShouldBe(turn.Act);
        }
    }

    [Fact]
    public void The_court_is_asked_after_the_last_day_to_contest_the_decision_or_the_outcome_of_its_review()
    {
        var caseFile = BuildCase(CaseState.Served, "");
        caseFile.Decision = null;
        DeadlineInstance[] clocks = [BuildClock(["review_apply", "60"]), BuildClock(["litigation", "180"]), BuildClock(["instalment", "300"])];
        DateOnly? Until(params Contest[] contests)
        {
            caseFile.Execution = new([]) { Contests = contests };
            return CourtWindow.ContestedUntil(caseFile, clocks);
        }
        var review = new Contest("t", "行政复议", First);
        Until().ShouldBe(First.AddDays(180));
        Until(review with { Until = First.AddDays(200) }).ShouldBe(First.AddDays(200));
        CourtWindow.FindRunningContest(caseFile).ShouldBeNull();
        Until(review with { Until = First.AddDays(90), FinalOn = First.AddDays(105) }, review).ShouldBe(First.AddDays(105));
        CourtWindow.FindRunningContest(caseFile).ShouldBe(review);

        CourtWindow.DeferredUntil(caseFile, clocks).ShouldBeNull();
        caseFile.Execution = new([]) { Deferral = new(First, "", "", []) { Plan = [new(1, First, "other"), new(1, First.AddDays(298), "instalment")] } };
        CourtWindow.DeferredUntil(caseFile, clocks).ShouldBe(First.AddDays(300));
    }

    private static Case BuildCase(CaseState state, string clocks)
    {
        var caseFile = CaseStateMachineTests.In(state);
        caseFile.Report = (Report)BareThings.Filled(typeof(Report));
        caseFile.Execution = new Execution([]) { DemandedOn = clocks.Contains("demand", StringComparison.Ordinal) ? First : null };
        caseFile.UpdateDueDates([.. clocks.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(clock => BuildClock(clock.Split(':')))]);
        return caseFile;
    }

    private static DeadlineInstance BuildClock(string[] parts)
    {
        var lastDay = First.AddDays(int.Parse(parts[1], System.Globalization.CultureInfo.InvariantCulture));
        return new()
        {
            Id = parts[0],
            OwnerType = "case",
            OwnerId = "c",
            Division = "611002",
            Key = parts[0],
            Name = parts[0],
            StartOn = First.AddDays(parts[0] == CourtWindow.Key ? 180 : 0),
            DueOn = lastDay,
            UnshiftedOn = lastDay,
        };
    }
}
