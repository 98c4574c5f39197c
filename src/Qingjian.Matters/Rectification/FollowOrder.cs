namespace Qingjian.Matters.Rectification;

/// <summary>An order to rectify that was served takes the place of 交办, and its re-inspection that of 提交整改.
/// 销号 is left to a person, because the problem may state more faults than the order covers.</summary>
internal sealed class FollowOrder : EntityAction<Problem, FollowOrder.Ordered>
{
    /// <param name="CorrectedOn">Day of the re-inspection that found it corrected.</param>
    internal sealed record Ordered(string Number, string Demand, DateOnly MendBy, bool Revoked, DateOnly? CorrectedOn, string? ReinspectedBy)
    {
        /// <summary>The problem still has the terms of a revoked order that this order replaces.</summary>
        public bool Replaces { get; init; }
    }

    /// <summary>The state to which the order moves the problem; null if it stays. A problem that a person has assigned, returned or closed is left
    /// unchanged.</summary>
    public static ProblemState? GetNextState(Problem problem, Ordered order)
    {
        var followsOrder = problem is { AssignedIn: null, MendedAt: null, Demand: not null };
        if (order.Revoked)
            return followsOrder && problem.State == ProblemState.Assigned ? ProblemState.Listed : null;
        if (order.CorrectedOn is not null)
        {
            var isOpen = problem.State is ProblemState.Listed or ProblemState.Assigned or ProblemState.Urged or ProblemState.Summoned;
            return isOpen && problem is { AssignedIn: null, MendedAt: null } ? ProblemState.Mended : null;
        }
        var reopened = problem is { State: ProblemState.Mended, AssignedIn: null, MendedBy: null };
        var replaced = followsOrder && order.Replaces && problem.State == ProblemState.Assigned;
        return problem.State == ProblemState.Listed || reopened || replaced ? ProblemState.Assigned : null;
    }

    public override Task<Refusal?> Execute(Problem entity, Ordered request, UnitOfWork work)
    {
        entity.State = GetNextState(entity, request) ?? entity.State;
        if (request.Replaces)
            (entity.Demand, entity.MendBy) = (request.Demand, request.MendBy);
        (entity.Owner, entity.Demand, entity.MendBy) = (entity.Owner ?? entity.Target, entity.Demand ?? request.Demand, entity.MendBy ?? request.MendBy);
        (entity.Mending, entity.MendedAt) = (null, null);
        if (request.Revoked)
        {
            (entity.Owner, entity.Demand, entity.MendBy) = (null, null, null);
            work.AddHistory($"{request.Number}已撤销，恢复为待交办");
        }
        else if (request.CorrectedOn is { } day)
        {
            entity.Mending = $"经{request.ReinspectedBy}于{BeijingTime.InChinese(day)}复查，{request.Number}责令改正的下列事项已经改正：{request.Demand}";
            entity.MendedAt = work.Now;
            work.AddHistory($"{request.Number}于{BeijingTime.InChinese(day)}复查，已经改正；请核对问题是否全部改正，再销号");
        }
        else
            work.AddHistory($"已送达{request.Number}，责令{BeijingTime.InChinese(request.MendBy)}前改正，不必另行交办");
        return Task.FromResult<Refusal?>(null);
    }
}
