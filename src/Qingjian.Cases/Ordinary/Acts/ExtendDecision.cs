using Qingjian.Judgement;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>延长办案期限 (办法30 art 57): the head grants it once, the heads together a second time.</summary>
internal sealed class ExtendDecision(CaseOffice office, HeadsMeeting meeting) : ActOnCase<ExtendDecision.Request>(office)
{
    /// <param name="Reason">理由.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="On">Day of the collective discussion; it and the following only for the second extension.</param>
    /// <param name="Place">地点.</param>
    /// <param name="Votes">Those who voted.</param>
    /// <param name="RecorderName">记录人.</param>
    /// <param name="Conclusion">结论.</param>
    internal sealed record Request(
        string Reason,
        long Version,
        DateOnly? On,
        string? Place,
        IReadOnlyList<DiscussCase.VoteGiven>? Votes,
        string? RecorderName,
        string? Conclusion
    ) : IAsk, IReasoned
    {
        /// <summary>As in <see cref="DiscussCase.Request.Strict"/>.</summary>
        public bool Strict { get; init; }
    }

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Not(CaseWork work) => (await Next(work)).Try(out _, out var why) ? null : why;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, reason) = (work.Case, request.Reason.Trim());
        if (!(await Next(work)).Try(out var found, out var over))
            return over;
        var (clock, next) = found;
        var (was, approver) = (clock.Shown, work.Caller.Name);
        if (clock.Extensions.Count == 1)
        {
            if (request is not { On: { } on, Votes: { Count: > 0 } votes })
                return Refusal.OfField(
                    "discussion-needed",
                    "votes",
                    $"第二次延长办案期限须经负责人集体讨论（{next.Source}），请填写集体讨论的时间、地点、参加人及表决、结论。"
                );
            if (HeadsMeeting.Before(on, [("第一次延期", clock.Extensions[0].On)]) is { } early)
                return early;
            var held = new DiscussCase.Request(on, request.Place ?? "", votes, request.RecorderName ?? "", request.Conclusion ?? "", request.Version)
            {
                Strict = request.Strict,
            };
            var proposed = $"办案期限（现为{was}）再延长{next.LimitOnPaper}。理由：{reason}";
            if (!(await meeting.Held(work, held, proposed)).Try(out var discussion, out var why))
                return why;
            if (!discussion.Agreed)
                return Refusal.OfField("extension-voted-down", "votes", "集体讨论没有过半数同意，不能延长；请登记“不同意延期”。");
            approver = "负责人集体讨论";
        }
        var asked = file.Extension is { Open: true } waiting ? waiting.On : work.Today;
        if (await work.Clocks.Extend(file.Id, "decision", approver, reason, asked, work.Stop) is { } refused)
            return refused;
        Answer(work, "同意延期", reason);
        work.Say($"延长办案期限{next.LimitInChinese}，由{was}延至{clock.Shown}");
        return null;
    }

    /// <summary>Answers the officer who asked, if one did.</summary>
    public static void Answer(CaseWork work, string answer, string reason)
    {
        if (work.Case.Extension is { Open: true } asked)
            work.Case.Extension = asked with { Answer = answer, AnswerReason = reason, AnsweredByName = work.Caller.Name, AnsweredOn = work.Today };
    }

    /// <summary>The running time to decide with the extension that the law grants next, or why there is none.</summary>
    public static async Task<Outcome<(DeadlineInstance Clock, ExtensionRule Next)>> Next(CaseWork work)
    {
        if (await work.Clocks.Running(work.Case.Id, "decision", work.Stop) is not { } clock)
            return Refusal.Of("no-clock", "没有正在计算的办案期限，无须延长。");
        var limit = work.Clocks.LimitOf(clock);
        if (limit.Extensions.FirstOrDefault(each => each.Step == clock.Extensions.Count + 1) is { } next)
            return (clock, next);
        return Refusal.Of(
            "extension-not-listed",
            $"办案期限已经延长{clock.Extensions.Count}次，依法不能再延长（{limit.Source}：最长{limit.LongestInChinese}）。"
        );
    }
}
