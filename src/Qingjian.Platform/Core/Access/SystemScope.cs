namespace Qingjian.Platform.Core.Access;

/// <summary>A service scope that runs as the system user, who sees every area. Background work and the public pages use it.</summary>
public static class SystemScope
{
    /// <summary>A scope whose caller is <see cref="Caller.System"/>. It finds the rows of every area, so return only what the requester may know.</summary>
    public static AsyncServiceScope AsSystem(this IServiceScopeFactory scopes)
    {
        var scope = scopes.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        return scope;
    }

    /// <summary>Creates a system scope from the program's services.</summary>
    public static AsyncServiceScope AsSystem(this IServiceProvider services) => services.GetRequiredService<IServiceScopeFactory>().AsSystem();
}
