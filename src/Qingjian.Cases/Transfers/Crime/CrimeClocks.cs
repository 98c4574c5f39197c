using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>What several steps of a crime transfer do to its clocks and to that of the case.</summary>
internal static class CrimeClocks
{
    private const string PauseReason = "crime_transfer";

    /// <summary>Pauses the case's decision deadline from the given Beijing day (办法30 art 54).</summary>
    public static async Task<Refusal?> PauseDecisionClock(this CaseWork work, DateOnly from) =>
        await work.Clocks.Pause(work.Case.Id, "decision", from, PauseReason, "移送涉嫌犯罪", work.Cancellation) ?? await work.RefreshCaseDue();

    /// <summary>Resumes the decision deadline from the day on which the agency learned that the case was returned.</summary>
    public static async Task<Refusal?> ResumeDecisionClock(this CaseWork work, DateOnly from) =>
        await work.Clocks.Resume(work.Case.Id, "decision", from, PauseReason, work.Cancellation) ?? await work.RefreshCaseDue();

    /// <summary>Starts the deadline to enter today's decision of the agency on the shared platform.</summary>
    public static Task RequirePlatformEntry(this CaseWork work, CrimeTransfer procedure)
    {
        procedure.ToEnter = true;
        return work.StartClock("crime_platform", work.Today);
    }

    /// <summary>Ends the clocks that waited for the police's decision, and records how long the police took to notify it.</summary>
    public static async Task RecordPoliceDecision(this CaseWork work, TransferReply reply)
    {
        await work.EndClock("crime_supplement", "未要求补正", reply.On);
        foreach (var key in new[] { "crime_filing", "crime_reconsidered", "crime_complete", "crime_handover" })
            await work.EndClock(key, reply.Word, reply.On);
        await work.StartClock("crime_notify", reply.On);
        await work.EndClock("crime_notify", "已通知", reply.ToldOn);
    }

    private static async Task<Refusal?> RefreshCaseDue(this CaseWork work)
    {
        work.Case.UpdateDueDates(await work.Clocks.FindRunning(work.Case.Id, work.Cancellation));
        return null;
    }
}
