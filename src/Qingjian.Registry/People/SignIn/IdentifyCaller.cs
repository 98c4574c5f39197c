using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Sets the caller of each request from its session, token or key, or to nobody when there is none, and enforces the sign-in policy.</summary>
internal static class IdentifyCaller
{
    public static async Task Run(HttpContext http, RequestDelegate next)
    {
        if (await IdentifyAndCheck(http, http.RequestServices) is { } refusal)
            await refusal.ExecuteAsync(http);
        else
            await next(http);
    }

    private static async Task<Refusal?> IdentifyAndCheck(HttpContext http, IServiceProvider services)
    {
        var (context, address, secret) = (
            services.GetRequiredService<CallerContext>(),
            http.Connection.RemoteIpAddress?.ToString(),
            Sessions.ReadSecret(http.Request)
        );
        context.Current = Caller.Nobody with { Address = address };
        if (http.GetEndpoint()?.Metadata.GetMetadata<SessionlessEndpoint>() is not null)
            return null;
        if (secret?.StartsWith(ApiKey.Prefix, StringComparison.Ordinal) == true)
            return await services.GetRequiredService<AdmitKey>().AuthenticateKey(http, secret);
        if (ScreenKey.IsScreenRequest(http.Request) && await ScreenKey.FindCaller(http, services.GetRequiredService<Sessions>(), address) is { } screenCaller)
            context.Current = screenCaller;
        else if (
            secret is not null
            && await services.GetRequiredService<Sessions>().Find(secret, IsUserActivity(http.Request), http.RequestAborted) is var (session, account, posts)
        )
        {
            context.Current = Sessions.CallerOf(account, posts, address);
            services.GetRequiredService<Sessions>().InUse = session;
            context.Current = await services.GetRequiredService<Sessions>().WithJoinedPosts(context.Current, account, http.RequestAborted);
            if (
                CheckSessionDemands(http, session, account, context.Current, await LoadPolicy(), services.GetRequiredService<TimeProvider>().GetUtcNow()) is
                { } refusal
            )
                return refusal;
        }
        return http.Request.Path.StartsWithSegments("/api")
            ? services.GetRequiredService<CallRates>().CheckRate(http, context.Current, await LoadPolicy())
            : null;

        Task<SignInPolicy> LoadPolicy() => services.GetRequiredService<Policies>().GetCurrent(http.RequestAborted);
    }

    // Returns a refusal that says what the person must do before this call is served; null when nothing.
    private static Refusal? CheckSessionDemands(HttpContext http, Session session, Account account, Caller caller, SignInPolicy policy, DateTimeOffset now)
    {
        var endpoint = http.GetEndpoint()?.Metadata;
        if (endpoint?.GetMetadata<AccessRule>() is not { Permission: { } permission })
            return null;
        // All tabs of a browser share one session. A page names the post that it shows, so that it never acts as somebody else.
        if (http.Request.Headers["X-Post"] is [{ } pagePostId] && pagePostId != caller.PostId && caller.CombinedPosts.All(each => each.PostId != pagePostId))
            return Refusal
                .Of("signed-out", "该浏览器的登录人员或岗位已变更，本次操作未执行。请切换回原岗位后办理。")
                .WithStatus(StatusCodes.Status401Unauthorized);
        // An enrolled phone names its owner, by the id that he had when he enrolled it.
        if (http.Request.Headers["X-Person"] is [{ } owner] && !caller.Is(owner))
            return Refusal.Of("other-person", "该浏览器当前登录的是他人账号。请在“我”中用本人账号重新登录。").WithStatus(StatusCodes.Status401Unauthorized);
        var isSessionEndpoint = http.Request.Path.StartsWithSegments("/api/session");
        if (!isSessionEndpoint && session.IsPasswordDue(account, policy, now))
            return Refusal.Of("password-due", "首次登录，或密码被重设、到期、过于简单时，须先修改密码才能继续。").WithStatus(StatusCodes.Status403Forbidden);
        if (!isSessionEndpoint && session.IsFactorDue(account, policy, caller))
            return Refusal.Of("factor-due", "按登录策略，您须先设置动态码才能继续。请刷新页面，按提示设置。").WithStatus(StatusCodes.Status403Forbidden);
        // A token was made without the second factor, perhaps before there was one.
        if (session.Kind != Sessions.Browser && caller.May(permission) && endpoint.GetMetadata<Reauthentication>() == Reauthentication.Always)
            return Refusal.Of("browser-only", "该操作不能用令牌办理，请登录后在页面上办理。").WithStatus(StatusCodes.Status403Forbidden);
        return
            !HttpMethods.IsGet(http.Request.Method)
            && caller.May(permission)
            && endpoint.GetMetadata<Reauthentication>()?.NeedsConfirmation(session, policy, now) == true
            ? ConfirmIdentity.RefuseUnconfirmed()
            : null;
    }

    // A page's automatic refresh does not show that a person is present, so it does not count as activity (GB/T 22239: an idle session ends).
    private static bool IsUserActivity(HttpRequest request) =>
        !request.Headers.ContainsKey(AutomaticRefresh.Header) && request.Path != "/api/live" && !ScreenKey.IsScreenRequest(request);
}
