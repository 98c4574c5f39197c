using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>The page 统一身份认证. It belongs to the security administrator, because whoever names the service decides who gets in.</summary>
internal static class IdentitySettings
{
    public const string Address = "/api/identity-service",
        Page = "/identity-service";

    public static readonly SettingGroup Group = new("identity-service", "统一身份认证", "SignIn:Oidc:Authority");

    /// <param name="Bound">Accounts that are bound to this service.</param>
    /// <param name="Trial">How a trial in this browser ended within the last minutes; null for none.</param>
    internal sealed record View(SettingState State, IdentityProvider? Service, bool HasSecret, int Bound, Tried? Trial);

    internal sealed record Tried(string? Subject, string? Name, string? Fault);

    /// <param name="Service">Null removes the service.</param>
    /// <param name="Secret">Empty keeps the stored secret, provided the address that receives it is unchanged.</param>
    /// <param name="Rebind">Confirms that the present bindings stop counting.</param>
    internal sealed record Choice(long Version, IdentityProvider? Service, string? Secret = null, bool Rebind = false);

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.MapGroup(Address).WithTags("accounts").ForWholeInstallation();
        settings.MapGet("/", Show).Requires(Permission.ManagePeople).WithSummary("查看统一身份认证的设置");
        settings.MapPut("/", SaveSettings).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("设置统一身份认证");
        settings.MapGet("/trial", StartTrial).Requires(Permission.ManagePeople).ExcludeFromDescription();
    }

    private static async Task<Ok<View>> Show(
        SettingsStore settingsStore,
        IOptions<IdentityServiceOptions> options,
        SignInDb db,
        HttpContext http,
        CancellationToken ct
    )
    {
        var state = await settingsStore.LoadState(Group, ct);
        var current = options.Value;
        var trial = (await http.AuthenticateAsync(IdentityService.TrialScheme)).Principal is { } trialResult
            ? new Tried(trialResult.FindFirstValue("sub"), trialResult.FindFirstValue("name"), trialResult.FindFirstValue("fault"))
            : null;
        return TypedResults.Ok(new View(state, current.Service, current.ClientSecret.Length > 0, await CountBindings(current.Service?.Key, db, ct), trial));
    }

    private static async Task<IResult> StartTrial(HttpContext http, IOptions<IdentityServiceOptions> options) =>
        options.Value.Service is { } service ? await IdentityService.BeginSignIn(http, service, Page, trial: true) : Refusal.NotFound.ToProblem();

    private static async Task<Refusal?> SaveSettings(
        Choice choice,
        SettingsStore settingsStore,
        IOptions<IdentityServiceOptions> options,
        SignInDb db,
        HttpContext http,
        CancellationToken ct
    )
    {
        if (await settingsStore.CheckChangeable(Group, choice.Version, ct) is { } refusal)
            return refusal;
        var (current, service) = (options.Value, choice.Service?.Normalise());
        if (service?.Validate() is { } fault)
            return fault;
        if (!ResolveSecret(service, choice.Secret?.Trim() ?? "", current).Try(out var secret, out var why))
            return why;
        if (!choice.Rebind && service?.Key != current.Service?.Key && await CountBindings(current.Service?.Key, db, ct) is > 0 and var bound)
            return Refusal.Of("identity-rebind", $"认证服务或标识字段已变更，已绑定的 {bound} 个账号须用密码登录一次，重新绑定。如确认，请勾选后再保存。");
        var change = new SettingChange(
            choice.Version,
            service is null ? "不接入" : $"{service.Name}（{service.Key}），{(service.Enabled ? "启用" : "未启用")}"
        );
        if (service is not null)
        {
            change.Values["SignIn:Outside:Stored"] = JsonSerializer.Serialize(service, StoredJson.Options);
            change.Secrets["SignIn:Outside:ClientSecret"] = secret;
        }
        // The result of an earlier trial does not apply to the new settings.
        await http.SignOutAsync(IdentityService.TrialScheme);
        return await settingsStore.Save(Group, change, ct);
    }

    // A user who changes where the secret is sent must enter it again; otherwise the user could have it sent to an address of their own.
    private static Outcome<string> ResolveSecret(IdentityProvider? service, string typed, IdentityServiceOptions current)
    {
        if (service is null || service.IsCas)
            return "";
        if (typed.Length > 1000)
            return Refusal.OfField("identity-secret", "secret", "密钥过长，请核对后重新粘贴。");
        if (typed.Length > 0 || current.Service is null || current.ClientSecret.Length == 0)
            return typed;
        return service.SecretReceiver == current.Service.SecretReceiver
            ? current.ClientSecret
            : Refusal.OfField("identity-secret", "secret", "协议或地址已修改，请重新填写应用密钥。");
    }

    private static Task<int> CountBindings(string? key, SignInDb db, CancellationToken ct) =>
        db.Bindings.CountAsync(binding => binding.LoginProvider == key, ct);
}
