namespace Qingjian.Platform.Core.Http;

/// <summary>A reading endpoint that waits for somebody else instead of working, and so takes none of the few turns of readers.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class NoReadLimitAttribute : Attribute;
