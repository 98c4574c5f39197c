using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>
/// An entity with a state machine, such as an order, a task or a case. Its state changes only through a declared act; <see cref="ModuleDb.Commit"/> refuses
/// any other change of it.
/// </summary>
public interface IStateful : IDivisionScoped, IVersioned
{
    /// <summary>Id of the thing.</summary>
    string Id { get; }

    /// <summary>Whose turn it is now, worked out from the row alone. Written beside the thing at each commit; the inbox reads it there.</summary>
    InboxSummary DescribeForInbox();
}

/// <summary>The same with the states it can be in.</summary>
/// <typeparam name="TState">Its states; their names are kept with each step.</typeparam>
public interface IStateful<TState> : IStateful
    where TState : struct, Enum
{
    /// <summary>Where it stands.</summary>
    TState State { get; set; }
}

/// <summary>A thing whose time line tells what happens to others that run beside it, too.</summary>
public interface IAccompanied
{
    /// <summary>Their ids.</summary>
    IEnumerable<string> Companions();
}
