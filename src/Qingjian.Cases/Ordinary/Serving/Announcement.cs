using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>送达公告 of a paper that reached the party in no other way.</summary>
internal sealed class Announcement : IDivisionScoped
{
    public const string Clock = "service_public_notice",
        Pause = "public_notice";

    /// <summary>Id of the paper that is announced.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The notice as a paper.</summary>
    public required string NoticeId { get; init; }
    public required string Medium { get; init; }

    /// <summary>Beijing day on which it is to appear.</summary>
    public DateOnly PublishedOn { get; init; }

    public static Task<Announcement?> FindForPaper(CaseWork work, Paper paper) =>
        work.Db.Set<Announcement>().SingleOrDefaultAsync(each => each.Id == paper.Id, work.Cancellation);

    /// <summary>Ends the announcement period of a paper, if it has one, once the paper is served by any method or cancelled.</summary>
    public static async Task<Refusal?> EndNoticePeriod(CaseWork work, Paper paper, DateOnly on, string result)
    {
        var running = (await work.Clocks.FindRunning(work.Case.Id, work.Cancellation)).Where(clock => clock.Key == Clock).ToList();
        if (running.Find(clock => clock.PaperId == paper.Id) is not { } noticeClock)
            return null;
        noticeClock.End(noticeClock.DueOn is { } last && last < on ? last : on, result, work.Now);
        // The decision deadline stays paused while any announcement period is running.
        var decision = running.Count == 1 ? await work.Clocks.FindRunning(work.Case.Id, "decision", work.Cancellation) : null;
        return decision?.Pauses.Find(pause => pause is { Until: null, ReasonCode: Pause }) is PausedDays openPause
            ? await work.Clocks.Resume(work.Case.Id, "decision", on > openPause.From ? on : openPause.From, Pause, work.Cancellation)
            : null;
    }
}
