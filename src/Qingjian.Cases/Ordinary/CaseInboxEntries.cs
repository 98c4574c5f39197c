using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>The inbox entries of a case. A user who matches two entries sees the first, and the page of the case offers him its action first.</summary>
internal static class CaseInboxEntries
{
    /// <summary>The violation, and what is outstanding where the state alone says that.</summary>
    public static string DescribeMatter(Case caseFile) =>
        Headline.Of(caseFile.Filing.ActTitle ?? caseFile.CauseName)
        + caseFile.State switch
        {
            _ when caseFile.Results?.CrimeHint is not null => "，监测结果达到入罪标准",
            CaseState.Filing => "，尚未立案",
            CaseState.Decided or CaseState.NoPenalty => "，决定书尚未送达",
            _ => "",
        };

    /// <summary>The step that waits for the caller at an instant; null when it is somebody else's turn. The page of the case names the officers' next step
    /// while the party's time still runs, although their 待办 does not count it yet.</summary>
    public static InboxEntry? FindTurn(Case caseFile, Caller caller, DateTimeOffset now) =>
        ListEntries(caseFile)
            .Select(entry => entry.People.Count > 0 && FollowsWindow(entry.Step) ? entry with { ShowsFrom = null } : entry)
            .FirstOrDefault(entry => entry.Box == InboxBox.Todo && entry.IsFor(caller, now));

    public static IEnumerable<InboxEntry> ListEntries(Case caseFile) =>
        ListSteps(caseFile).Select(entry => entry with { Act = entry.Act ?? CaseStepActs.FindAct(entry.Step, caseFile) });

    private static IEnumerable<InboxEntry> ListSteps(Case caseFile)
    {
        foreach (var step in new[] { ResultStep.FindReview(caseFile), ResultStep.FindReferral(caseFile) }.OfType<ResultStep>())
            yield return caseFile.ResultEntry(step);
        var isHalted = ResultStep.HaltsCase(caseFile);
        if (caseFile.Extension is { Open: true } && CaseStateMachine.Undecided.Contains(caseFile.State))
            yield return caseFile.ApprovalEntry(Permission.DecideCases, CaseRoleKind.Decider, "审批延期");
        if (caseFile.Recusal is { Granted: null } recusal && CaseStateMachine.Underway.Contains(caseFile.State))
            yield return caseFile.ApprovalEntry(Permission.DecideCases, CaseRoleKind.FilingApprover, "决定回避", recusal.PersonId);
        if (caseFile.PartyChange is not null && PartyChange.OpenStates.Contains(caseFile.State))
            yield return caseFile.ApprovalEntry(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批更正当事人");
        if (DecideOmission.ListWaiting(caseFile).Count > 0)
            yield return caseFile.ApprovalEntry(Permission.DecideCases, CaseRoleKind.Decider, DecideOmission.Step);
        // The officers of the case answer a statement, at whichever stage it reaches the file.
        if (caseFile.Defence?.Unanswered == true && CaseStateMachine.AnsweringStates.Contains(caseFile.State))
            yield return caseFile.OfficerEntry("复核陈述申辩");
        // The hearing is held whatever the agency does meanwhile; its chair records it.
        if (
            caseFile is
            { Hearing: { RecordedAt: null } hearing, State: CaseState.Notified or CaseState.Hearing or CaseState.LegalReview or CaseState.Collective }
        )
            yield return new InboxEntry("登记听证笔录", caseFile.ActedAt)
            {
                Permission = Permission.LegalReview,
                People = [hearing.ChairId],
                ShowsFrom = hearing.At,
            };
        if (!isHalted && CaseStateMachine.Underway.Contains(caseFile.State) && PenaltyKinds.IsCurbDue(caseFile))
            yield return caseFile.EntryFor(Permission.DecideCases, CaseRoleKind.Decider, PenaltyKinds.CurbStep);
        if (CaseStateMachine.Underway.Contains(caseFile.State) && caseFile.Rectification is { PlannedOn: { } planned, ReinspectedOn: null })
            yield return caseFile.ReinspectionEntry("暗查、登记复查") with
            {
                ShowsFrom = BeijingTime.StartOf(planned),
            };
        if (caseFile is { Execution.Deferral.AnsweredOn: null, State: CaseState.Served or CaseState.InExecution })
            yield return caseFile.EntryFor(Permission.DecideCases, CaseRoleKind.Decider, "答复延期（分期）缴纳申请");
        if (!isHalted && caseFile is { SentBack: true, State: CaseState.Investigating })
            yield return caseFile.OfficerEntry("补充调查") with
            {
                Box = InboxBox.Returned,
            };
        if (UnitOpinion.IsOwedAfterFiling(caseFile))
            yield return caseFile.ApprovalEntry(Permission.DispatchTasks, null, "补签机构意见");
        if (caseFile.LacksPaperFile())
            yield return caseFile.OfficerEntry("登记原案卷的证据、依据和裁量");
        foreach (var entry in (isHalted ? [] : ListStageEntries(caseFile)).Concat(ListCourtEntries(caseFile)))
            yield return entry;
        if (CaseStateMachine.Underway.Contains(caseFile.State) && caseFile.Rectification is { ServedOn: not null, PlannedOn: null, ReinspectedOn: null })
            yield return caseFile.ReinspectionEntry("登记复查");
        foreach (var entry in ListPartyEntries(caseFile))
            yield return entry;
        if (caseFile.WorkDueOn is not { } lastDay)
            yield break;
        yield return caseFile.OfficerEntry("法定期限将至") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(lastDay.AddDays(-DeadlineInstance.WarnDays)),
            Due = caseFile.WorkDueAt(),
        };
        yield return caseFile.EntryFor(Permission.DispatchTasks, null, "法定期限已到") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(lastDay),
            Due = caseFile.WorkDueAt(),
        };
    }

    private static IEnumerable<InboxEntry> ListStageEntries(Case caseFile)
    {
        switch (caseFile.State)
        {
            case var _ when caseFile.EndsByTransfer():
                yield return caseFile.DecisionEntry("移送后不再处罚");
                break;
            case CaseState.Filing:
                foreach (var entry in ListFilingEntries(caseFile))
                    yield return entry;
                break;
            case CaseState.Filed:
                yield return caseFile.OfficerEntry("开始调查");
                break;
            case CaseState.Investigating:
                yield return caseFile.OfficerEntry("调查取证、提交调查报告");
                if (caseFile.FindPendingDeviation() is not null)
                    yield return caseFile.ApprovalEntry(Permission.DecideCases, CaseRoleKind.Decider, "批准偏离");
                break;
            case CaseState.Suspended:
                yield return caseFile.EntryFor(Permission.DecideCases, null, "恢复调查");
                break;
            case CaseState.UnderReview or CaseState.LegalReview when caseFile.LacksPaperFile():
                break;
            case CaseState.UnderReview when caseFile.IsReviewValid(caseFile.Review) && caseFile.AwaitsPardonReview():
                yield return caseFile.OfficerEntry("提请法制审核");
                break;
            case CaseState.UnderReview when caseFile.Notice is null && caseFile.IsReviewValid(caseFile.Review) && caseFile.Report!.Proposed.IsNone():
            case CaseState.LegalReview when caseFile.Notice is null && caseFile.LegalReviewStands() && caseFile.Report!.Proposed.IsNone():
                yield return caseFile.DecisionEntry("作出不予处罚决定", WorkGroup.Approve);
                break;
            case CaseState.UnderReview:
                yield return caseFile.IsReviewValid(caseFile.Review)
                    ? caseFile.OfficerEntry(caseFile.AwaitsConfirmation() ? "提请法制审核（自填依据）" : HearingRules.NoticeServed.Todo!)
                    : caseFile.ApprovalEntry(Permission.ReviewCases, CaseRoleKind.Reviewer, "案件审查");
                break;
            case CaseState.Notified or CaseState.Hearing:
                foreach (var entry in ListHearingEntries(caseFile))
                    yield return entry;
                break;
            case CaseState.LegalReview when caseFile.AwaitsLegalReview():
                yield return caseFile.ApprovalEntry(Permission.LegalReview, CaseRoleKind.LegalReviewer, "法制审核");
                break;
            case CaseState.LegalReview:
                yield return caseFile.OfficerWindowEntry(NextHearingStep(caseFile) ?? NextReviewStep(caseFile) ?? "期满后作出决定");
                if (IsPrepared(caseFile) || AwaitsDiscussion(caseFile))
                    yield return caseFile.DecideAfterWindowEntry(NextReviewStep(caseFile) ?? "作出决定", WorkGroup.Approve);
                break;
            case CaseState.Collective when !caseFile.DiscussionStands():
                yield return caseFile.ApprovalEntry(Permission.DecideCases, null, "集体讨论");
                break;
            case CaseState.Collective:
                if ((NextHearingStep(caseFile) ?? NextReviewStep(caseFile)) is { } step)
                    yield return caseFile.OfficerEntry(step);
                if (IsPrepared(caseFile))
                    yield return caseFile.DecideAfterWindowEntry("作出决定", WorkGroup.Approve);
                break;
            case CaseState.Decided or CaseState.NoPenalty:
                yield return caseFile.OfficerEntry("送达决定书");
                break;
            case var state when CaseStateMachine.Closable.Contains(state):
                foreach (var entry in ListClosingEntries(caseFile))
                    yield return entry;
                break;
        }
    }

    private static IEnumerable<InboxEntry> ListClosingEntries(Case caseFile) =>
        caseFile.Closing is { } closing ? [caseFile.ApprovalEntry(Permission.DecideCases, CaseRoleKind.CloseApprover, "审批结案", closing.ProposedBy)]
        : CollectionStep.ListSteps(caseFile) is [_, ..] steps ? steps.Select(step => caseFile.CollectionEntry(step))
        : [caseFile.OfficerEntry("执行、结案")];

    private static InboxEntry CollectionEntry(this Case caseFile, CollectionStep step) =>
        caseFile.OfficerEntry(step.Step) with
        {
            Act = step.Act,
            Due = step.InDefault ? caseFile.WorkDueAt() ?? (caseFile.CourtBy is { } courtBy ? BeijingTime.EndOf(courtBy) : null) : caseFile.DueAt(),
            ShowsFrom = step.After is { } after ? BeijingTime.StartOf(after.AddDays(1)) : null,
            ShowsUntil = step.Until is { } until ? BeijingTime.StartOf(until.AddDays(1)) : null,
        };

    // A filing that waits for the head of the unit is shown to the agency head shortly before its deadline, because the agency head may have to refuse it, or
    // the unit head's post may no longer exist.
    private static IEnumerable<InboxEntry> ListFilingEntries(Case caseFile)
    {
        var approve = caseFile.ApprovalEntry(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批立案");
        if (caseFile.Filing.Unit?.Standing == UnitStanding.Asked)
            yield return caseFile.ApprovalEntry(Permission.DispatchTasks, null, "签署机构意见");
        if (caseFile.Filing.Unit?.Standing == UnitStanding.SentBack)
            yield return caseFile.OfficerEntry("修改后重新提请立案") with
            {
                Box = InboxBox.Returned,
            };
        yield return caseFile is { Filing.Unit.Holds: true, WorkDueOn: { } lastDay }
            ? approve with
            {
                ShowsFrom = BeijingTime.StartOf(lastDay.AddDays(-DeadlineInstance.WarnDays)),
            }
            : approve;
    }

    // The officers ensure that the party is heard. The heads decide once the party has been heard or its time has run out.
    private static IEnumerable<InboxEntry> ListHearingEntries(Case caseFile)
    {
        var step = NextHearingStep(caseFile) ?? $"期满后{NextReviewStep(caseFile) ?? "作出决定"}";
        yield return caseFile.OfficerWindowEntry(step);
        if (
            (IsPrepared(caseFile) || AwaitsDiscussion(caseFile))
            && (caseFile.HeardUntil is not null || caseFile.Defence is { AnsweredAt: not null } or { WaivedAt: not null })
        )
            yield return caseFile.DecideAfterWindowEntry(step);
    }

    private static InboxEntry ResultEntry(this Case caseFile, ResultStep step)
    {
        var entry = step.Approver is { } approver ? caseFile.EntryFor(approver.Duty, approver.Role, step.Step) : caseFile.OfficerEntry(step.Step);
        return entry with { Act = step.Act };
    }

    private static bool LacksPaperFile(this Case caseFile) =>
        caseFile.TakesPaperFile() && caseFile is { Law: null } or { Assessment: null, Report.Proposed.Fine: not null };

    // What the officers still have to do so that the party is heard.
    private static string? NextHearingStep(Case caseFile) => HearingRules.Hearing.Prepend(HearingRules.NoticeServed).FindFirstBroken(caseFile)?.Todo;

    // The legal review that the officers still have to request, or the discussion that the heads still have to hold.
    private static string? NextReviewStep(Case caseFile) =>
        CaseGuards.ExplainReviewNeed(caseFile) is null || caseFile.LegalReviewStands()
            ? HearingRules.Discussed.FindFirstBroken((caseFile, caseFile.NoticeDiscussionNeed()))?.Todo
            : HearingRules.LegallyReviewed.Todo;

    // Nothing but the discussion is left before the decision.
    private static bool AwaitsDiscussion(Case caseFile) =>
        !caseFile.LacksPaperFile()
        && HearingRules.Answered.CheckNow(caseFile) is null
        && (NextHearingStep(caseFile) ?? NextReviewStep(caseFile)) == HearingRules.DiscussStep;

    // Whether the officers have done their part before the decision. A report that proposes no penalty needs no notice.
    private static bool IsPrepared(Case caseFile) =>
        !caseFile.LacksPaperFile()
        && HearingRules.Answered.CheckNow(caseFile) is null
        && (caseFile.Notice is null ? caseFile.Report?.Proposed.IsNone() == true : (NextHearingStep(caseFile) ?? NextReviewStep(caseFile)) is null);

    private static InboxEntry DecideAfterWindowEntry(this Case caseFile, string step, WorkGroup? group = null) =>
        caseFile.DecisionEntry(step, group) with
        {
            ShowsFrom = caseFile.WindowEnd(),
        };

    // A step that follows the party's time to respond is not the officers' work until that time is over.
    private static InboxEntry OfficerWindowEntry(this Case caseFile, string step) =>
        FollowsWindow(step) && caseFile.WindowEnd() is { } end
            ? caseFile.OfficerEntry(step) with
            {
                ShowsFrom = end,
                Due = caseFile.WorkDueAt(),
            }
            : caseFile.OfficerEntry(step);

    private static bool FollowsWindow(string step) => step.StartsWith(CaseStepActs.AfterWindow, StringComparison.Ordinal);

    private static DateTimeOffset? WindowEnd(this Case caseFile) =>
        caseFile.HeardUntil is { } lastDay && !caseFile.IsWindowWaived() ? BeijingTime.StartOf(lastDay.AddDays(1)) : null;

    // The right to apply to the court lapses permanently, so the heads are reminded too.
    private static IEnumerable<InboxEntry> ListCourtEntries(Case caseFile)
    {
        if (caseFile is not { CourtBy: { } lastDay, State: CaseState.Served or CaseState.InExecution or CaseState.Demanded })
            yield break;
        if (caseFile.FindDecisionDisproof() is not null)
            yield break;
        const string step = "申请强制执行的期限将满";
        foreach (var entry in new[] { caseFile.OfficerEntry(step), caseFile.EntryFor(Permission.DecideCases, null, step) })
            yield return entry with
            {
                Box = InboxBox.Urged,
                Due = BeijingTime.EndOf(lastDay),
                ShowsFrom = BeijingTime.StartOf(lastDay.AddDays(-CourtWindow.WarnedDays)),
            };
    }

    private static IEnumerable<InboxEntry> ListPartyEntries(Case caseFile)
    {
        if (!caseFile.ToldParty)
            yield break;
        DateTimeOffset? windowEnd = caseFile.HeardUntil is { } lastDay ? BeijingTime.StartOf(lastDay.AddDays(1)) : null;
        var partyEntry = new InboxEntry("查看文书、陈述申辩", caseFile.ActedAt)
        {
            Permission = Permission.StateDefence,
            Path = $"/my-cases/{caseFile.Id}",
            Due = caseFile is { Decision: null, HeardUntil: { } heard } ? BeijingTime.EndOf(heard) : caseFile.DueAt(),
        };
        yield return partyEntry with
        {
            Step = "",
            Box = InboxBox.Done,
        };
        if (caseFile.State is CaseState.Notified)
            yield return partyEntry with
            {
                ShowsUntil = windowEnd,
            };
        // The time to ask the court runs for as long as something is owed.
        else if (caseFile is { State: CaseState.Served or CaseState.InExecution or CaseState.Demanded, CourtBy: not null })
            yield return partyEntry with
            {
                Step = "履行处罚决定",
            };
        else if (caseFile.State is CaseState.Served)
            yield return partyEntry with
            {
                Step = "查看决定书",
            };
        // The party's time to respond stays open while the agency reviews and discusses.
        else if (caseFile is { State: CaseState.LegalReview or CaseState.Collective, Notice.ReceivedOn: not null, Defence: null or { WaivedAt: null } })
            yield return partyEntry with
            {
                ShowsUntil = windowEnd,
            };
    }

    // An entry for the officers of the case, in whichever post they are signed in.
    private static InboxEntry OfficerEntry(this Case caseFile, string step, WorkGroup? group = null) =>
        new(step, caseFile.ActedAt, group)
        {
            Permission = Permission.ReadCases,
            People = [.. caseFile.Investigators.Select(each => each.PersonId)],
            Due = caseFile.DueAt(),
        };

    // The re-inspection has a clock of its own, and is not due when another step of the case is.
    private static InboxEntry ReinspectionEntry(this Case caseFile, string step) =>
        caseFile.OfficerEntry(step, WorkGroup.Visit) with
        {
            Due = caseFile.Rectification!.ReinspectBy is { } day ? BeijingTime.EndOf(day) : caseFile.DueAt(),
        };

    // An entry for the heads. Its due date is the deadline for deciding, not the party's last day to respond.
    private static InboxEntry DecisionEntry(this Case caseFile, string step, WorkGroup? group = null) =>
        caseFile.EntryFor(Permission.DecideCases, CaseRoleKind.Decider, step) with
        {
            Due = caseFile.WorkDueAt(),
            Group = group,
        };

    // A limit that ends on a day off is missed only after the next working day (ruling U3). DueOn is that day unless another limit ends earlier.
    private static DateTimeOffset? WorkDueAt(this Case caseFile) =>
        caseFile.WorkDueOn is not { } lastDay ? null
        : caseFile.DueOn > lastDay ? caseFile.DueAt()
        : BeijingTime.EndOf(lastDay);

    private static InboxEntry ApprovalEntry(this Case caseFile, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        caseFile.EntryFor(permission, role, step, except) with
        {
            Group = WorkGroup.Approve,
        };

    // An entry for everybody who has the permission and no conflicting role in the case.
    private static InboxEntry EntryFor(this Case caseFile, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        new(step, caseFile.ActedAt)
        {
            Permission = permission,
            Except = [.. role is { } wanted ? CaseSeparation.ListBarredPeople(caseFile.Roles, wanted) : [], .. except],
            Due = caseFile.DueAt(),
        };

    private static DateTimeOffset? DueAt(this Case caseFile) => caseFile.DueOn is { } day ? BeijingTime.EndOf(day) : null;
}
