namespace Qingjian.Platform.Core.Workflows;

/// <summary>Where an entity stands: what it has passed, who has to act now, and what follows. All of it is derived from the state machine, the inbox entries
/// and the history.</summary>
/// <param name="Passed">The actions that changed its state, oldest first. The last one led to the present state.</param>
/// <param name="Turns">What is waiting now: the caller's own steps first, then by deadline.</param>
/// <param name="Ahead">The actions on the shortest way to a good end; empty if nobody is awaited, or the way is still open to choice.</param>
public sealed record EntityProgress(IReadOnlyList<PassedStage> Passed, IReadOnlyList<AwaitedTurn> Turns, IReadOnlyList<ComingStage> Ahead);

/// <summary>An action that changed the state of an entity.</summary>
/// <param name="Word">Chinese word of the action.</param>
/// <param name="Who">Name of the person who took it.</param>
/// <param name="At">When it was taken.</param>
public sealed record PassedStage(string Word, string Who, DateTimeOffset At);

/// <summary>A step that is waiting for somebody.</summary>
/// <param name="Step">What is to be done, as the inbox says it.</param>
/// <param name="Act">The action that does it, as in <see cref="NextAction"/>; null if the step names none.</param>
/// <param name="Mine">The step is addressed to the caller.</param>
/// <param name="Who">Whom it waits for, e.g. 您、邹子涵等 4 人.</param>
/// <param name="DueAt">When it is due.</param>
/// <param name="Path">The page on which the caller takes the step, if that is not the entity's own.</param>
/// <param name="Optional">The step is a right that may be left unused.</param>
public sealed record AwaitedTurn(string Step, string? Act, bool Mine, string Who, DateTimeOffset? DueAt, string? Path, bool Optional);

/// <summary>An action that is still to come.</summary>
/// <param name="Act">Its name, as in <see cref="NextAction"/>.</param>
/// <param name="Word">Its Chinese word.</param>
/// <param name="State">Chinese word of the state to which it leads.</param>
public sealed record ComingStage(string Act, string Word, string State);
