using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Which permission an endpoint requires; <see cref="Permission"/> null means open to everybody. Read by the authorisation matrix test.</summary>
public sealed record AccessRule(Permission? Permission);

/// <summary>Marks an endpoint whose changes apply to the whole installation.</summary>
internal sealed record WholeInstallation;

/// <summary>Every endpoint says who may call it: <c>.Requires(duty)</c> or <c>.Open()</c>. The host refuses to start with one that says neither.</summary>
public static class AccessRules
{
    /// <summary>Only posts holding <paramref name="permission"/>; 401 without sign-in, 403 without the permission, the refusal audited.</summary>
    public static TBuilder Requires<TBuilder>(this TBuilder endpoint, Permission permission)
        where TBuilder : IEndpointConventionBuilder => endpoint.WithMetadata(new AccessRule(permission));

    /// <summary>Open to everybody, signed in or not: must not show anything that has an area.</summary>
    public static TBuilder Open<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder => endpoint.WithMetadata(new AccessRule(null));

    /// <summary>Changes are made only by posts whose jurisdiction covers the whole installation. Reading is left as it is.</summary>
    public static TBuilder ForWholeInstallation<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder => endpoint.WithMetadata(new WholeInstallation());

    /// <summary>403 for a missing permission, with its record in the audit log.</summary>
    internal static async Task<Refusal> Deny(HttpContext http, Caller caller, string why)
    {
        var path = http.Request.Path.Value ?? "";
        var audit = new AuditRecord("access.denied", "endpoint", $"{http.Request.Method} {(path.Length > 200 ? path[..200] : path)}", "无权访问");
        await http.RequestServices.GetRequiredService<AuditTrail>().RecordRefusal(audit, why, http.RequestAborted);
        return Refusal.Of("no-duty", $"当前岗位“{caller.PostTitle}”没有该项权限，请切换岗位或联系安全管理员。").WithStatus(403);
    }

    internal static async Task Guard(HttpContext http, RequestDelegate next)
    {
        if (http.GetEndpoint()?.Metadata.GetMetadata<AccessRule>() is { Permission: { } permission })
        {
            var caller = http.RequestServices.GetRequiredService<CallerContext>().Current;
            if (caller.Role is null)
            {
                await Refusal.Of("signed-out", "您尚未登录，或登录已过期，请重新登录。").WithStatus(401).ExecuteAsync(http);
                return;
            }
            if (!caller.May(permission))
            {
                await (await Deny(http, caller, $"缺少职责 {permission}")).ExecuteAsync(http);
                return;
            }
            var post = caller.InPostThat(each => each.May(permission));
            http.RequestServices.GetRequiredService<CallerContext>().Current = HttpMethods.IsGet(http.Request.Method) ? post.InAllPosts() : post;
            if (
                !HttpMethods.IsGet(http.Request.Method)
                && http.GetEndpoint()!.Metadata.GetMetadata<WholeInstallation>() is not null
                && await http.RequestServices.GetRequiredService<IInstallationArea>().CheckCovered("这项设置", "系统管理员办理", http.RequestAborted)
                    is { } areaRefusal
            )
            {
                await Refusal.Of(areaRefusal.Code, areaRefusal.Message).WithStatus(403).ExecuteAsync(http);
                return;
            }
            if (HttpMethods.IsGet(http.Request.Method))
                http.RequestServices.GetRequiredService<CallerContext>().OpenedId = http.Request.RouteValues["id"] as string;
            // The segment filter applies to reading only, because what is written must not depend on what somebody is viewing. Labels are internal to the
            // bureau.
            if (HttpMethods.IsGet(http.Request.Method) && caller.EnterpriseId is null && http.Request.Query["segment"] is [{ Length: > 0 } segment])
                http.RequestServices.GetRequiredService<CallerContext>().Segment = segment;
        }
        await next(http);
    }
}
