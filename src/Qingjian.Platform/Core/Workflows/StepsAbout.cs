using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>A history entry of an entity that concerns an enterprise.</summary>
/// <param name="Step">The step.</param>
/// <param name="Kind">Chinese label of the entity type, e.g. 信用评价.</param>
/// <param name="Title">Its number and target.</param>
/// <param name="Path">Its page in the console.</param>
public sealed record StepAbout(Step Step, string Kind, string Title, string Path);

/// <summary>Reads the history of the entities that concern an enterprise.</summary>
public static class StepsAbout
{
    /// <summary>The latest first.</summary>
    /// <param name="db">Any module's context.</param>
    /// <param name="enterpriseId">The enterprise; the caller must be allowed to see it.</param>
    /// <param name="types">Entity types that the caller may read, as in their history entries.</param>
    /// <param name="until">Nothing after this moment; null for all.</param>
    /// <param name="max">Steps wanted.</param>
    /// <param name="ct">Cancels.</param>
    public static Task<List<StepAbout>> ListStepsAbout(
        this ModuleDb db,
        string enterpriseId,
        IReadOnlyCollection<string> types,
        DateTimeOffset? until,
        int max,
        CancellationToken ct
    )
    {
        ArgumentNullException.ThrowIfNull(db);
        var area = db.Caller.Division;
        return (
            from entity in db.Set<TurnRow>()
            where entity.EnterpriseId == enterpriseId && entity.Ordinal == 0 && types.Contains(entity.ObjectType) && entity.Division.StartsWith(area)
            join step in db.KnownSteps() on entity.ObjectId equals step.ObjectId
            where until == null || step.At <= until
            orderby step.Position descending
            select new StepAbout(step, entity.Kind, entity.Title, entity.Path)
        )
            .AsNoTracking()
            .Take(max)
            .ToListAsync(ct);
    }
}
