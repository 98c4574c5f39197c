using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>决定回避 (办法30 art 6): a head answers in writing. An officer who withdraws is replaced at once; a hearing, a review or a discussion is held anew
/// without him.</summary>
[Issues("RECUSAL", PaperCode.DiscussionRecord)]
internal sealed class DecideRecusal(CaseServices services, Successor successor, RecusalRanks ranks, HeadsMeeting meeting)
    : CaseAction<DecideRecusal.Request>(services)
{
    /// <param name="Granted">Whether the recusal is granted.</param>
    /// <param name="Reason">Why, or why not.</param>
    /// <param name="SuccessorId">Who takes over from an officer who withdraws.</param>
    internal sealed record Request(
        long Version,
        [FormField("决定")] bool Granted,
        [FormField("决定的理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        [FormField("接替的承办人", Picker = Picker.ColleagueId, Optional = true)] string? SuccessorId = null
    ) : IRequest, IHasReason
    {
        [FormField("经核实，此人不是当事人或其近亲属，与本案没有直接利害关系，也没有其他可能影响公正执法的关系", Optional = true)]
        public bool NoGround { get; init; }

        /// <summary>Day of the heads' discussion. This and the following fields are only for the recusal of the chief.</summary>
        [FormField("讨论日期", Optional = true, From = ClockFact.Today)]
        public DateOnly? On { get; init; }

        [FormField("地点", Optional = true, From = MeetingFact.LastDiscussion, Usual = "局会议室")]
        public string? Place { get; init; }

        /// <summary>Whoever agrees votes for the recusal.</summary>
        [FormField("参加人及表决", Optional = true, Hint = "同意即同意回避；被申请回避的人员不参与表决。", From = MeetingFact.Voters)]
        public IReadOnlyList<DiscussCase.VoteGiven>? Votes { get; init; }

        [FormField("记录人", Picker = Picker.Person, Optional = true, From = MeetingFact.LastDiscussion)]
        public string? RecorderName { get; init; }
    }

    private const string Article = "生态环境行政处罚办法第六条第三款";

    protected override CaseRoleKind? Role => CaseRoleKind.FilingApprover;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("no-recusal", "有等待决定的回避申请", "生态环境行政处罚办法第六条", it => it.Case.Recusal is not { Granted: null }, "没有等待决定的回避申请。")
            {
                Hides = true,
            },
            new(
                "same-person",
                "不决定本人的回避",
                "生态环境行政处罚办法第六条",
                it => it.Caller.Is(it.Case.Recusal!.PersonId),
                "本人的回避不得由本人决定，请由其他负责人办理。"
            )
            {
                OfCaller = true,
            },
            new(
                "not-chief",
                "其他负责人的回避由主要负责人决定",
                Article,
                async it => it.Case.Recusal!.Rank == RecusalRank.Head && await ranks.FindRank(it, it.Caller.PersonId) != RecusalRank.Chief,
                "其他负责人的回避须由主要负责人决定。如您是主要负责人，请安全管理员在人员名录中填写职务，如“局长”或“副局长（主持工作）”。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "recusal-founded",
                "驳回申请的，已经核实没有法定的回避情形",
                "行政处罚法第四十三条",
                it => it.Request is { Granted: false, NoGround: false },
                "有法定回避情形的，应当回避，不能因人手不足等原因驳回。如确实没有，请核实后确认。"
            )
            {
                Field = "noGround",
            },
            new(
                "discussion-needed",
                "主要负责人的回避由负责人集体讨论决定",
                Article,
                it => it.Case.Recusal!.Rank == RecusalRank.Chief && it.Request is not { On: not null, Votes.Count: > 0 },
                "主要负责人的回避须由负责人集体讨论决定。请填写讨论的日期、地点、参加人及表决。"
            )
            {
                Field = "votes",
            },
            new(
                "same-person",
                "被申请回避的人员不参与表决",
                Article,
                it => it.Case.Recusal is { Rank: RecusalRank.Chief } asked && it.Request.Votes!.Any(vote => vote.PersonId == asked.PersonId),
                "被申请回避的人员不参与表决。请从参加人中去掉。"
            )
            {
                Field = "votes",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => [.. successor.Rules, HeadsMeeting.NotBeforeSteps, .. meeting.Rules, FollowsVote];

    private static readonly Rule<(Discussion Discussion, bool Granted)> FollowsVote = new(
        "against-vote",
        "决定与集体讨论的表决结果一致",
        Article,
        it => it.Discussion.Agreed != it.Granted,
        "决定与集体讨论的表决结果不一致。过半数同意回避的才回避，请核对。"
    )
    {
        Field = "granted",
    };

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var recusal = caseFile.Recusal! with { Granted = request.Granted, AnswerReason = request.Reason.Trim() };
        if (recusal.Rank == RecusalRank.Chief && await RecordDiscussion(work, request, recusal) is { } refusal)
            return refusal;
        var consequenceText = "";
        if (request.Granted && caseFile.IsHandledBy(recusal.PersonId))
        {
            if (!(await successor.TakeOver(work, recusal.PersonId, request.SuccessorId)).Try(out var newOfficer, out var why))
                return why;
            consequenceText = $"本案改由{newOfficer.Name}（执法证号：{newOfficer.CertificateNumber}）接替办理。";
        }
        else if (request.Granted)
        {
            caseFile.Roles = caseFile.Roles.ConvertAll(role =>
                role.PersonId == recusal.PersonId && role.Role is CaseRoleKind.HearingChair or CaseRoleKind.HearingAssessor
                    ? role with
                    {
                        Role = CaseRoleKind.WithdrawnFromHearing,
                    }
                    : role
            );
            if (caseFile.Hearing is { RecordedAt: null } hearing && hearing.ListPanel().Any(each => each.PersonId == recusal.PersonId))
            {
                (caseFile.Hearing, consequenceText) = (null, "原定的听证不再举行，我局将另行指定听证人员并通知时间、地点。");
                if (await work.VoidUnserved($"{recusal.Name}回避，原定的听证不再举行", PaperCode.HearingNotice) is { } voidRefusal)
                    return voidRefusal;
            }
        }
        if (request.Granted)
            RemoveFromCase(caseFile, recusal, work.Today);
        caseFile.Recusal = recusal;
        var paper = await work.Issue("RECUSAL", head => RecusalDecision.Blocks(caseFile, recusal, consequenceText, head));
        work.AddHistory($"{(request.Granted ? "决定" : "不同意")}{recusal.Name}回避 {paper.Number}");
        return null;
    }

    private async Task<Refusal?> RecordDiscussion(CaseWork work, Request request, RecusalRequest recusal)
    {
        var conclusion = request.Granted ? $"{recusal.Name}回避。" : "驳回回避申请。";
        var sitting = new DiscussCase.Request(request.On!.Value, request.Place ?? "", request.Votes!, request.RecorderName ?? "", conclusion, request.Version);
        if ((FormFields.Validate(sitting) ?? await HeadsMeeting.NotBeforeSteps.Check((sitting.On, [("申请回避", recusal.On)]))) is { } refusal)
            return refusal;
        // The only other head may grant the request alone, since that cannot harm the party. One head never denies it.
        var quorum = request.Granted && await meeting.CountOtherHeads(work, recusal.PersonId) == 1 ? 1 : HeadsMeeting.Quorum;
        var proposed = $"{recusal.Name}回避本案。申请的理由：{recusal.Reason}";
        return (await meeting.RecordDiscussion(work, sitting, proposed, quorum)).Try(out var discussion, out var why)
            ? await FollowsVote.Check((discussion, request.Granted))
            : why;
    }

    // A review or a vote of somebody who had to withdraw does not carry the decision. Once the case has left review, only going back repeats that review.
    private static void RemoveFromCase(Case caseFile, RecusalRequest recusal, DateOnly today)
    {
        if (!caseFile.Roles.Exists(role => role.PersonId == recusal.PersonId && role.IsRecused()))
            caseFile.Roles = [.. caseFile.Roles, new(recusal.PersonId, recusal.Name, CaseRoleKind.Recused, Certificate: null, "", today)];
        if (caseFile.Decision is not null)
            return;
        if (caseFile is { State: CaseState.UnderReview, Notice: null } && caseFile.Review?.ById == recusal.PersonId)
            caseFile.Review = null;
        if (caseFile.LegalReview?.ById == recusal.PersonId)
            caseFile.LegalReview = null;
        if (caseFile.Discussion is { Agreed: true } discussion && discussion.Votes.Any(vote => vote.PersonId == recusal.PersonId))
            caseFile.Discussion = null;
    }
}
