using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

/// <summary>What a list of entities with a state machine asks of the inbox.</summary>
public interface INextSteps
{
    /// <summary>Ids of the entities of a type that wait for the caller.</summary>
    Task<List<string>> ListWaitingIds(Type entity, CancellationToken ct);

    /// <summary>The steps that entities of a type still wait for, as far as the caller may know them. Optional steps are left out.</summary>
    Task<List<OpenStep>> ListOpenSteps(Type entity, CancellationToken ct);

    /// <summary>The next step of each of these entities that has one, by id.</summary>
    Task<Dictionary<string, RowStep>> Find(List<string> ids, CancellationToken ct);
}

/// <summary>A step that somebody has to take.</summary>
/// <param name="Id">Id of the entity.</param>
/// <param name="DueAt">When the step is due.</param>
/// <param name="HasBegun">The step is in an inbox already.</param>
/// <param name="IsLate">The step is in an inbox, and overdue.</param>
public sealed record OpenStep(string Id, DateTimeOffset? DueAt, bool HasBegun, bool IsLate);
