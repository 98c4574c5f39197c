using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Qingjian.Platform.Access;
using Qingjian.Platform.Storage;

namespace Qingjian.Registry.People.SignIn;

/// <summary>
/// The way to the identity service and back: code flow with PKCE. It ends in a sealed ticket that says who the service saw, and on the sign-in page, which
/// turns the ticket into a session (<see cref="SignInFromOutside"/>). A session's cookie is strict, and would not be sent at the end of a way that began on
/// another site.
/// </summary>
internal static class IdentityService
{
    public const string Scheme = "oidc",
        Ticket = "outside",
        Address = "/api/session/outside";

    private const string Then = "then";

    public static readonly TimeSpan TicketLasts = TimeSpan.FromMinutes(10);

    /// <param name="Id">Of the ticket.</param>
    /// <param name="Name">What the service calls the person; only ever shown.</param>
    internal sealed record Seen(string Id, string Subject, string Name);

    public static void Add(IServiceCollection services, IConfigurationSection section)
    {
        services
            .AddOptions<IdentityServiceOptions>()
            .Bind(section)
            .Validate(options => options.IsFit, "SignIn:Oidc:Authority 应是 https 开头的地址，同时要写 SignIn:Oidc:ClientId；Seconds 在 1 到 60 之间")
            .ValidateOnStart();
        if (string.IsNullOrEmpty(section[nameof(IdentityServiceOptions.Authority)]))
            return;
        services
            .AddAuthentication()
            .AddCookie(Ticket, ticket =>
            {
                (ticket.Cookie.Name, ticket.Cookie.Path, ticket.Cookie.SameSite) = ("qj_outside", Address, SameSiteMode.Strict);
                (ticket.ExpireTimeSpan, ticket.SlidingExpiration) = (TicketLasts, false);
            })
            .AddOpenIdConnect(Scheme, _ => { });
        services.AddOptions<OpenIdConnectOptions>(Scheme).Configure<IOptions<IdentityServiceOptions>>((oidc, own) => Configure(oidc, own.Value));
    }

    /// <summary>Who the service saw in this browser a moment ago; null for nobody.</summary>
    public static async Task<Seen?> Read(HttpContext http, IdentityServiceOptions options) =>
        options.Authority.Length > 0 && (await http.AuthenticateAsync(Ticket)).Principal is { } person
            ? new(person.FindFirstValue("id")!, person.FindFirstValue("sub")!, person.FindFirstValue("name")!)
            : null;

    /// <summary>What travels to the service and back: the page that was asked for.</summary>
    public static AuthenticationProperties Towards(string? then) =>
        new() { RedirectUri = "/sign-in", Items = { [Then] = then is ['/', ..] and { Length: < 500 } ? then : "" } };

    /// <summary>The sign-in page, told how the way ended.</summary>
    public static string Back(string how, AuthenticationProperties? way) =>
        $"/sign-in?outside={how}{(way?.GetString(Then) is { Length: > 0 } then ? $"&then={Uri.EscapeDataString(then)}" : "")}";

    private static void Configure(OpenIdConnectOptions oidc, IdentityServiceOptions own)
    {
        (oidc.ClientId, oidc.ClientSecret) = (own.ClientId, own.ClientSecret.Length > 0 ? own.ClientSecret : null);
        (oidc.SignInScheme, oidc.CallbackPath) = (Ticket, $"{Address}/back");
        (oidc.RemoteSignOutPath, oidc.SignedOutCallbackPath) = (PathString.Empty, PathString.Empty);
        (oidc.ResponseType, oidc.UsePkce, oidc.MapInboundClaims, oidc.DisableTelemetry) = (OpenIdConnectResponseType.Code, true, false, true);
        // An answer in the query comes by GET, with which a browser sends lax cookies; a posted form would need cookies that go everywhere.
        oidc.ResponseMode = OpenIdConnectResponseMode.Query;
        foreach (var cookie in (CookieBuilder[])[oidc.CorrelationCookie, oidc.NonceCookie])
            (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        oidc.TokenValidationParameters.ClockSkew = TimeSpan.FromMinutes(5);
        var line = new ClientSecretLine();
        oidc.Backchannel = new(line) { Timeout = TimeSpan.FromSeconds(own.Seconds), MaxResponseContentBufferSize = 1 << 20 };
        var documents = new HttpDocumentRetriever(oidc.Backchannel) { RequireHttps = new Uri(own.Authority).Scheme == Uri.UriSchemeHttps };
        oidc.ConfigurationManager = new IdentityDiscovery(own.Provider, documents, line);
        oidc.Events = new()
        {
            OnTokenValidated = CheckToken,
            OnTicketReceived = KeepLittle,
            OnRemoteFailure = Fail,
        };
    }

    // The handler takes an unsigned token on the word of TLS alone, and one that was made out to others too (Core 3.1.3.7).
    // Thrown, the failure keeps the page that was asked for.
    private static Task CheckToken(TokenValidatedContext context)
    {
        var (token, client) = (context.SecurityToken, context.Options.ClientId);
        if (string.IsNullOrEmpty(token.RawSignature))
            throw new AuthenticationFailureException("The ID token bears no signature.");
        if (token.Audiences.Any(audience => audience != client) && token.Payload.Azp != client)
            throw new AuthenticationFailureException("The ID token has further audiences, and does not name this client as its party.");
        return Task.CompletedTask;
    }

    // Roles and whatever else the service says are dropped here.
    private static Task KeepLittle(TicketReceivedContext context)
    {
        var subject = context.Principal!.FindFirstValue("sub")!;
        var name = context.Principal!.FindFirstValue("name") ?? context.Principal!.FindFirstValue("preferred_username") ?? subject;
        context.Principal = new(
            new ClaimsIdentity([new("id", NewId.Make()), new("sub", subject), new("name", string.Concat(name.EnumerateRunes().Take(50)))], Scheme)
        );
        context.ReturnUri = Back("back", context.Properties);
        return Task.CompletedTask;
    }

    private static async Task Fail(RemoteFailureContext context)
    {
        var (http, services) = (context.HttpContext, context.HttpContext.RequestServices);
        services
            .GetRequiredService<ILogger<IdentityDiscovery>>()
            .LogWarning("An answer of the identity service was not taken: {Why}", context.Failure?.Message.ReplaceLineEndings(" "));
        services.GetRequiredService<CallerContext>().Current = Caller.Nobody with { Address = http.Connection.RemoteIpAddress?.ToString() };
        await services.GetRequiredService<FailedSignIns>().Record(null, "统一身份认证", "认证服务拒绝了登录，或者它的应答不能采信");
        http.Response.Redirect(Back("failed", context.Properties));
        context.HandleResponse();
    }
}
