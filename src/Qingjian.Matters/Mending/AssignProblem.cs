using Qingjian.Platform.Edge;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Papers;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Mending;

/// <summary>交办: who mends it, how, and by when.</summary>
[Issues("PROBLEM")]
internal sealed class AssignProblem : ActOn<Problem, AssignProblem.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("责任单位", Most = 60)] string Owner,
        [Asks("整改要求", Most = 1000)] string Demand,
        [Asks("整改期限", DaysAhead = 1825, Code = "problem-due")] DateOnly MendBy
    ) : IAsk;

    public override async Task<Refusal?> Do(Problem thing, Request ask, Work work)
    {
        (thing.Owner, thing.Demand, thing.MendBy) = (ask.Owner.Trim(), ask.Demand.Trim(), ask.MendBy);
        work.Say($"交办{thing.Owner}，{ask.MendBy:yyyy-MM-dd}前整改");
        return await work.Issue("PROBLEM", ProblemPapers.Facts(thing, ("整改要求", thing.Demand), ("整改期限", PaperWords.Of(ask.MendBy))));
    }
}
