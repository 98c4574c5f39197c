using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Reports an action on an entity, without who took it or what he wrote.</summary>
/// <param name="Kind">Type of the entity, e.g. <c>order</c>.</param>
/// <param name="Id">Id of the entity.</param>
/// <param name="Act">The action, e.g. <c>order.accept</c>.</param>
/// <param name="At">When.</param>
/// <param name="Division">Division of the entity.</param>
/// <param name="FromState">State before; null if the action created the entity.</param>
/// <param name="ToState">State after.</param>
public sealed record EntityMoved(string Kind, string Id, string Act, DateTimeOffset At, string Division, string? FromState, string? ToState)
{
    /// <summary>Id of the step: the same however often it is read.</summary>
    public string StepId { get; init; } = "";

    /// <summary>Page of the entity in the console.</summary>
    public string Path { get; init; } = "";
}

/// <summary>Steps in the order of the evidence log. Their own positions cannot serve as a cursor, because PostgreSQL may commit a lower position after a higher
/// one. The log has one writer and no gaps.</summary>
public sealed class StepFeed
{
    private readonly PlatformDb db;

    internal StepFeed(PlatformDb db) => this.db = db;

    /// <summary>How many entries the log holds.</summary>
    public async Task<long> Length(CancellationToken ct) => await db.Evidence.IgnoreQueryFilters().MaxAsync(entry => entry.LogIndex, ct) + 1 ?? 0;

    /// <summary>The steps in a range of log entries that are in the calling official's area and under no seal that applies to that official.</summary>
    /// <param name="from">First index in the log.</param>
    /// <param name="until">Exclusive.</param>
    /// <param name="types">Entity types that the caller may read.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<EntityMoved>> ListBetween(long from, long until, IReadOnlyCollection<string> types, CancellationToken ct)
    {
        var (area, first) = (db.Caller.Division, from);
        var steps = await (
            from entry in db.Evidence
            where entry.LogIndex >= first && entry.LogIndex < until
            from step in db.Set<Step>().Where(each => each.ObjectId == entry.ObjectId && each.EntryId == entry.Id)
            from entity in db.Set<TurnRow>().Where(each => each.ObjectType == step.ObjectType && each.ObjectId == step.ObjectId && each.Ordinal == 0)
            where entity.Division.StartsWith(area)
            orderby entry.LogIndex, step.Position
            select new EntityMoved(step.ObjectType, step.ObjectId, step.Kind, step.At, entity.Division, step.FromState, step.ToState)
            {
                StepId = step.Id,
                Path = entity.Path,
            }
        ).ToListAsync(ct);
        // With the types in the query, SQLite begins with all entities of those types instead of the range of the log.
        return steps.FindAll(step => types.Contains(step.Kind));
    }
}
