using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Finds entities by their stored inbox items, without reading the entities themselves.</summary>
public static class AwaitedSteps
{
    /// <summary>Ids of the entities of a type that have a <see cref="InboxEntry"/> with this text, whoever is to take it.</summary>
    public static IQueryable<string> QueryIdsAwaiting(this ModuleDb db, string type, string step)
    {
        ArgumentNullException.ThrowIfNull(db);
        return db.Set<TurnRow>().Where(entry => entry.ObjectType == type && entry.Step == step).Select(entry => entry.ObjectId);
    }
}
