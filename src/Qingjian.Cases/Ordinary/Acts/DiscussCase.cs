using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>集体讨论 (DOC24, 办法30 art 52): the heads vote, the investigators attend without a vote (评查细则 item 18).</summary>
[Issues("DOC24")]
internal sealed class DiscussCase(CaseOffice office, HeadsMeeting meeting) : ActOnCase<DiscussCase.Request>(office)
{
    /// <param name="On">Day of the meeting.</param>
    /// <param name="Place">地点.</param>
    /// <param name="Votes">Those who voted, by person id.</param>
    /// <param name="RecorderName">记录人.</param>
    /// <param name="Conclusion">结论.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(DateOnly On, string Place, IReadOnlyList<VoteGiven> Votes, string RecorderName, string Conclusion, long Version) : IAsk
    {
        /// <summary>Refuses the vote of somebody whose file does not show him as a head of a bureau or branch.</summary>
        public bool Strict { get; init; }
    }

    internal sealed record VoteGiven(string PersonId, bool Agrees, string? Opinion);

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.ToDiscuss());

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if (HeadsMeeting.Before(request.On, Follows(file)) is { } early)
            return early;
        if (!(await meeting.Held(work, request, CaseText.PenaltyLine(file.Notice?.Penalty ?? file.Report!.Proposed))).Try(out var discussion, out var why))
            return why;
        file.Discussion = discussion;
        work.Say("登记集体讨论", $"{discussion.Votes.Count(v => v.Agrees)}人同意，{discussion.Votes.Count(v => !v.Agrees)}人不同意。{request.Conclusion}");
        return null;
    }

    // What the heads must have had before them (评查细则 items 17, 19).
    private static IEnumerable<(string Step, DateOnly On)> Follows(Case file)
    {
        (string Step, DateTimeOffset? At)[] steps =
        [
            ("案件审查", file.Review?.At),
            ("当事人陈述申辩", file.Defence?.StatedAt),
            ("听证", file.Hearing is { RecordedAt: not null, PartyAbsent: false } held ? held.At : null),
            ("法制审核", file.LegalReviewStands() ? file.LegalReview!.At : null),
        ];
        return steps.Where(each => each.At is not null).Select(each => (each.Step, BeijingTime.DayOf(each.At!.Value)));
    }
}
