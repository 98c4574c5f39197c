using System.Net.Http.Headers;
using Microsoft.AspNetCore.WebUtilities;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>The HTTP handler for requests to the identity service. The library puts the client's secret into the form; a service that does not declare support
/// for that expects <c>client_secret_basic</c> (OpenID Connect Discovery 3).</summary>
internal sealed class ClientSecretLine(HttpMessageHandler inner) : DelegatingHandler(inner)
{
    public bool InHeader { get; set; }

    /// <summary>RFC 6749, 2.3.1.</summary>
    public static AuthenticationHeaderValue BuildBasicHeader(string client, string secret) =>
        new("Basic", Convert.ToBase64String(Encoding.ASCII.GetBytes($"{Uri.EscapeDataString(client)}:{Uri.EscapeDataString(secret)}")));

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        if (InHeader && request.Content is FormUrlEncodedContent content)
        {
            var form = QueryHelpers.ParseQuery(await content.ReadAsStringAsync(ct)).ToDictionary(each => each.Key, each => $"{each.Value}");
            if (form.Remove("client_secret", out var secret))
            {
                request.Headers.Authorization = BuildBasicHeader(form["client_id"], secret);
                request.Content = new FormUrlEncodedContent(form);
            }
        }
        return await base.SendAsync(request, ct);
    }
}
