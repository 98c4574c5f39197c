using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Where the things of a life are stored, for code that goes through all kinds.</summary>
/// <param name="EntityType">Their class.</param>
/// <param name="Type">Their kind, as in their steps.</param>
/// <param name="Word">Chinese word for it.</param>
/// <param name="Db">The context of a request that maps them.</param>
internal sealed record EntityStore(Type EntityType, string Type, string Word, Func<IServiceProvider, ModuleDb> Db);
