namespace Qingjian.Platform.Core.Http;

/// <summary>Marks a read endpoint that mostly waits for somebody else instead of working. It takes none of the few slots for read requests.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class NoReadLimitAttribute : Attribute;
