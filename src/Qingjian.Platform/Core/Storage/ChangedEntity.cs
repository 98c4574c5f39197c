using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Storage;

/// <summary>An entity with a state machine that a <see cref="Change"/> refers to, as it is stored now.</summary>
/// <param name="IsSecret">The entity is under a seal, or would reveal a planned visit.</param>
/// <param name="Handlers">Ids of the people who have acted on it.</param>
internal sealed record ChangedEntity(string Id, string Type, string Division, string? EnterpriseId, bool IsSecret, IReadOnlyList<string> Handlers)
{
    /// <summary>Those of the given ids that are under a seal or would reveal a planned visit.</summary>
    public static IQueryable<string> QuerySecretIds(ModuleDb db, List<string> ids) =>
        db.CaseSeals.Select(seal => seal.ObjectId).Concat(db.ComingVisits.Select(visit => visit.ObjectId)).Where(id => ids.Contains(id));

    /// <summary>Finds the entities with a state machine among the given ids. Call it as the system user.</summary>
    public static async Task<List<ChangedEntity>> FindAmong(ModuleDb db, List<string> ids, CancellationToken ct)
    {
        var entities = await db.Set<TurnRow>()
            .Where(row => ids.Contains(row.ObjectId) && row.Ordinal == 0)
            .Select(row => new
            {
                row.ObjectId,
                row.ObjectType,
                row.Division,
                row.EnterpriseId,
            })
            .ToListAsync(ct);
        var foundIds = entities.ConvertAll(entity => entity.ObjectId);
        var secretIds = await QuerySecretIds(db, foundIds).ToHashSetAsync(ct);
        var steps = db.Set<Step>().Where(step => foundIds.Contains(step.ObjectId)).Select(step => new { step.ObjectId, step.PersonId }).Distinct();
        var handlers = (await steps.ToListAsync(ct)).ToLookup(step => step.ObjectId, step => step.PersonId);
        return entities.ConvertAll(row => new ChangedEntity(
            row.ObjectId,
            row.ObjectType,
            row.Division,
            row.EnterpriseId,
            secretIds.Contains(row.ObjectId),
            [.. handlers[row.ObjectId]]
        ));
    }
}
