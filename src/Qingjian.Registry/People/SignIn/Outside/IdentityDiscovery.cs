using Microsoft.AspNetCore.Authentication;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>Fetches the identity service's discovery document at each sign-in. The library's own manager caches it for hours and renews it in the background:
/// it would send people to a service that is down, and refuse the first sign-ins after a change of keys.</summary>
internal sealed class IdentityDiscovery(string provider, IDocumentRetriever documents, ClientSecretLine secretHandler)
    : IConfigurationManager<OpenIdConnectConfiguration>
{
    public async Task<OpenIdConnectConfiguration> GetConfigurationAsync(CancellationToken cancel)
    {
        var found = await OpenIdConnectConfigurationRetriever.GetAsync($"{provider}/.well-known/openid-configuration", documents, cancel);
        if (CheckConfiguration(provider, found) is { } fault)
            throw new AuthenticationFailureException(fault);
        secretHandler.InHeader = !found.TokenEndpointAuthMethodsSupported.Contains("client_secret_post");
        return found;
    }

    public void RequestRefresh() { }

    internal static string? CheckConfiguration(string provider, OpenIdConnectConfiguration configuration)
    {
        // Discovery 4.3. Tokens are validated against the issuer in this document, while bindings are stored under the issuer in the settings, so the two must
        // match.
        if (configuration.Issuer?.TrimEnd('/') != provider)
            return $"设置的服务地址是 {provider}，但认证服务返回的是 {configuration.Issuer}。两者须一致。";
        // Core 3.1.3. A service behind a proxy often advertises http addresses.
        string?[] endpoints = [configuration.AuthorizationEndpoint, configuration.TokenEndpoint, configuration.PushedAuthorizationRequestEndpoint];
        return Array.Find(endpoints, address => !string.IsNullOrEmpty(address) && !IdentityServiceOptions.IsSecureUrl(address)) is { } insecureAddress
            ? $"认证服务返回了不加密的地址 {insecureAddress}，请对方改为 https。"
            : null;
    }
}
