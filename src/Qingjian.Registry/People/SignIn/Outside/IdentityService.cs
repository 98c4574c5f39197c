using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Qingjian.Platform.Core.Settings;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>The redirect to the identity service and back, in any protocol. It ends with an encrypted ticket that names the authenticated user, and on the
/// sign-in page, which exchanges the ticket for a session (<see cref="SignInFromOutside"/>). The session cookie is SameSite=Strict, so it would not be sent
/// after a redirect that began on another site.</summary>
internal static class IdentityService
{
    public const string TicketScheme = "outside",
        TrialScheme = "trial",
        Address = "/api/session/outside";

    private const string Oidc = "oidc",
        CodeExchange = "code-exchange",
        ReturnPathKey = "then",
        Provider = "provider";

    public static readonly TimeSpan TicketLifetime = TimeSpan.FromMinutes(10);

    /// <param name="Id">Of the ticket.</param>
    /// <param name="Name">What the service calls the person; only ever shown.</param>
    /// <param name="Provider">The key under which the subjects of the service are bound.</param>
    internal sealed record OutsideIdentity(string Id, string Subject, string Name, string Provider);

    public static void Add(IServiceCollection services)
    {
        services
            .AddOptions<IdentityServiceOptions>()
            .BindChecked("SignIn:Oidc")
            .BindChecked("SignIn:Outside")
            .Validate(options => options.IsFit, "SignIn:Oidc:Authority 应是 https 开头的地址，同时须设置 SignIn:Oidc:ClientId；Seconds 在 1 到 60 之间")
            .Validate(options => Networks.AreReadable(options.Networks), "SignIn:Outside:Networks 应为地址或网段，用逗号隔开");
        services.AddSetting<IdentityServiceOptions>(IdentitySettings.Group);
        var schemes = services.AddAuthentication();
        foreach (var (name, path) in new[] { (TicketScheme, Address), (TrialScheme, IdentitySettings.Address) })
            schemes.AddCookie(name, ticket =>
            {
                (ticket.Cookie.Name, ticket.Cookie.Path, ticket.Cookie.SameSite) = ($"qj_{name}", path, SameSiteMode.Strict);
                (ticket.ExpireTimeSpan, ticket.SlidingExpiration) = (TicketLifetime, false);
            });
        schemes.AddOpenIdConnect(Oidc, _ => { }).AddRemoteScheme<CodeExchangeHandler.Settings, CodeExchangeHandler>(CodeExchange, null, null);
        services.AddSingleton<IAuthenticationSchemeProvider, CurrentScheme>();
        AddReloadingOptions<OpenIdConnectOptions>(Oidc, ConfigureOidc);
        AddReloadingOptions<CodeExchangeHandler.Settings>(CodeExchange, ConfigureExchange);

        void AddReloadingOptions<TOptions>(string scheme, Action<TOptions, IdentityServiceOptions> configure)
            where TOptions : class =>
            services
                .AddSingleton<IOptionsMonitor<TOptions>, CurrentScheme.ReloadingOptions<TOptions>>()
                .AddOptions<TOptions>(scheme)
                .Configure<IOptions<IdentityServiceOptions>>((options, settings) => configure(options, settings.Value));
    }

    public static string SchemeOf(IdentityProvider service) => service.Protocol == IdentityProtocol.Oidc ? Oidc : CodeExchange;

    /// <summary>The user whom the configured service authenticated in this browser a moment ago; null for nobody.</summary>
    public static async Task<OutsideIdentity?> ReadTicket(HttpContext http, IdentityServiceOptions options) =>
        options.Service is { Enabled: true, Key: var key }
        && await http.AuthenticateAsync(TicketScheme) is { Principal: { } person, Properties: { } properties }
        && properties.GetString(Provider) == key
            ? new(person.FindFirstValue("id")!, person.FindFirstValue("sub")!, person.FindFirstValue("name")!, key)
            : null;

    /// <summary>Redirects the browser to the service. A trial ends without a ticket, and shows the administrator who was authenticated or what went
    /// wrong.</summary>
    public static async Task<IResult> BeginSignIn(HttpContext http, IdentityProvider service, string? then, bool trial = false)
    {
        var properties = new AuthenticationProperties { RedirectUri = "/sign-in" };
        properties.SetString(ReturnPathKey, then is ['/', ..] and { Length: < 500 } ? then : "");
        properties.SetString(TrialScheme, trial ? "" : null);
        try
        {
            await http.ChallengeAsync(SchemeOf(service), properties);
            return TypedResults.Empty;
        }
        // The service may be down, slow, or return something other than its discovery document: the library has a different exception for each.
        catch (Exception fault) when (!http.RequestAborted.IsCancellationRequested)
        {
            GetLogger(http).LogWarning(fault, "The identity service does not answer as it should.");
            return TypedResults.Redirect(
                trial ? await EndTrial(http, properties, new Claim("fault", DescribeFailure(fault))) : BuildSignInUrl("away", properties)
            );
        }
    }

    // The URL of the sign-in page, with the outcome of the redirect in its query.
    private static string BuildSignInUrl(string outcome, AuthenticationProperties? properties) =>
        $"/sign-in?outside={outcome}{(properties?.GetString(ReturnPathKey) is { Length: > 0 } then ? $"&then={Uri.EscapeDataString(then)}" : "")}";

    private static void ConfigureExchange(CodeExchangeHandler.Settings exchange, IdentityServiceOptions settings)
    {
        (exchange.Service, exchange.Secret, exchange.Events) = (settings.Service!, settings.ClientSecret, new());
        Configure(exchange, settings, CreateHttpHandler(settings));
    }

    private static void ConfigureOidc(OpenIdConnectOptions oidc, IdentityServiceOptions settings)
    {
        var (service, handler) = (settings.Service!, new ClientSecretLine(CreateHttpHandler(settings)));
        oidc.Events = new() { OnTokenValidated = CheckToken };
        Configure(oidc, settings, handler);
        (oidc.ClientId, oidc.ClientSecret) = (service.ClientId, settings.ClientSecret.Length > 0 ? settings.ClientSecret : null);
        (oidc.RemoteSignOutPath, oidc.SignedOutCallbackPath) = (PathString.Empty, PathString.Empty);
        (oidc.ResponseType, oidc.UsePkce, oidc.MapInboundClaims, oidc.DisableTelemetry) = (OpenIdConnectResponseType.Code, true, false, true);
        // An answer in the query comes by GET, with which a browser sends lax cookies; a posted form would need cookies that go everywhere.
        oidc.ResponseMode = OpenIdConnectResponseMode.Query;
        (oidc.NonceCookie.SameSite, oidc.NonceCookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        oidc.TokenValidationParameters.ClockSkew = TimeSpan.FromMinutes(5);
        var documents = new HttpDocumentRetriever(oidc.Backchannel) { RequireHttps = new Uri(service.Address).Scheme == Uri.UriSchemeHttps };
        oidc.ConfigurationManager = new IdentityDiscovery(service.Key, documents, handler);
    }

    private static void Configure(RemoteAuthenticationOptions remote, IdentityServiceOptions settings, HttpMessageHandler handler)
    {
        (remote.SignInScheme, remote.CallbackPath) = (TicketScheme, $"{Address}/back");
        (remote.CorrelationCookie.SameSite, remote.CorrelationCookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);
        remote.Backchannel = new(new TextAnswers(handler, 1 << 20)) { Timeout = TimeSpan.FromSeconds(Math.Clamp(settings.Seconds, 1, 60)) };
        remote.Backchannel.DefaultRequestHeaders.UserAgent.ParseAdd("Qingjian");
        remote.Events.OnTicketReceived = context => KeepMinimalClaims(context, settings.Service!.Key);
        remote.Events.OnRemoteFailure = HandleFailure;
    }

    private static SocketsHttpHandler CreateHttpHandler(IdentityServiceOptions settings)
    {
        // All sign-ins share this handler, so cookies are off: with a session cookie, the service could answer one person's call with another's name.
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        };
        return settings.Authority.Length > 0 ? handler : new OutboundConnection(settings.Networks).Guard(handler, httpsOnly: true);
    }

    // Rejects two tokens that the handler would accept: an unsigned one received over TLS, and one that was also issued to other clients (Core 3.1.3.7). The
    // failure is thrown so that the requested page is preserved.
    private static Task CheckToken(TokenValidatedContext context)
    {
        var (token, client) = (context.SecurityToken, context.Options.ClientId);
        if (string.IsNullOrEmpty(token.RawSignature))
            throw new AuthenticationFailureException("身份令牌未签名。");
        if (token.Audiences.Any(audience => audience != client) && token.Payload.Azp != client)
            throw new AuthenticationFailureException("身份令牌还发给了其他应用，但未在 azp 中注明本系统。");
        return Task.CompletedTask;
    }

    // Keeps only the subject and the name; roles and all other claims of the service are dropped.
    private static async Task KeepMinimalClaims(TicketReceivedContext context, string provider)
    {
        var (subject, properties) = (context.Principal!.FindFirstValue("sub")!, context.Properties!);
        var name = context.Principal!.FindFirstValue("name") ?? context.Principal!.FindFirstValue("preferred_username") ?? subject;
        Claim[] claims = [new("id", NewId.Make()), new("sub", subject), new("name", string.Concat(name.EnumerateRunes().Take(50)))];
        if (properties.Items.ContainsKey(TrialScheme))
        {
            context.Response.Redirect(await EndTrial(context.HttpContext, properties, claims));
            context.HandleResponse();
            return;
        }
        properties.SetString(Provider, provider);
        (context.Principal, context.ReturnUri) = (new(new ClaimsIdentity(claims, TicketScheme)), BuildSignInUrl("back", properties));
    }

    private static async Task HandleFailure(RemoteFailureContext context)
    {
        var (http, services, why) = (context.HttpContext, context.HttpContext.RequestServices, DescribeFailure(context.Failure!));
        GetLogger(http).LogWarning("An answer of the identity service was not taken: {Why}", why);
        context.HandleResponse();
        if (context.Properties is { } properties && properties.Items.ContainsKey(TrialScheme))
        {
            http.Response.Redirect(await EndTrial(http, properties, new Claim("fault", why)));
            return;
        }
        services.GetRequiredService<CallerContext>().Current = Caller.Nobody with { Address = http.Connection.RemoteIpAddress?.ToString() };
        await services.GetRequiredService<FailedSignIns>().Record(account: null, "统一身份认证", "认证服务拒绝了登录，或其应答不能采信");
        http.Response.Redirect(BuildSignInUrl("failed", context.Properties));
    }

    private static async Task<string> EndTrial(HttpContext http, AuthenticationProperties properties, params Claim[] result)
    {
        await http.SignInAsync(TrialScheme, new(new ClaimsIdentity(result, TrialScheme)));
        return BuildSignInUrl("tried", properties);
    }

    private static string DescribeFailure(Exception fault) =>
        fault switch
        {
            RefusedAddressException => $"{fault.Message}（SignIn:Outside:Networks）。",
            OperationCanceledException => "认证服务未及时答复。请确认服务器能访问该服务。",
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => "无法与认证服务建立加密连接。请运维人员核对其证书。",
            System.Net.Sockets.SocketException => "服务器无法连接认证服务。请核对地址，并确认服务器能访问该服务。",
            { InnerException: { } inner } => DescribeFailure(inner),
            IOException => "从该地址未读取到认证服务的答复。请核对地址和协议。",
            _ => (fault is AuthenticationFailureException ? "" : "认证服务的答复不能采信，请核对地址、应用编号和密钥。详情：")
                + string.Concat(UserInput.Line(fault.Message).EnumerateRunes().Take(400)),
        };

    private static ILogger<IdentityDiscovery> GetLogger(HttpContext http) => http.RequestServices.GetRequiredService<ILogger<IdentityDiscovery>>();
}
