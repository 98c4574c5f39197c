using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Access;

namespace Qingjian.Insight.Counting;

/// <summary>Figures that several people share must not depend on who asks.</summary>
internal static class AreaReader
{
    /// <summary>A scope that sees what every reader of a whole area sees: no sealed case, no track.</summary>
    public static AsyncServiceScope AsReaderOf(this IServiceScopeFactory scopes, string division)
    {
        var scope = scopes.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.Nobody with
        {
            Role = Role.SuperiorReader,
            Division = DivisionScope.Prefix(division),
            EnterpriseId = null,
        };
        return scope;
    }
}
