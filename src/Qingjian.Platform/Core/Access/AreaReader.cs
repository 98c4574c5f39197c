namespace Qingjian.Platform.Core.Access;

/// <summary>Figures that several people share must not depend on who asks.</summary>
public static class AreaReader
{
    /// <summary>A scope that sees what every reader of a whole area sees: no sealed case, no track. Return only figures, and rows that the requester may
    /// see.</summary>
    public static AsyncServiceScope AsReaderOf(this IServiceScopeFactory scopes, string division, string? segment = null)
    {
        var scope = scopes.CreateAsyncScope();
        var caller = scope.ServiceProvider.GetRequiredService<CallerContext>();
        caller.Segment = segment;
        caller.Current = Caller.Nobody with { Role = Role.SuperiorReader, Division = DivisionScope.Prefix(division), EnterpriseId = null };
        return scope;
    }
}
