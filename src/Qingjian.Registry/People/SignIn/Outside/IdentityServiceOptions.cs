namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>The city's identity service as the section <c>SignIn:Oidc</c> fixes it, or as its page stores it under <c>SignIn:Outside</c>.</summary>
public sealed class IdentityServiceOptions
{
    /// <summary>The issuer of OpenID Connect, under which <c>/.well-known/openid-configuration</c> is found. Empty leaves the choice to the page.</summary>
    public string Authority { get; set; } = "";

    /// <summary>The identity service's name for this installation.</summary>
    public string ClientId { get; set; } = "";

    /// <summary>Empty for a public client.</summary>
    public string ClientSecret { get; set; } = "";

    /// <summary>The display name of the service, shown on the sign-in button.</summary>
    public string Name { get; set; } = "统一身份认证";

    /// <summary>The timeout for each request to the service.</summary>
    public int Seconds { get; set; } = 10;

    /// <summary>Internal addresses and networks allowed for a service entered on the page. Plain HTTP is allowed only to these.</summary>
    public string Networks { get; set; } = OutboundConnection.PrivateNetworks;

    /// <summary>The form of the page 统一身份认证 as JSON. Only that page writes it.</summary>
    public string Stored { get; set; } = "";

    /// <summary>The service in force, from the page or from the settings above; null for none.</summary>
    internal IdentityProvider? Service =>
        field ??=
            Authority.Length > 0 ? new(IdentityProtocol.Oidc, Name, Authority, Enabled: true, ClientId: ClientId)
            : Stored.Length > 0 ? JsonSerializer.Deserialize<IdentityProvider>(Stored, StoredJson.Options)
            : null;

    internal bool IsFit => Authority.Length == 0 || (IsSecureUrl(Authority) && ClientId.Length > 0 && Seconds is >= 1 and <= 60);

    /// <summary>Whether requests to an address cannot be read in transit: HTTPS, or HTTP to the loopback address.</summary>
    internal static bool IsSecureUrl(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var address)
        && (address.Scheme == Uri.UriSchemeHttps || (address.Scheme == Uri.UriSchemeHttp && address.IsLoopback));
}
