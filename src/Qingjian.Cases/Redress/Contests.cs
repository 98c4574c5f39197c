using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Redress;

/// <summary>How a review or suit tells the execution of its case.</summary>
internal static class Contests
{
    /// <summary>Changes what the case knows of it; nothing where its decision has gone meanwhile.</summary>
    public static void Note(this Case caseFile, Remedy procedure, Func<Contest, Contest> change)
    {
        if (caseFile.Execution is { } execution)
            caseFile.Execution = execution with { Contests = [.. execution.Contests.Select(each => each.TrackId == procedure.Id ? change(each) : each)] };
    }
}
