using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Where the entities of a state machine are stored, for code that goes through all entity types.</summary>
/// <param name="EntityType">Their class.</param>
/// <param name="Type">Their kind, as in their steps.</param>
/// <param name="Word">Chinese label of the entity type.</param>
/// <param name="Db">The context of a request that maps them.</param>
internal sealed record EntityStore(Type EntityType, string Type, string Word, Func<IServiceProvider, ModuleDb> Db);
