using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Host;

/// <summary>Which addresses a process of a cluster answers. One with the role <c>web</c> answers all; the others answer only those named here, and
/// <c>/metrics</c>, which has its own endpoint before this check.</summary>
internal static class RoleRoutes
{
    private static readonly PathString[] PublicSitePaths = ["/public", "/assets", "/qingjian.svg", "/api/public", "/api/log", "/api/regions"];

    public static void UseRoleRoutes(this WebApplication app)
    {
        var node = app.Services.GetRequiredService<Node>();
        if (node.HasAnyRole(NodeRoles.Web))
            return;
        var servesPublic = node.HasAnyRole(NodeRoles.Public);
        app.Use(
            (http, next) =>
            {
                var request = http.Request;
                if (request.Path.StartsWithSegments("/health"))
                    return next(http);
                if (servesPublic && request.Path == "/")
                    return TypedResults.Redirect("/public").ExecuteAsync(http);
                if (!servesPublic || !Array.Exists(PublicSitePaths, prefix => request.Path.StartsWithSegments(prefix)))
                    return Refusal.NotFound.ExecuteAsync(http);
                // Requests here are always anonymous, even if they carry credentials from the console.
                request.Headers.Remove("Cookie");
                request.Headers.Remove("Authorization");
                return next(http);
            }
        );
    }
}
