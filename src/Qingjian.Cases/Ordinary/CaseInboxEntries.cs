using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>Whose turn a case is. Whoever fits two turns finds the first.</summary>
internal static class CaseInboxEntries
{
    /// <summary>The violation, and what is outstanding where the state alone says that.</summary>
    public static string Matter(Case file) =>
        Headline.Of(file.Filing.ActTitle ?? file.CauseName)
        + file.State switch
        {
            CaseState.Filing => "，还没有立案",
            CaseState.Decided or CaseState.NoPenalty => "，决定书还没有送达",
            _ => "",
        };

    public static IEnumerable<InboxEntry> Of(Case file)
    {
        if (file.Extension is { Open: true } && CaseStateMachine.Undecided.Contains(file.State))
            yield return file.Approves(Permission.DecideCases, CaseRoleKind.Decider, "审批延期");
        if (file.Recusal is { Granted: null } recusal && CaseStateMachine.Underway.Contains(file.State))
            yield return file.Approves(Permission.DecideCases, CaseRoleKind.FilingApprover, "决定回避", recusal.PersonId);
        if (file.PartyChange is not null && PartyChange.Open.Contains(file.State))
            yield return file.Approves(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批更正当事人");
        // A statement falls to the officers of the case wherever it reaches the file.
        if (file.Defence?.Unanswered == true && CaseStateMachine.Answers.Contains(file.State))
            yield return file.ByOfficers("复核陈述申辩");
        // The hearing is held whatever the agency does meanwhile; its chair records it.
        if (file is { Hearing: { RecordedAt: null } hearing, State: CaseState.Notified or CaseState.Hearing or CaseState.LegalReview or CaseState.Collective })
            yield return new InboxEntry("登记听证笔录", file.ActedAt)
            {
                Permission = Permission.LegalReview,
                People = [hearing.ChairId],
                ShowsFrom = hearing.At,
            };
        if (CaseStateMachine.Underway.Contains(file.State) && PenaltyKinds.CurbDue(file))
            yield return file.By(Permission.DecideCases, CaseRoleKind.Decider, PenaltyKinds.CurbStep);
        if (CaseStateMachine.Underway.Contains(file.State) && file.Rectification is { PlannedOn: { } planned, ReinspectedOn: null })
            yield return file.ByOfficers("暗查、登记复查", WorkGroup.Visit) with
            {
                ShowsFrom = BeijingTime.StartOf(planned),
            };
        if (file is { Execution.Deferral.AnsweredOn: null, State: CaseState.Served or CaseState.InExecution })
            yield return file.By(Permission.DecideCases, CaseRoleKind.Decider, "答复延期（分期）缴纳申请");
        if (file is { Execution.Objections: [.., { AnsweredOn: null }], State: CaseState.Demanded })
            yield return file.ByOfficers("复核催告后的申辩");
        if (file is { SentBack: true, State: CaseState.Investigating })
            yield return file.ByOfficers("补充调查") with
            {
                Box = InboxBox.Returned,
            };
        if (UnitOpinion.IsOwedAfterFiling(file))
            yield return file.Approves(Permission.DispatchTasks, null, "补签机构意见");
        if (file.LacksPaperFile())
            yield return file.ByOfficers("登记原案卷的证据、依据和裁量");
        foreach (var entry in OfStage(file).Concat(OfCourtWindow(file)))
            yield return entry;
        if (CaseStateMachine.Underway.Contains(file.State) && file.Rectification is { ServedOn: not null, PlannedOn: null, ReinspectedOn: null })
            yield return file.ByOfficers("登记复查", WorkGroup.Visit);
        foreach (var entry in OfParty(file))
            yield return entry;
        if (file.WorkDueOn is not { } last)
            yield break;
        yield return file.ByOfficers("法定期限将至") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(last.AddDays(-DeadlineInstance.WarnDays)),
            Due = file.WorkDue(),
        };
        yield return file.By(Permission.DispatchTasks, null, "法定期限已到") with
        {
            Box = InboxBox.Urged,
            ShowsFrom = BeijingTime.StartOf(last),
            Due = file.WorkDue(),
        };
    }

    private static IEnumerable<InboxEntry> OfStage(Case file)
    {
        switch (file.State)
        {
            case var _ when file.EndsByTransfer():
                yield return file.Decides("移送后不再处罚");
                break;
            case CaseState.Filing:
                foreach (var entry in OfFiling(file))
                    yield return entry;
                break;
            case CaseState.Filed:
                yield return file.ByOfficers("开始调查");
                break;
            case CaseState.Investigating:
                yield return file.ByOfficers("调查取证、提交调查报告");
                if (file.Deviating() is not null)
                    yield return file.Approves(Permission.DecideCases, CaseRoleKind.Decider, "批准偏离");
                break;
            case CaseState.Suspended:
                yield return file.By(Permission.DecideCases, null, "恢复调查");
                break;
            case CaseState.UnderReview or CaseState.LegalReview when file.LacksPaperFile():
                break;
            case CaseState.UnderReview when file.Notice is null && file.Stands(file.Review) && file.Report!.Proposed.IsNone():
                yield return file.Decides("作出不予处罚决定", WorkGroup.Approve);
                break;
            case CaseState.UnderReview:
                yield return file.Stands(file.Review)
                    ? file.ByOfficers(file.AwaitsConfirmation() ? "提请法制审核（自填依据）" : HearingRules.NoticeServed.Todo!)
                    : file.Approves(Permission.ReviewCases, CaseRoleKind.Reviewer, "案件审查");
                break;
            case CaseState.Notified or CaseState.Hearing:
                foreach (var entry in OfHearing(file))
                    yield return entry;
                break;
            case CaseState.LegalReview when !file.LegalReviewStands():
                yield return file.Approves(Permission.LegalReview, CaseRoleKind.LegalReviewer, "法制审核");
                break;
            case CaseState.LegalReview:
                yield return file.ByOfficers(ToHear(file) ?? ToSubmit(file) ?? "期满后作出决定");
                if (IsPrepared(file) || AwaitsDiscussion(file))
                    yield return file.DecidesAfterWindow(ToSubmit(file) ?? "作出决定", WorkGroup.Approve);
                break;
            case CaseState.Collective when !file.DiscussionStands():
                yield return file.Approves(Permission.DecideCases, null, "集体讨论");
                break;
            case CaseState.Collective:
                if ((ToHear(file) ?? ToSubmit(file)) is { } step)
                    yield return file.ByOfficers(step);
                if (IsPrepared(file))
                    yield return file.DecidesAfterWindow("作出决定", WorkGroup.Approve);
                break;
            case CaseState.Decided or CaseState.NoPenalty:
                yield return file.ByOfficers("送达决定书");
                break;
            case CaseState.Served
            or CaseState.InExecution
            or CaseState.Demanded
            or CaseState.Court
            or CaseState.Terminated
            or CaseState.Revoked
            or CaseState.Transferred:
                yield return file.Closing is { } closing
                    ? file.Approves(Permission.DecideCases, CaseRoleKind.CloseApprover, "审批结案", closing.ProposedBy)
                    : file.ByOfficers("执行、结案");
                break;
        }
    }

    // The agency head hears of a filing that waits for the head of the unit once its time is nearly over: he may have to refuse it, or the post is gone.
    private static IEnumerable<InboxEntry> OfFiling(Case file)
    {
        var approve = file.Approves(Permission.ApproveFiling, CaseRoleKind.FilingApprover, "审批立案");
        if (file.Filing.Unit?.Standing == UnitStanding.Asked)
            yield return file.Approves(Permission.DispatchTasks, null, "签署机构意见");
        if (file.Filing.Unit?.Standing == UnitStanding.SentBack)
            yield return file.ByOfficers("修改后重新提请立案") with
            {
                Box = InboxBox.Returned,
            };
        yield return file is { Filing.Unit.Holds: true, WorkDueOn: { } last }
            ? approve with
            {
                ShowsFrom = BeijingTime.StartOf(last.AddDays(-DeadlineInstance.WarnDays)),
            }
            : approve;
    }

    // The officers see that the party is heard; the heads decide once it was, or its time is over.
    private static IEnumerable<InboxEntry> OfHearing(Case file)
    {
        var step = ToHear(file) ?? $"期满后{ToSubmit(file) ?? "作出决定"}";
        yield return file.ByOfficers(step);
        if ((IsPrepared(file) || AwaitsDiscussion(file)) && (file.HeardUntil is not null || file.Defence is { AnsweredAt: not null } or { WaivedAt: not null }))
            yield return file.DecidesAfterWindow(step);
    }

    private static bool LacksPaperFile(this Case file) =>
        file.TakesPaperFile() && file is { Law: null } or { Assessment: null, Report.Proposed.Fine: not null };

    // What the officers still have to do so that the party is heard.
    private static string? ToHear(Case file) => HearingRules.Hearing.Prepend(HearingRules.NoticeServed).FirstBroken(file)?.Todo;

    // The legal review that they still have to ask for, or the discussion that the heads still have to hold.
    private static string? ToSubmit(Case file) =>
        CaseGuards.LegalReviewNeeded(file) is null || file.LegalReviewStands()
            ? HearingRules.Discussed.FirstBroken((file, file.DiscussionTold()))?.Todo
            : HearingRules.LegallyReviewed.Todo;

    // Nothing but the discussion is left before the decision.
    private static bool AwaitsDiscussion(Case file) =>
        !file.LacksPaperFile() && HearingRules.Answered.WhyNow(file) is null && (ToHear(file) ?? ToSubmit(file)) == HearingRules.Discuss;

    // Whether the officers have done their part before the decision. A report that proposes no penalty needs no notice.
    private static bool IsPrepared(Case file) =>
        !file.LacksPaperFile()
        && HearingRules.Answered.WhyNow(file) is null
        && (file.Notice is null ? file.Report?.Proposed.IsNone() == true : (ToHear(file) ?? ToSubmit(file)) is null);

    private static InboxEntry DecidesAfterWindow(this Case file, string step, WorkGroup? group = null) =>
        file.Decides(step, group) with
        {
            ShowsFrom = file.HeardUntil is { } last && !file.WindowWaived() ? BeijingTime.StartOf(last.AddDays(1)) : null,
        };

    // The right to ask the court lapses for good, so the heads hear of it too.
    private static IEnumerable<InboxEntry> OfCourtWindow(Case file)
    {
        if (file is not { CourtBy: { } last, State: CaseState.Served or CaseState.InExecution or CaseState.Demanded })
            yield break;
        const string step = "申请强制执行的期限将满";
        foreach (var entry in new[] { file.ByOfficers(step), file.By(Permission.DecideCases, null, step) })
            yield return entry with
            {
                Box = InboxBox.Urged,
                Due = BeijingTime.EndOf(last),
                ShowsFrom = BeijingTime.StartOf(last.AddDays(-CourtWindow.WarnedDays)),
            };
    }

    private static IEnumerable<InboxEntry> OfParty(Case file)
    {
        if (!file.ToldParty)
            yield break;
        DateTimeOffset? over = file.HeardUntil is { } last ? BeijingTime.StartOf(last.AddDays(1)) : null;
        var party = new InboxEntry("查看文书、陈述申辩", file.ActedAt)
        {
            Permission = Permission.StateDefence,
            Path = $"/my-cases/{file.Id}",
            Due = file is { Decision: null, HeardUntil: { } heard } ? BeijingTime.EndOf(heard) : file.Due(),
        };
        yield return party with
        {
            Step = "",
            Box = InboxBox.Done,
        };
        if (file.State is CaseState.Notified)
            yield return party with
            {
                ShowsUntil = over,
            };
        // The time to ask the court runs for as long as something is owed.
        else if (file is { State: CaseState.Served or CaseState.InExecution or CaseState.Demanded, CourtBy: not null })
            yield return party with
            {
                Step = "履行处罚决定",
            };
        else if (file.State is CaseState.Served)
            yield return party with
            {
                Step = "查看决定书",
            };
        // Its time stays open while the agency reviews and discusses.
        else if (file is { State: CaseState.LegalReview or CaseState.Collective, Notice.ReceivedOn: not null, Defence: null or { WaivedAt: null } })
            yield return party with
            {
                ShowsUntil = over,
            };
    }

    // Whoever handles it, with whatever post.
    private static InboxEntry ByOfficers(this Case file, string step, WorkGroup? group = null) =>
        new(step, file.ActedAt, group)
        {
            Permission = Permission.ReadCases,
            People = [.. file.Investigators.Select(each => each.PersonId)],
            Due = file.Due(),
        };

    // The party's last day is no deadline of the heads: theirs is the time to decide.
    private static InboxEntry Decides(this Case file, string step, WorkGroup? group = null) =>
        file.By(Permission.DecideCases, CaseRoleKind.Decider, step) with
        {
            Due = file.WorkDue(),
            Group = group,
        };

    // A limit that ends on a day off is missed only after the next working day (ruling U3). DueOn is that day unless another limit ends earlier.
    private static DateTimeOffset? WorkDue(this Case file) =>
        file.WorkDueOn is not { } last ? null
        : file.DueOn > last ? file.Due()
        : BeijingTime.EndOf(last);

    private static InboxEntry Approves(this Case file, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        file.By(permission, role, step, except) with
        {
            Group = WorkGroup.Approve,
        };

    // Everybody with the duty whose part in the case does not exclude the role.
    private static InboxEntry By(this Case file, Permission permission, CaseRoleKind? role, string step, params IEnumerable<string> except) =>
        new(step, file.ActedAt)
        {
            Permission = permission,
            Except = [.. role is { } wanted ? CaseSeparation.Barred(file.Roles, wanted) : [], .. except],
            Due = file.Due(),
        };

    private static DateTimeOffset? Due(this Case file) => file.DueOn is { } day ? BeijingTime.EndOf(day) : null;
}
