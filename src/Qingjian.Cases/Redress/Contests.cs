using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Redress;

/// <summary>Records the progress of a review or suit in the execution of its case.</summary>
internal static class Contests
{
    /// <summary>Updates the case's entry for the review or suit; does nothing if the decision has been removed meanwhile.</summary>
    public static void Note(this Case caseFile, Remedy procedure, Func<Contest, Contest> change)
    {
        if (caseFile.Execution is { } execution)
            caseFile.Execution = execution with { Contests = [.. execution.Contests.Select(each => each.TrackId == procedure.Id ? change(each) : each)] };
    }
}
