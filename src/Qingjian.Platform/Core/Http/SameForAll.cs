namespace Qingjian.Platform.Core.Http;

/// <summary>Marks an open endpoint whose answer does not depend on who asks.
/// No session is looked up for it, so it answers while the database is away.</summary>
public sealed record SameForAll;
