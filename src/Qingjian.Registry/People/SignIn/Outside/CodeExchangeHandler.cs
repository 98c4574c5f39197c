using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>Sign-in by CAS and by plain OAuth 2.0. In both, the browser brings back a code that the server exchanges for the user. The framework's correlation
/// cookie ties the answer to the browser that began.</summary>
internal sealed class CodeExchangeHandler(
    IOptionsMonitor<CodeExchangeHandler.Settings> options,
    ILoggerFactory logger,
    UrlEncoder encoder,
    IDataProtectionProvider protection
) : RemoteAuthenticationHandler<CodeExchangeHandler.Settings>(options, logger, encoder)
{
    private const string VerifierKey = "verifier";

    internal sealed class Settings : RemoteAuthenticationOptions
    {
        public IdentityProvider Service { get; set; } = null!;
        public string Secret { get; set; } = "";
    }

    private PropertiesDataFormat StateFormat => new(protection.CreateProtector("identity service", Options.Service.Key));

    // The callback URL is never built from the Host header: whoever chose that header could present a CAS ticket that was issued for another site.
    private string CallbackUrl => Options.Service.Site + Options.CallbackPath.Value;

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        var (service, verifier) = (Options.Service, RandomNumberGenerator.GetHexString(64));
        if (!service.IsCas)
            properties.SetString(VerifierKey, verifier);
        GenerateCorrelationId(properties);
        var state = StateFormat.Protect(properties);
        Response.Redirect(
            service.IsCas
                ? CasProtocol.BuildLoginUrl(service, $"{CallbackUrl}?state={state}")
                : OauthProtocol.BuildLoginUrl(service, CallbackUrl, state, verifier)
        );
        return Task.CompletedTask;
    }

    protected override async Task<HandleRequestResult> HandleRemoteAuthenticateAsync()
    {
        var state = Request.Query["state"].ToString();
        if (StateFormat.Unprotect(state) is not { } properties)
            return HandleRequestResult.Fail("认证服务未原样返回 state 参数，或登录不是从本系统发起的。");
        if (!ValidateCorrelationId(properties))
            return HandleRequestResult.Fail($"登录已超时，或不是在该浏览器中从 {Options.Service.Site} 发起的。", properties);
        try
        {
            return HandleRequestResult.Success(new(ToPrincipal(await ExchangeCode(state, properties)), properties, Scheme.Name));
        }
        // If the exception propagated, the page that the user asked for would be lost.
        catch (Exception fault) when (!Context.RequestAborted.IsCancellationRequested)
        {
            return HandleRequestResult.Fail(fault, properties);
        }
    }

    private Task<IdentityFields> ExchangeCode(string state, AuthenticationProperties properties)
    {
        var (service, client, ct) = (Options.Service, Options.Backchannel, Context.RequestAborted);
        if (Request.Query[service.IsCas ? "ticket" : "code"] is not [{ Length: > 0 } code])
            throw new IdentityFields(Request.Query.Select(each => (each.Key, each.Value.ToString()))).CreateMissingError(service.IsCas ? "票据" : "授权码");
        return service.IsCas
            ? CasProtocol.Validate(service, $"{CallbackUrl}?state={state}", code, client, ct)
            : OauthProtocol.RedeemCode(service, Options.Secret, CallbackUrl, code, properties.GetString(VerifierKey)!, client, ct);
    }

    private ClaimsPrincipal ToPrincipal(IdentityFields fields)
    {
        var field = Options.Service.SubjectField is { Length: > 0 } named ? named : CasProtocol.UserField;
        var subject = fields.FindFirstValue(field) ?? throw fields.CreateMissingError($"标识字段 {field}，或其有多个值");
        // Services mask numbers as 138****0000, and return 0 or "null" for a missing user. Several people would share such a subject.
        if (subject is "0" or "null" or { Length: > 200 } || subject.Contains("**", StringComparison.Ordinal))
            throw new AuthenticationFailureException($"字段 {field} 的值为空、含星号或过长，不能区分用户。请更换标识字段。");
        return new(new ClaimsIdentity([new("sub", subject), new("name", fields.FindFirstValue(Options.Service.NameField) ?? subject)], Scheme.Name));
    }
}
