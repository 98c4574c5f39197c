namespace Qingjian.Platform.Core.Workflows;

/// <summary>A hook for every action on an entity type. It runs after the action has changed the entity, before the history entry is written.</summary>
/// <typeparam name="T">The entity type.</typeparam>
public interface IAfterEachAction<in T>
{
    /// <summary>May change the entity and the text of the history entry.</summary>
    Task Run(T entity, UnitOfWork work);
}
