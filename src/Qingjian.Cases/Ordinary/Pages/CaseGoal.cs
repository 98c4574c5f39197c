using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The action that a case is heading for, and what must happen before it.</summary>
/// <param name="Act">Name of the action in camelCase, e.g. <c>decide</c>.</param>
/// <param name="Word">The action's label.</param>
/// <param name="By">Who does it.</param>
/// <param name="Lacks">What is still missing, in the order in which it is done.</param>
internal sealed record CaseGoal(string Act, string Word, string By, IReadOnlyList<Lack> Lacks)
{
    private const string Heads = CaseDesks.Heads,
        Legal = CaseDesks.Legal;

    /// <summary>The reason with its article, where the case has left its usual way.</summary>
    public string? Why { get; init; }

    /// <summary>What speaks against the action without forbidding it.</summary>
    public string? Warning { get; init; }

    /// <summary>Adds the missing details of the party and the agency, if the goal is a notice or decision.</summary>
    public CaseGoal WithHeadingFaults(IReadOnlyList<Refusal> incomplete) =>
        Act is "issueNotice" or "decide" or "decideNoPenalty"
            ? this with
            {
                Lacks =
                [
                    .. incomplete.Select(why =>
                        (
                            why.Code == "party-incomplete" ? new Lack("补正当事人信息", "correctParty", "承办人") : new("补全机关信息", Act: null, "安全管理员")
                        ) with
                        {
                            Why = why.Message,
                            Path = why.Path,
                        }
                    ),
                    .. Lacks,
                ],
            }
            : this;

    /// <summary>Adds the monitoring reports whose sampling is not entered or has a fault.</summary>
    public CaseGoal WithSamplingGaps(Measurements measurements) =>
        Act is "submitReport"
            ? this with
            {
                Lacks =
                [
                    .. Lacks,
                    .. from each in measurements.Reports()
                    let faults = each.Sampling is null ? null : string.Join('；', measurements.ListFaults(each.Sampling))
                    where faults is not ""
                    select faults is null
                        ? new Lack($"登记采样情况：{each.Report.Name}", "recordSampling", By)
                        : new Lack($"排除不能使用的报告：{each.Report.Name}", "excludeEvidence", By) { Why = $"{faults}。" },
                ],
            }
            : this;

    /// <summary>Adds the elements that have no evidence: they block the report, and whoever signs later gets a warning.</summary>
    public CaseGoal WithEvidenceGaps(string? gaps) =>
        gaps is null ? this
        : Act is "submitReport"
            ? this with
            {
                Lacks =
                [
                    .. Lacks,
                    new("对应证据", "linkEvidence", By) { Why = $"{gaps}尚无证据。如建议处罚，须登记证据、勾选已有的证据，或在报告中填写理由。" },
                ],
            }
        : Act is "issueNotice" or "decide" ? this with { Warning = $"{gaps}没有证据。证据不足的不得处罚（行政处罚法第四十条），可以退回补充调查。" }
        : this;

    /// <summary>Adds the money that has to be paid back before the case is closed.</summary>
    public CaseGoal WithRefund(Money toRefund, Case caseFile, string readerId) =>
        Act is "proposeClosing" && toRefund > Money.Zero
            ? this with
            {
                Lacks = [.. Lacks, new("登记退款", "recordRefund", NameOfficers(caseFile, readerId)) { Why = $"尚有 {toRefund} 元应当退还当事人。" }],
            }
            : this;

    /// <summary>Adds the open hint of a crime, which blocks the report, the decision and the end of the filing.</summary>
    public CaseGoal WithCrimeHint(OpenHint? hint, Case caseFile, string readerId) =>
        hint is not null && Act is "submitReport" or "issueNotice" or "decide" or "decideNoPenalty" or "refuseFiling" or "revokeFiling"
            ? this with
            {
                Lacks = [.. Lacks, new(hint.Step, hint.Act, hint.ByHead ? Heads : NameOfficers(caseFile, readerId)) { Why = hint.Why }],
            }
            : this;

    /// <summary>This goal with a warning of the sub-procedure that the decision will have to wait for, given before the decision is the goal.</summary>
    public CaseGoal WithTransferWarning(IReadOnlyList<SubProcedure> procedures) =>
        Act is "submitReport" or "issueNotice" && procedures.Any(procedure => procedure.CheckCanDecide(null)?.Code == "crime-pending")
            ? this with
            {
                Warning = $"本案正在移送涉嫌犯罪，公安、司法机关尚无处理结果。罚款原则上待有结果后再决定。{Warning}",
            }
            : this;

    /// <summary>This goal as shown to the chair of the hearing, who leaves the legal review to others unless he is the only legal reviewer.</summary>
    public CaseGoal ForHearingChair(HearingRecord? hearing, CaseDesks.Staff staff, string readerId) =>
        hearing?.ChairId != readerId || staff.ChairReviews
            ? this
            : this with
            {
                Lacks = [.. Lacks.Select(lack => lack.Act == LegalReview.Act ? lack with { ForOthers = true } : lack)],
            };

    /// <param name="caseFile">The case.</param>
    /// <param name="evidence">Its evidence.</param>
    /// <param name="pardoned">Numbers of the violations that meet an item of pardon.</param>
    /// <param name="window">The party's time to be heard, running or over; null where none began.</param>
    /// <param name="needs">Which reviews it needs.</param>
    /// <param name="owed">Fine and late fee not yet paid, in yuan.</param>
    /// <param name="procedures">The sub-procedures of the case.</param>
    /// <param name="mandates">What the law orders and is not done.</param>
    /// <param name="paperRefusal">Why the case's papers cannot be issued yet although the file is ready; null if they can.</param>
    /// <param name="unservedNotice">The service of the notice of a hearing, while that is still to be done.</param>
    /// <param name="readerId">Id of the person who reads.</param>
    /// <param name="today">Beijing day.</param>
    /// <returns>Null for a case that is over.</returns>
    public static CaseGoal? Of(
        Case caseFile,
        IReadOnlyList<CaseEvidence> evidence,
        IReadOnlyList<int> pardoned,
        DeadlineInstance? window,
        CaseNeeds needs,
        Money owed,
        IReadOnlyList<SubProcedure> procedures,
        IReadOnlyList<Mandate> mandates,
        Refusal? paperRefusal,
        HearingService? unservedNotice,
        string readerId,
        DateOnly today
    )
    {
        var officers = NameOfficers(caseFile, readerId);
        if (FindConvictionGoal(caseFile, procedures) is { } ending)
            return ending;
        var mandateLacks = mandates.Select(each => new Lack(each.Step, each.Act, officers) { Why = each.Why }).ToList();
        // The contents of an imported case's paper file must be entered before anything else.
        List<Lack> paperFileLacks = caseFile.TakesPaperFile()
            ? [.. LacksBeforeReport(caseFile, evidence, caseFile.Report!.Proposed.Fine is null ? [1] : [], officers)]
            : [];
        return caseFile.State switch
        {
            CaseState.Filing => new("approveFiling", "批准立案", Heads, [.. LacksBeforeApproval(caseFile.Filing.Unit, officers)]),
            CaseState.Filed => new("beginInvestigation", "开始调查", officers, []),
            CaseState.Investigating => new(
                "submitReport",
                "提交调查报告",
                officers,
                [.. LacksBeforeReport(caseFile, evidence, pardoned, officers), .. mandateLacks]
            ),
            CaseState.Suspended => new("resume", "恢复调查", Heads, []),
            CaseState.UnderReview or CaseState.LegalReview when caseFile.Notice is null && caseFile.Report!.Proposed.IsNone() => new(
                "decideNoPenalty",
                "作出不予处罚决定",
                Heads,
                [.. LacksBeforeNotice(caseFile, paperRefusal: null, officers), .. ListPardonLacks(caseFile, officers)]
            ),
            CaseState.UnderReview or CaseState.LegalReview or CaseState.Collective when caseFile.Notice is null => new(
                "issueNotice",
                "制作事先告知书",
                officers,
                [.. paperFileLacks, .. LacksBeforeNotice(caseFile, paperRefusal, officers), .. ListConfirmationLacks(caseFile, officers), .. mandateLacks]
            ),
            CaseState.UnderReview or CaseState.LegalReview or CaseState.Collective when caseFile.Notice!.ReceivedOn is null => new(
                "serveNotice",
                "送达事先告知书",
                officers,
                []
            ),
            CaseState.UnderReview or CaseState.Notified or CaseState.Hearing or CaseState.LegalReview or CaseState.Collective => new(
                "decide",
                "作出处罚决定",
                Heads,
                [
                    .. paperFileLacks,
                    .. ListHearingLacks(caseFile, window, unservedNotice, officers, today),
                    .. ListReviewLacks(caseFile, needs, paperRefusal, officers),
                    .. ListBlockingTracks(caseFile, procedures),
                    .. mandateLacks,
                ]
            ),
            CaseState.Decided or CaseState.NoPenalty when caseFile.DecidedElsewhere() => new("recordService", "登记送达日期", officers, []),
            CaseState.Decided or CaseState.NoPenalty => new("serveDecision", "送达决定书", officers, []),
            _ when CaseStateMachine.Closable.Contains(caseFile.State) => caseFile.Closing is not null
                ? new("close", "批准结案", Heads, mandateLacks)
                : new(
                    "proposeClosing",
                    "提请结案",
                    officers,
                    [
                        .. mandateLacks,
                        .. LacksBeforeClosing(caseFile, owed, officers, today),
                        .. procedures.Select(procedure => LacksBeforeClosing(procedure, officers)).OfType<Lack>(),
                    ]
                ),
            _ => null,
        };
    }

    private static string NameOfficers(Case caseFile, string readerId) =>
        caseFile.IsHandledBy(readerId) ? "您" : string.Join("、", caseFile.Investigators.Select(each => each.Name));

    private static CaseGoal? FindConvictionGoal(Case caseFile, IReadOnlyList<SubProcedure> procedures) =>
        caseFile.EndsByTransfer() && procedures.Select(procedure => procedure.CheckFineAllowed()).OfType<Refusal>().FirstOrDefault() is { } barred
            ? new("endByTransfer", "移送后不再处罚", Heads, []) { Why = $"{barred.Message}仍须给予其他种类处罚的，在调查报告中提出。" }
            : null;

    private static IEnumerable<Lack> LacksBeforeApproval(UnitOpinion? unit, string officers)
    {
        if (unit?.Standing == UnitStanding.Asked)
            yield return new("签署机构意见", "endorseFiling", CaseDesks.UnitHead);
        if (unit?.Standing == UnitStanding.SentBack)
            yield return new("修改后重新提请立案", "resubmitFiling", officers) { Why = $"{unit.ByName}退回：{unit.Text}" };
    }

    private static IEnumerable<Lack> ListPardonLacks(Case caseFile, string officers)
    {
        if (caseFile.AwaitsPardonReview())
            yield return caseFile.State == CaseState.LegalReview ? LegalReview : new("提请法制审核", "submitToLegalReview", officers);
    }

    private static IEnumerable<Lack> ListConfirmationLacks(Case caseFile, string officers)
    {
        var lack = caseFile.State == CaseState.LegalReview ? LegalReview : new("提请法制审核", "submitToLegalReview", officers);
        if (caseFile.AwaitsConfirmation())
            yield return lack with
            {
                Why = $"{TypedBases.NeedsReview}，须经法制审核确认。",
            };
        else if (caseFile.AwaitsLegalReview())
            yield return lack;
    }

    private static IEnumerable<Lack> LacksBeforeReport(Case caseFile, IReadOnlyList<CaseEvidence> evidence, IReadOnlyList<int> pardoned, string officers)
    {
        if (evidence.Count == 0)
            yield return new("登记证据", "addEvidence", officers);
        foreach (var untold in evidence.Where(each => each.HasResultToTell() && each.ResultToldOn is null))
            yield return untold.Origin == "report" && caseFile.Party.Post is null
                ? new($"告知监测结果：{untold.Name}", Act: null, officers) { Path = $"/samples/{untold.OriginId.Split('/')[0]}" }
                : new($"告知监测结果：{untold.Name}", "tellResult", officers);
        foreach (var one in caseFile.Violations())
        {
            if (caseFile.FindDisproof(one) is { } disproof)
            {
                var (what, act) = one.Number == 1 ? ("重新认定违法事实", "recordFacts") : ("撤回违法行为", "dropViolation");
                yield return new(caseFile.PrefixViolation(one.Number, what), act, officers) { Violation = one.Number, Why = disproof.Describe() };
                continue;
            }
            if (one.Law is null)
                yield return new(caseFile.PrefixViolation(one.Number, "选定法律依据"), "chooseBasis", officers) { Violation = one.Number };
            if (one.Assessment is null && !one.CarriesNoFine() && !pardoned.Contains(one.Number) && !caseFile.Party.IsChildOn(one.ActTo))
                yield return new(caseFile.PrefixViolation(one.Number, "裁量罚款数额"), "assessFine", officers) { Violation = one.Number };
            if (one.Assessment is { AwaitsApproval: true })
                yield return new(caseFile.PrefixViolation(one.Number, "批准偏离裁量表"), "approveDeviation", Heads);
        }
        if (caseFile.RestsOnUnreviewedData(evidence))
            yield return new("审核监控记录", "reviewMonitor", officers);
    }

    private static IEnumerable<Lack> LacksBeforeNotice(Case caseFile, Refusal? paperRefusal, string officers)
    {
        if (HearingRules.Answered.CheckNow(caseFile) is not null)
            yield return new("复核陈述申辩", "answerStatement", officers);
        if (!caseFile.IsReviewValid(caseFile.Review))
            yield return new("案件审查", "passReview", CaseDesks.Reviewer);
        if (paperRefusal is not null)
            yield return ToPaperLack(paperRefusal);
    }

    private static IEnumerable<Lack> ListHearingLacks(Case caseFile, DeadlineInstance? window, HearingService? unservedNotice, string officers, DateOnly today)
    {
        if (HearingRules.RecusalDecided.CheckNow(caseFile) is not null)
            yield return new("决定回避", "decideRecusal", Heads);
        if (HearingRules.Answered.CheckNow(caseFile) is not null)
            yield return new("复核陈述申辩", "answerStatement", officers);
        if (HearingRules.WaitingRules.FindFirstBroken(new(caseFile, window, today)) is not null)
            yield return new(caseFile.Defence?.WaivedAt is null ? "申辩期届满" : "申请听证的期限届满", Act: null, By: null) { On = window?.DueOn };
        if (caseFile is { Defence.HearingAskedAt: not null, Hearing: null })
            yield return new("通知听证", "noticeHearing", officers);
        if (unservedNotice is not null)
            yield return new("送达听证通知书", "servePaper", officers) { On = unservedNotice.By };
        if (caseFile.Hearing is { RecordedAt: null } hearing)
            yield return new("举行听证", "recordHearing", hearing.ChairName) { On = BeijingTime.DayOf(hearing.At) };
        if (caseFile.Hearing is { RecordedAt: not null, ReportPaperId: null } heldHearing)
            yield return new("提交听证报告", "reportHearing", heldHearing.ChairName);
    }

    private static IEnumerable<Lack> ListReviewLacks(Case caseFile, CaseNeeds needs, Refusal? paperRefusal, string officers)
    {
        if (caseFile.AwaitsLegalReview() || (needs.LegalReview && !caseFile.LegalReviewStands()))
            yield return caseFile.State == CaseState.LegalReview ? LegalReview : new("提请法制审核", "submitToLegalReview", officers);
        if (needs.Discussion && !caseFile.DiscussionStands())
            yield return new("集体讨论", "discuss", Heads);
        if (paperRefusal is not null)
            yield return ToPaperLack(paperRefusal);
    }

    private static Lack LegalReview => new("法制审核", "passLegalReview", Legal);

    private static IEnumerable<Lack> ListBlockingTracks(Case caseFile, IReadOnlyList<SubProcedure> procedures) =>
        from track in procedures
        let why = track.CheckCanDecide(caseFile.Notice?.Penalty)
        where why is not null
        select new Lack($"{track.DescribeForInbox().Kind}：现在不得作出所告知的处罚", Act: null, By: null) { Why = why.Message };

    private static Lack ToPaperLack(Refusal paperRefusal) =>
        paperRefusal.Code == "no-duty"
            ? new("退回调查，补充违反的条款", Act: null, CaseDesks.Reviewer)
            : new("确认本案依据的规则", Act: null, Legal) { Why = paperRefusal.Message };

    // The step is assigned to whoever the sub-procedure is waiting for.
    private static Lack? LacksBeforeClosing(SubProcedure procedure, string officers) =>
        procedure.DescribeClosingBlocker() is { } what
            ? new(what, Act: null, procedure.DescribeForInbox().Entries is [{ Permission: Permission.LegalReview }, ..] ? Legal : officers)
            : null;

    private static IEnumerable<Lack> LacksBeforeClosing(Case caseFile, Money owed, string officers, DateOnly today)
    {
        // As in the closing guard: without a decision, nothing is left to enforce.
        if (caseFile.Decision is null)
            yield break;
        foreach (var omission in DecideOmission.ListWaiting(caseFile))
            yield return new($"批准不{omission.Step}的理由", "approveOmission", Heads) { Why = $"{omission.ByName}：{omission.Reason}" };
        if (PenaltyKinds.IsCurbDue(caseFile))
            yield return new("制作限产停产决定书", "orderCurb", Heads);
        if (CollectionStep.FindStep(caseFile, today) is { } step && step.Act != CollectionStep.Payment.Act)
            yield return new(step.Step, step.Act, officers) { Why = step.Why };
        if (owed > Money.Zero && caseFile.Execution?.CourtAcceptedOn is null)
            yield return new("缴清罚款", "recordPayment", "当事人");
        if (caseFile.Rectification is { ReinspectedOn: null })
            yield return new("复查改正情况", "recordReinspection", officers);
        else if (caseFile.Rectification is { Finding: ReinspectionFinding.Continuing or ReinspectionFinding.Refused })
            yield return new("再次责令改正", "orderRectification", officers);
        if (caseFile.AwaitsPublication())
            yield return new("公开处罚决定", Act: null, Legal);
    }
}

/// <summary>The notice of a hearing that the party has not got yet.</summary>
/// <param name="By">Last Beijing day to serve it; null while the calendar does not reach.</param>
internal sealed record HearingService(DateOnly? By)
{
    /// <summary>Null where no hearing lies ahead, or its notice is served.</summary>
    public static HearingService? Of(Case caseFile, IReadOnlyList<Paper> papers, Rulebook book)
    {
        if (caseFile.Hearing is not { RecordedAt: null } hearing || papers.Any(paper => paper.Id == hearing.NoticePaperId && paper.Service is not null))
            return null;
        var answer = book.Deadlines.Compute(new DeadlineRequest("hearing_notify", BeijingTime.DayOf(hearing.At)));
        return new(answer is DeadlineAnswer.Known(var limit) ? limit.End : null);
    }
}

/// <summary>Something that must happen first.</summary>
/// <param name="What">What, e.g. 复核陈述申辩.</param>
/// <param name="Act">Name of the action that supplies what is lacking; null where that is no action on the case.</param>
/// <param name="By">Who does it; null if it only needs time to pass.</param>
internal sealed record Lack(string What, string? Act, string? By)
{
    /// <summary>Beijing day on which it comes, where that is known.</summary>
    public DateOnly? On { get; init; }

    /// <summary>Number of the violation that the action is to be run for.</summary>
    public int? Violation { get; init; }

    /// <summary>The reason with its article, where the words alone do not tell it.</summary>
    public string? Why { get; init; }

    /// <summary>Console address of the form in which it is done, where that is no next step of the case.</summary>
    public string? Path { get; init; }

    /// <summary>Id of the officer who is to be replaced.</summary>
    public string? PersonId { get; init; }

    /// <summary>Whether the reader may do it but should leave it to somebody else.</summary>
    public bool ForOthers { get; init; }
}
