using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>The inbox entries of a case. A user who matches two entries sees the first.</summary>
internal static class CaseInboxEntries
{
    /// <summary>The violation, and what is outstanding where the state alone says that.</summary>
    public static string Matter(Case caseFile) =>
        Headline.Of(caseFile.Filing.ActTitle ?? caseFile.CauseName)
        + caseFile.State switch
        {
            CaseState.Filing => "，还没有立案",
            CaseState.Decided or CaseState.NoPenalty => "，决定书还没有送达",
            _ => "",
        };

    public static IEnumerable<InboxEntry> Of(Case caseFile)
    {
        if (caseFile.Extension is { Open: true } && CaseStateMachine.Undecided.Contains(caseFile.State))
            yield return caseFile.Approves(Permission.DecideCases, CaseRoleKind.Decider, "审批延期");
        if (caseFile.Recusal is { Granted: null } recusal && CaseStateMachine.Underway.Contains(caseFile.State))
            yield return caseFile.Approves(Permission.DecideCases, CaseRoleKind.FilingApprover, "决定回避", recusal.PersonId);
        if (caseFile.PartyChange is not null && PartyChange.Open.Contains(caseFile.State))
            yield return caseFile.Approves(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批更正当事人");
        // The officers of the case answer a statement, at whichever stage it reaches the file.
        if (caseFile.Defence?.Unanswered == true && CaseStateMachine.Answers.Contains(caseFile.State))
            yield return caseFile.ByOfficers("复核陈述申辩");
        // The hearing is held whatever the agency does meanwhile; its chair records it.
        if (caseFile is { Hearing: { RecordedAt: null } hearing, State: CaseState.Notified or CaseState.Hearing or CaseState.LegalReview or CaseState.Collective })
            yield return new InboxEntry("登记听证笔录", caseFile.ActedAt)
            {
                Permission = Permission.LegalReview,
                People = [hearing.ChairId],
                ShowsFrom = hearing.At,
            };
        if (CaseStateMachine.Underway.Contains(caseFile.State) && PenaltyKinds.CurbDue(caseFile))
            yield return caseFile.By(Permission.DecideCases, CaseRoleKind.Decider, PenaltyKinds.CurbStep);
        if (CaseStateMachine.Underway.Contains(caseFile.State) && caseFile.Rectification is { PlannedOn: { } planned, ReinspectedOn: null })
            yield return caseFile.ByOfficers("暗查、登记复查", WorkGroup.Visit) with
            {
                ShowsFrom = BeijingTime.StartOf(planned),
            };
        if (caseFile is { Execution.Deferral.AnsweredOn: null, State: CaseState.Served or CaseState.InExecution })
            yield return caseFile.By(Permission.DecideCases, CaseRoleKind.Decider, "答复延期（分期）缴纳申请");
        if (caseFile is { Execution.Objections: [.., { AnsweredOn: null }], State: CaseState.Demanded })
            yield return caseFile.ByOfficers("复核催告后的申辩");
        if (caseFile is { SentBack: true, State: CaseState.Investigating })
            yield return caseFile.ByOfficers("补充调查") with
            {
                Box = InboxBox.Returned,
            };
        if (UnitOpinion.IsOwedAfterFiling(caseFile))
            yield return caseFile.Approves(Permission.DispatchTasks, null, "补签机构意见");
        if (caseFile.LacksPaperFile())
            yield return caseFile.ByOfficers("登记原案卷的证据、依据和裁量");
        foreach (var entry in OfStage(caseFile).Concat(OfCourtWindow(caseFile)))
            yield return entry;
        if (CaseStateMachine.Underway.Contains(caseFile.State) && caseFile.Rectification is { ServedOn: not null, PlannedOn: null, ReinspectedOn: null })
            yield return caseFile.ByOfficers("登记复查", WorkGroup.Visit);
        foreach (var entry in OfParty(caseFile))
            yield return entry;
        if (caseFile.WorkDueOn is not { } last)
            yield break;
        yield return caseFile.ByOfficers("法定期限将至") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(last.AddDays(-DeadlineInstance.WarnDays)),
            Due = caseFile.WorkDue(),
        };
        yield return caseFile.By(Permission.DispatchTasks, null, "法定期限已到") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(last),
            Due = caseFile.WorkDue(),
        };
    }

    private static IEnumerable<InboxEntry> OfStage(Case caseFile)
    {
        switch (caseFile.State)
        {
            case var _ when caseFile.EndsByTransfer():
                yield return caseFile.Decides("移送后不再处罚");
                break;
            case CaseState.Filing:
                foreach (var entry in OfFiling(caseFile))
                    yield return entry;
                break;
            case CaseState.Filed:
                yield return caseFile.ByOfficers("开始调查");
                break;
            case CaseState.Investigating:
                yield return caseFile.ByOfficers("调查取证、提交调查报告");
                if (caseFile.Deviating() is not null)
                    yield return caseFile.Approves(Permission.DecideCases, CaseRoleKind.Decider, "批准偏离");
                break;
            case CaseState.Suspended:
                yield return caseFile.By(Permission.DecideCases, null, "恢复调查");
                break;
            case CaseState.UnderReview or CaseState.LegalReview when caseFile.LacksPaperFile():
                break;
            case CaseState.UnderReview when caseFile.Notice is null && caseFile.Stands(caseFile.Review) && caseFile.Report!.Proposed.IsNone():
                yield return caseFile.Decides("作出不予处罚决定", WorkGroup.Approve);
                break;
            case CaseState.UnderReview:
                yield return caseFile.Stands(caseFile.Review)
                    ? caseFile.ByOfficers(caseFile.AwaitsConfirmation() ? "提请法制审核（自填依据）" : HearingRules.NoticeServed.Todo!)
                    : caseFile.Approves(Permission.ReviewCases, CaseRoleKind.Reviewer, "案件审查");
                break;
            case CaseState.Notified or CaseState.Hearing:
                foreach (var entry in OfHearing(caseFile))
                    yield return entry;
                break;
            case CaseState.LegalReview when !caseFile.LegalReviewStands():
                yield return caseFile.Approves(Permission.LegalReview, CaseRoleKind.LegalReviewer, "法制审核");
                break;
            case CaseState.LegalReview:
                yield return caseFile.ByOfficers(ToHear(caseFile) ?? ToSubmit(caseFile) ?? "期满后作出决定");
                if (IsPrepared(caseFile) || AwaitsDiscussion(caseFile))
                    yield return caseFile.DecidesAfterWindow(ToSubmit(caseFile) ?? "作出决定", WorkGroup.Approve);
                break;
            case CaseState.Collective when !caseFile.DiscussionStands():
                yield return caseFile.Approves(Permission.DecideCases, null, "集体讨论");
                break;
            case CaseState.Collective:
                if ((ToHear(caseFile) ?? ToSubmit(caseFile)) is { } step)
                    yield return caseFile.ByOfficers(step);
                if (IsPrepared(caseFile))
                    yield return caseFile.DecidesAfterWindow("作出决定", WorkGroup.Approve);
                break;
            case CaseState.Decided or CaseState.NoPenalty:
                yield return caseFile.ByOfficers("送达决定书");
                break;
            case CaseState.Served
            or CaseState.InExecution
            or CaseState.Demanded
            or CaseState.Court
            or CaseState.Terminated
            or CaseState.Revoked
            or CaseState.Transferred:
                yield return caseFile.Closing is { } closing
                    ? caseFile.Approves(Permission.DecideCases, CaseRoleKind.CloseApprover, "审批结案", closing.ProposedBy)
                    : caseFile.ByOfficers("执行、结案");
                break;
        }
    }

    // A filing that waits for the head of the unit is shown to the agency head shortly before its deadline, because the agency head may have to refuse it, or
    // the unit head's post may no longer exist.
    private static IEnumerable<InboxEntry> OfFiling(Case caseFile)
    {
        var approve = caseFile.Approves(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批立案");
        if (caseFile.Filing.Unit?.Standing == UnitStanding.Asked)
            yield return caseFile.Approves(Permission.DispatchTasks, null, "签署机构意见");
        if (caseFile.Filing.Unit?.Standing == UnitStanding.SentBack)
            yield return caseFile.ByOfficers("修改后重新提请立案") with
            {
                Box = InboxBox.Returned,
            };
        yield return caseFile is { Filing.Unit.Holds: true, WorkDueOn: { } last }
            ? approve with
            {
                ShowsFrom = BeijingTime.StartOf(last.AddDays(-DeadlineInstance.WarnDays)),
            }
            : approve;
    }

    // The officers ensure that the party is heard. The heads decide once the party has been heard or its time has run out.
    private static IEnumerable<InboxEntry> OfHearing(Case caseFile)
    {
        var step = ToHear(caseFile) ?? $"期满后{ToSubmit(caseFile) ?? "作出决定"}";
        yield return caseFile.ByOfficers(step);
        if ((IsPrepared(caseFile) || AwaitsDiscussion(caseFile)) && (caseFile.HeardUntil is not null || caseFile.Defence is { AnsweredAt: not null } or { WaivedAt: not null }))
            yield return caseFile.DecidesAfterWindow(step);
    }

    private static bool LacksPaperFile(this Case caseFile) =>
        caseFile.TakesPaperFile() && caseFile is { Law: null } or { Assessment: null, Report.Proposed.Fine: not null };

    // What the officers still have to do so that the party is heard.
    private static string? ToHear(Case caseFile) => HearingRules.Hearing.Prepend(HearingRules.NoticeServed).FirstBroken(caseFile)?.Todo;

    // The legal review that the officers still have to request, or the discussion that the heads still have to hold.
    private static string? ToSubmit(Case caseFile) =>
        CaseGuards.LegalReviewNeeded(caseFile) is null || caseFile.LegalReviewStands()
            ? HearingRules.Discussed.FirstBroken((caseFile, caseFile.DiscussionTold()))?.Todo
            : HearingRules.LegallyReviewed.Todo;

    // Nothing but the discussion is left before the decision.
    private static bool AwaitsDiscussion(Case caseFile) =>
        !caseFile.LacksPaperFile() && HearingRules.Answered.WhyNow(caseFile) is null && (ToHear(caseFile) ?? ToSubmit(caseFile)) == HearingRules.Discuss;

    // Whether the officers have done their part before the decision. A report that proposes no penalty needs no notice.
    private static bool IsPrepared(Case caseFile) =>
        !caseFile.LacksPaperFile()
        && HearingRules.Answered.WhyNow(caseFile) is null
        && (caseFile.Notice is null ? caseFile.Report?.Proposed.IsNone() == true : (ToHear(caseFile) ?? ToSubmit(caseFile)) is null);

    private static InboxEntry DecidesAfterWindow(this Case caseFile, string step, WorkGroup? group = null) =>
        caseFile.Decides(step, group) with
        {
            ShowsFrom = caseFile.HeardUntil is { } last && !caseFile.WindowWaived() ? BeijingTime.StartOf(last.AddDays(1)) : null,
        };

    // The right to apply to the court lapses permanently, so the heads are reminded too.
    private static IEnumerable<InboxEntry> OfCourtWindow(Case caseFile)
    {
        if (caseFile is not { CourtBy: { } last, State: CaseState.Served or CaseState.InExecution or CaseState.Demanded })
            yield break;
        const string step = "申请强制执行的期限将满";
        foreach (var entry in new[] { caseFile.ByOfficers(step), caseFile.By(Permission.DecideCases, null, step) })
            yield return entry with
            {
                Box = InboxBox.Urged,
                Due = BeijingTime.EndOf(last),
                ShowsFrom = BeijingTime.StartOf(last.AddDays(-CourtWindow.WarnedDays)),
            };
    }

    private static IEnumerable<InboxEntry> OfParty(Case caseFile)
    {
        if (!caseFile.ToldParty)
            yield break;
        DateTimeOffset? over = caseFile.HeardUntil is { } last ? BeijingTime.StartOf(last.AddDays(1)) : null;
        var party = new InboxEntry("查看文书、陈述申辩", caseFile.ActedAt)
        {
            Permission = Permission.StateDefence,
            Path = $"/my-cases/{caseFile.Id}",
            Due = caseFile is { Decision: null, HeardUntil: { } heard } ? BeijingTime.EndOf(heard) : caseFile.Due(),
        };
        yield return party with
        {
            Step = "",
            Box = InboxBox.Done,
        };
        if (caseFile.State is CaseState.Notified)
            yield return party with
            {
                ShowsUntil = over,
            };
        // The time to ask the court runs for as long as something is owed.
        else if (caseFile is { State: CaseState.Served or CaseState.InExecution or CaseState.Demanded, CourtBy: not null })
            yield return party with
            {
                Step = "履行处罚决定",
            };
        else if (caseFile.State is CaseState.Served)
            yield return party with
            {
                Step = "查看决定书",
            };
        // The party's time to respond stays open while the agency reviews and discusses.
        else if (caseFile is { State: CaseState.LegalReview or CaseState.Collective, Notice.ReceivedOn: not null, Defence: null or { WaivedAt: null } })
            yield return party with
            {
                ShowsUntil = over,
            };
    }

    // An entry for the officers of the case, in whichever post they are signed in.
    private static InboxEntry ByOfficers(this Case caseFile, string step, WorkGroup? group = null) =>
        new(step, caseFile.ActedAt, group)
        {
            Permission = Permission.ReadCases,
            People = [.. caseFile.Investigators.Select(each => each.PersonId)],
            Due = caseFile.Due(),
        };

    // An entry for the heads. Its due date is the deadline for deciding, not the party's last day to respond.
    private static InboxEntry Decides(this Case caseFile, string step, WorkGroup? group = null) =>
        caseFile.By(Permission.DecideCases, CaseRoleKind.Decider, step) with
        {
            Due = caseFile.WorkDue(),
            Group = group,
        };

    // A limit that ends on a day off is missed only after the next working day (ruling U3). DueOn is that day unless another limit ends earlier.
    private static DateTimeOffset? WorkDue(this Case caseFile) =>
        caseFile.WorkDueOn is not { } last ? null
        : caseFile.DueOn > last ? caseFile.Due()
        : BeijingTime.EndOf(last);

    private static InboxEntry Approves(this Case caseFile, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        caseFile.By(permission, role, step, except) with
        {
            Group = WorkGroup.Approve,
        };

    // An entry for everybody who has the permission and no conflicting role in the case.
    private static InboxEntry By(this Case caseFile, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        new(step, caseFile.ActedAt)
        {
            Permission = permission,
            Except = [.. role is { } wanted ? CaseSeparation.Barred(caseFile.Roles, wanted) : [], .. except],
            Due = caseFile.Due(),
        };

    private static DateTimeOffset? Due(this Case caseFile) => caseFile.DueOn is { } day ? BeijingTime.EndOf(day) : null;
}
