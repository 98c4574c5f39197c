using System.Buffers.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.WebUtilities;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>OAuth 2.0 without an ID token: code, token, user info. The framework's handler knows only the standard's form, whereas many services rename the
/// parameters, take them in the query and wrap their answers in <c>data</c>.</summary>
internal static partial class OauthProtocol
{
    private static readonly string[] Envelopes = ["", "data.", "result."];

    public static string Login(IdentityProvider service, string back, string state, string verifier)
    {
        var query = new Dictionary<string, string?>
        {
            [service.ClientIdParameter] = service.ClientId,
            ["redirect_uri"] = back,
            ["response_type"] = "code",
            ["scope"] = service.Scope.Length > 0 ? service.Scope : null,
            ["state"] = state,
            ["code_challenge"] = service.Pkce ? Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(verifier))) : null,
            ["code_challenge_method"] = service.Pkce ? "S256" : null,
        };
        return QueryHelpers.AddQueryString(service.Address, query);
    }

    public static async Task<IdentityFields> Redeem(
        IdentityProvider service,
        string secret,
        string back,
        string code,
        string verifier,
        HttpClient line,
        CancellationToken ct
    )
    {
        using var forToken = TokenRequest(service, secret, back, code, verifier);
        var granted = await Ask(forToken, "令牌地址", [secret, code], line, ct);
        var token = Granted("access_token") ?? Granted("accessToken") ?? throw granted.Lacks("令牌");
        var address = Placeholder()
            .Replace(service.UserAddress, name => Uri.EscapeDataString(Granted(name.Groups[1].Value) ?? throw granted.Lacks(name.Value)));
        using HttpRequestMessage forUser = service.TokenPlace switch
        {
            TokenPlace.Query => new(HttpMethod.Get, QueryHelpers.AddQueryString(address, "access_token", token)),
            TokenPlace.Form => new(HttpMethod.Post, address) { Content = new FormUrlEncodedContent([new("access_token", token)]) },
            _ => new(HttpMethod.Get, address) { Headers = { Authorization = new("Bearer", token) } },
        };
        return await Ask(forUser, "用户信息地址", [token], line, ct);

        string? Granted(string name) => granted.First(Envelopes.Select(envelope => envelope + name));
    }

    private static HttpRequestMessage TokenRequest(IdentityProvider service, string secret, string back, string code, string verifier)
    {
        var given = new Dictionary<string, string?>
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["redirect_uri"] = back,
            [service.ClientIdParameter] = service.ClientId,
        };
        if (service.Pkce)
            given["code_verifier"] = verifier;
        if (secret.Length > 0 && service.Exchange != TokenExchange.Basic)
            given[service.SecretParameter] = secret;
        if (service.Exchange is TokenExchange.Get or TokenExchange.Query)
            return new(service.Exchange == TokenExchange.Get ? HttpMethod.Get : HttpMethod.Post, QueryHelpers.AddQueryString(service.TokenAddress, given));
        return new(HttpMethod.Post, service.TokenAddress)
        {
            Headers = { Authorization = service.Exchange == TokenExchange.Basic ? ClientSecretLine.Basic(service.ClientId, secret) : null },
            Content =
                service.Exchange == TokenExchange.Json
                    ? new StringContent(JsonSerializer.Serialize(given), Encoding.UTF8, "application/json")
                    : new FormUrlEncodedContent(given),
        };
    }

    private static async Task<IdentityFields> Ask(HttpRequestMessage request, string called, string[] secrets, HttpClient line, CancellationToken ct)
    {
        request.Headers.Accept.Add(new("application/json"));
        using var answer = await line.SendAsync(request, ct);
        var read = FieldsOf((await answer.Content.ReadAsStringAsync(ct)).Trim());
        var fields = new IdentityFields(read ?? [], secrets);
        return answer.IsSuccessStatusCode && read is not null
            ? fields
            : throw new AuthenticationFailureException(
                $"{called}没有给出结果（{(int)answer.StatusCode}）。{fields.Complaint()}请核对地址、应用编号、密钥和调用方式。"
            );
    }

    private static List<(string, string)>? FieldsOf(string text)
    {
        // Services that follow a draft of the standard send a form-encoded response.
        if (text.StartsWith("access_token=", StringComparison.Ordinal) || text.StartsWith("error=", StringComparison.Ordinal))
            return [.. QueryHelpers.ParseQuery(text).Select(each => (each.Key, each.Value.ToString()))];
        try
        {
            using var json = JsonDocument.Parse(text);
            return [.. IdentityFields.Flatten(json.RootElement)];
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // Matches placeholders in the query only, because the path is part of the key under which subjects are bound.
    [GeneratedRegex(@"(?<=\?.*)\{(\w+)\}")]
    private static partial Regex Placeholder();
}
