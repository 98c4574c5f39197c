using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>集体讨论 (DOC24, 办法30 art 52): the heads vote, the investigators attend without a vote (评查细则 item 18).</summary>
[Issues(PaperCode.DiscussionRecord)]
internal sealed class DiscussCase(CaseServices services, HeadsMeeting meeting) : CaseAction<DiscussCase.Request>(services)
{
    /// <param name="On">Day of the meeting.</param>
    /// <param name="Votes">Those who voted, by person id.</param>
    internal sealed record Request(
        [FormField("讨论日期", From = ClockFact.Today)] DateOnly On,
        [FormField("地点", From = MeetingFact.LastDiscussion, Usual = "局会议室")] string Place,
        [FormField("参加人及表决", Hint = "调查人员列席，不参与表决。", Code = "votes", From = MeetingFact.Voters)] IReadOnlyList<VoteGiven> Votes,
        [FormField("记录人", Picker = Picker.Person, From = MeetingFact.LastDiscussion)] string RecorderName,
        [FormField("结论", MaxLength = FormFieldAttribute.Paragraphs, Usual = "同意拟处罚意见。")] string Conclusion,
        long Version
    ) : IRequest
    {
        /// <summary>Who attends without a vote beside the investigators, as the record names them.</summary>
        [FormField("其他列席人员", Optional = true, Hint = "如大队长、法制审核人员；填写姓名，用顿号隔开。调查人员无需填写。")]
        public string? Attending { get; init; }
    }

    internal sealed record VoteGiven(string PersonId, bool Agrees, string? Opinion);

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(work.Case.NeedsDiscussion());

    protected override Rule<CaseWork>[] Rules => [CaseRules.BasisCurrent];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [HeadsMeeting.NotBeforeSteps.For<CaseRequest<Request>>(it => (it.Request.On, ListPriorSteps(it.Case)))];

    protected override IEnumerable<RuleHeading> ResultRules => meeting.Rules;

    public override bool Stands(Case caseFile) => caseFile.Discussion is not null;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (
            !(await meeting.RecordDiscussion(work, request, CaseText.PenaltyLine(caseFile.Notice?.Penalty ?? caseFile.Report!.Proposed))).Try(
                out var discussion,
                out var why
            )
        )
            return why;
        caseFile.Discussion = discussion;
        work.AddHistory(
            "登记集体讨论",
            $"{discussion.Votes.Count(v => v.Agrees)}人同意，{discussion.Votes.Count(v => !v.Agrees)}人不同意。{request.Conclusion}"
        );
        return null;
    }

    // The steps that must precede the discussion, with their dates (评查细则 items 17, 19).
    private static IEnumerable<(string Step, DateOnly On)> ListPriorSteps(Case caseFile)
    {
        (string Step, DateTimeOffset? At)[] steps =
        [
            ("案件审查", caseFile.Review?.At),
            ("当事人陈述申辩", caseFile.Defence?.StatedAt),
            ("听证", caseFile.Hearing is { RecordedAt: not null, PartyAbsent: false } hearing ? hearing.At : null),
            ("法制审核", caseFile.LegalReviewStands() ? caseFile.LegalReview!.At : null),
        ];
        return steps.Where(each => each.At is not null).Select(each => (each.Step, BeijingTime.DayOf(each.At!.Value)));
    }
}
