using Qingjian.Platform.Lives;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Mending;

/// <summary>An order to rectify that was served takes the place of 交办, and its re-inspection that of 销号.</summary>
internal sealed class FollowOrder(ProblemLaw law) : ActOn<Problem, FollowOrder.Ordered>
{
    /// <param name="CorrectedOn">Day of the re-inspection that found it corrected.</param>
    internal sealed record Ordered(string Number, string Demand, DateOnly MendBy, bool Revoked, DateOnly? CorrectedOn, string? ReinspectedBy)
    {
        /// <summary>The problem still bears the terms of a revoked order, whose place this one has taken.</summary>
        public bool Replaces { get; init; }
    }

    /// <summary>The state to which the order brings the problem; null where it stays. What a person has handed out or closed is not taken back.</summary>
    public static ProblemState? Next(Problem problem, Ordered order)
    {
        var follows = problem is { AssignedIn: null, MendedAt: null, Demand: not null };
        if (order.Revoked)
            return follows && problem.State == ProblemState.Assigned ? ProblemState.Listed : null;
        if (order.CorrectedOn is not null)
            return problem is { AssignedIn: null, State: not (ProblemState.Closed or ProblemState.HandedOver) } ? ProblemState.Closed : null;
        var outdated = problem.State == ProblemState.Closed || (order.Replaces && problem.State == ProblemState.Assigned);
        return problem.State == ProblemState.Listed || (follows && outdated) ? ProblemState.Assigned : null;
    }

    public override Task<Refusal?> Do(Problem thing, Ordered ask, Work work)
    {
        thing.State = Next(thing, ask) ?? thing.State;
        if (ask.Replaces)
            (thing.Demand, thing.MendBy) = (ask.Demand, ask.MendBy);
        (thing.Owner, thing.Demand, thing.MendBy) = (thing.Owner ?? thing.Target, thing.Demand ?? ask.Demand, thing.MendBy ?? ask.MendBy);
        (thing.ClosedBy, thing.ClosedAt, thing.RecheckOn) = (null, null, null);
        if (ask.Revoked)
        {
            (thing.Owner, thing.Demand, thing.MendBy) = (null, null, null);
            work.Say($"{ask.Number}已撤销，恢复为待交办");
        }
        else if (ask.CorrectedOn is { } day)
        {
            CloseProblem.Close(thing, ask.ReinspectedBy, law, work);
            work.Say($"{ask.Number}于{BeijingTime.InChinese(day)}复查，已经改正，随之销号");
        }
        else
            work.Say($"已送达{ask.Number}，责令{BeijingTime.InChinese(ask.MendBy)}前改正，不必另行交办");
        return Task.FromResult<Refusal?>(null);
    }
}
