using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>延长办案期限 (办法30 art 57): the head grants it once, the heads together a second time.</summary>
internal sealed class ExtendDecision(CaseServices services, HeadsMeeting meeting) : CaseAction<ExtendDecision.Request>(services)
{
    /// <param name="On">Day of the collective discussion. This and the following fields are only for the second extension.</param>
    /// <param name="Votes">Those who voted.</param>
    internal sealed record Request(
        [FormField("延长的理由", MaxLength = FormFieldAttribute.Paragraphs, From = CaseFact.ExtensionReason)] string Reason,
        long Version,
        [FormField("讨论日期", Optional = true, From = ClockFact.Today)] DateOnly? On,
        [FormField("地点", Optional = true, From = MeetingFact.LastDiscussion, Usual = "局会议室")] string? Place,
        [FormField("参加人及表决", Hint = "调查人员列席，不参与表决。", Optional = true, From = MeetingFact.Voters)]
            IReadOnlyList<DiscussCase.VoteGiven>? Votes,
        [FormField("记录人", Picker = Picker.Person, Optional = true, From = MeetingFact.LastDiscussion)] string? RecorderName,
        [FormField("结论", MaxLength = FormFieldAttribute.Paragraphs, Optional = true, From = MeetingFact.SecondExtension)] string? Conclusion
    ) : IRequest, IHasReason
    {
        /// <inheritdoc cref="DiscussCase.Request.Attending"/>
        [FormField("其他列席人员", Optional = true)]
        public string? Attending { get; init; }
    }

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules => [.. ExtendableRules];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "discussion-needed",
                "第二次延长须经负责人集体讨论",
                "生态环境行政处罚办法第五十七条",
                async it => await FindDecisionClock(it.Work) is { Extensions.Count: 1 } && it.Request is not { On: not null, Votes.Count: > 0 },
                "第二次延长办案期限须经负责人集体讨论，请填写集体讨论的时间、地点、参加人及表决、结论。"
            )
            {
                Field = "votes",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => [HeadsMeeting.NotBeforeSteps, .. meeting.Rules, MajorityRule];

    private static readonly Rule<Discussion> MajorityRule = new(
        "extension-voted-down",
        "集体讨论过半数同意",
        "",
        it => !it.Agreed,
        "集体讨论未过半数同意，不能延长；请登记“不同意延期”。"
    )
    {
        Field = "votes",
    };

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, reason) = (work.Case, request.Reason.Trim());
        var clock = (await FindDecisionClock(work))!;
        var nextExtension = FindNextExtension(work, clock)!;
        var (oldDeadline, approver) = (clock.Shown, work.Caller.Name);
        if (clock.Extensions.Count == 1)
        {
            var discussionRequest = new DiscussCase.Request(
                request.On!.Value,
                request.Place ?? "",
                request.Votes!,
                request.RecorderName ?? "",
                request.Conclusion ?? "",
                request.Version
            )
            {
                Attending = request.Attending,
            };
            if (
                (
                    FormFields.Validate(discussionRequest)
                    ?? await HeadsMeeting.NotBeforeSteps.Check((discussionRequest.On, [("第一次延期", clock.Extensions[0].On)]))
                ) is
                { } refusal
            )
                return refusal;
            var proposed = $"办案期限（现为{oldDeadline}）再延长{nextExtension.LimitOnPaper}。理由：{reason}";
            if (!(await meeting.RecordDiscussion(work, discussionRequest, proposed)).Try(out var discussion, out var why))
                return why;
            if (await MajorityRule.Check(discussion) is { } votedDown)
                return votedDown;
            approver = "负责人集体讨论";
        }
        var requestedOn = caseFile.Extension is { Open: true } waiting ? waiting.On : work.Today;
        if (await work.Clocks.Extend(caseFile.Id, "decision", approver, reason, requestedOn, work.Cancellation) is { } refused)
            return refused;
        AnswerRequest(work, "同意延期", reason);
        work.AddHistory($"延长办案期限{nextExtension.LimitInChinese}，由{oldDeadline}延至{clock.Shown}");
        return null;
    }

    /// <summary>Answers the officer who asked, if one did.</summary>
    public static void AnswerRequest(CaseWork work, string answer, string reason)
    {
        if (work.Case.Extension is { Open: true } asked)
            work.Case.Extension = asked with { Answer = answer, AnswerReason = reason, AnsweredByName = work.Caller.Name, AnsweredOn = work.Today };
    }

    /// <summary>The rules that the decision clock is running and that the law allows a further extension.</summary>
    public static readonly Rule<CaseWork>[] ExtendableRules =
    [
        new("no-clock", "办案期限正在计算", "", async it => await FindDecisionClock(it) is null, "没有正在计算的办案期限，无须延长。"),
        new("extension-not-listed", "没有超过法定的延长次数", "生态环境行政处罚办法第五十七条", async it =>
            await FindDecisionClock(it) is { } clock && FindNextExtension(it, clock) is null && it.Clocks.LimitOf(clock) is var limit
                ? $"办案期限已经延长{clock.Extensions.Count}次，依法不能再延长（{limit.Source}：最长{limit.LongestInChinese}）。"
                : null
        ),
    ];

    /// <summary>The running time to decide.</summary>
    public static Task<DeadlineInstance?> FindDecisionClock(CaseWork work) => work.Clocks.FindRunning(work.Case.Id, "decision", work.Cancellation);

    private static ExtensionRule? FindNextExtension(CaseWork work, DeadlineInstance clock) =>
        work.Clocks.LimitOf(clock).Extensions.FirstOrDefault(each => each.Step == clock.Extensions.Count + 1);
}
