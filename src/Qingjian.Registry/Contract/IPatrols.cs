namespace Qingjian.Registry.Contract;

/// <summary>Rounds through grids, for what was found on one.</summary>
public interface IPatrols
{
    /// <summary>The round; null when there is none in the area of the caller.</summary>
    Task<PatrolRound?> Find(string id, CancellationToken ct);
}

/// <summary>A round and its grid.</summary>
/// <param name="Id">Object id.</param>
/// <param name="GridId">Its grid.</param>
/// <param name="GridName">E.g. 城关一网格.</param>
/// <param name="Division">Division code of the grid.</param>
public sealed record PatrolRound(string Id, string GridId, string GridName, string Division);

/// <summary>Counts the problems that were reported from rounds. The module that stores them registers the implementation.</summary>
public interface IPatrolFindings
{
    /// <summary>How many since an instant, by grid; a grid without any is left out.</summary>
    Task<IReadOnlyDictionary<string, int>> CountSince(DateTimeOffset since, IReadOnlyCollection<string> grids, CancellationToken ct);
}
