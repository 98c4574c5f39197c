namespace Qingjian.Registry.People.SignIn;

/// <summary>The city's identity service, which speaks OpenID Connect (section <c>SignIn:Oidc</c>).</summary>
public sealed class IdentityServiceOptions
{
    /// <summary>Its issuer; <c>/.well-known/openid-configuration</c> lies below. Empty for none.</summary>
    public string Authority { get; set; } = "";

    /// <summary>What the service calls this house.</summary>
    public string ClientId { get; set; } = "";

    /// <summary>Empty for a public client.</summary>
    public string ClientSecret { get; set; } = "";

    /// <summary>What people call it; it stands on the button.</summary>
    public string Name { get; set; } = "统一身份认证";

    /// <summary>How long each of its answers is waited for.</summary>
    public int Seconds { get; set; } = 10;

    /// <summary>Under this name its subjects are bound: those of another service mean other people.</summary>
    internal string Provider => Authority.TrimEnd('/');

    internal bool IsFit => Authority.Length == 0 || (IsGuarded(Authority) && ClientId.Length > 0 && Seconds is >= 1 and <= 60);

    /// <summary>Whether nobody on the way reads what is sent to an address.</summary>
    internal static bool IsGuarded(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var address)
        && (address.Scheme == Uri.UriSchemeHttps || (address.Scheme == Uri.UriSchemeHttp && address.IsLoopback));
}
