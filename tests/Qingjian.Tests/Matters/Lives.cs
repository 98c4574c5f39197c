using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Tests.Matters;

/// <summary>Asks a state machine which actions it allows.</summary>
internal static class Lives
{
    /// <summary>Names of the actions allowed in the entity's state, system actions included.</summary>
    public static IReadOnlyList<string> Open<T>(this StateMachine<T> stateMachine, T entity)
        where T : class, IStateful => [.. stateMachine.Actions.Where(row => row.IsAllowedFor(entity)).Select(row => row.Name)];

    /// <summary>Where each open act leads, unless it chooses another of its ends.</summary>
    public static IReadOnlyDictionary<string, TState> Ways<T, TState>(this StateMachine<T, TState> stateMachine, T entity)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        var from = entity.State;
        var ways = new Dictionary<string, TState>();
        foreach (var row in stateMachine.Actions.Where(row => row.IsAllowedFor(entity)).ToList())
        {
            row.MoveToTarget(entity, from);
            ways[row.Name] = entity.State;
            entity.State = from;
        }
        return ways;
    }
}
