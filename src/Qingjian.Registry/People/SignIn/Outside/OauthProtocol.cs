using System.Buffers.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.WebUtilities;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>OAuth 2.0 without an ID token: code, token, user info. The framework's handler knows only the standard's form, whereas many services rename the
/// parameters, take them in the query and wrap their answers in <c>data</c>.</summary>
internal static partial class OauthProtocol
{
    private static readonly string[] Envelopes = ["", "data.", "result."];

    public static string BuildLoginUrl(IdentityProvider service, string returnUrl, string state, string verifier)
    {
        var query = new Dictionary<string, string?>
        {
            [service.ClientIdParameter] = service.ClientId,
            ["redirect_uri"] = returnUrl,
            ["response_type"] = "code",
            ["scope"] = service.Scope.Length > 0 ? service.Scope : null,
            ["state"] = state,
            ["code_challenge"] = service.Pkce ? Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(verifier))) : null,
            ["code_challenge_method"] = service.Pkce ? "S256" : null,
        };
        return QueryHelpers.AddQueryString(service.Address, query);
    }

    public static async Task<IdentityFields> RedeemCode(
        IdentityProvider service,
        string secret,
        string returnUrl,
        string code,
        string verifier,
        HttpClient client,
        CancellationToken ct
    )
    {
        using var tokenRequest = BuildTokenRequest(service, secret, returnUrl, code, verifier);
        var tokenFields = await SendRequest(tokenRequest, "令牌地址", [secret, code], client, ct);
        var token = FindTokenField("access_token") ?? FindTokenField("accessToken") ?? throw tokenFields.CreateMissingError("令牌");
        var address = Placeholder()
            .Replace(service.UserAddress, name =>
                Uri.EscapeDataString(FindTokenField(name.Groups[1].Value) ?? throw tokenFields.CreateMissingError(name.Value))
            );
        using HttpRequestMessage userRequest = service.TokenPlace switch
        {
            TokenPlace.Query => new(HttpMethod.Get, QueryHelpers.AddQueryString(address, "access_token", token)),
            TokenPlace.Form => new(HttpMethod.Post, address) { Content = new FormUrlEncodedContent([new("access_token", token)]) },
            _ => new(HttpMethod.Get, address) { Headers = { Authorization = new("Bearer", token) } },
        };
        return await SendRequest(userRequest, "用户信息地址", [token], client, ct);

        string? FindTokenField(string name) => tokenFields.FindFirstValue(Envelopes.Select(envelope => envelope + name));
    }

    private static HttpRequestMessage BuildTokenRequest(IdentityProvider service, string secret, string returnUrl, string code, string verifier)
    {
        var parameters = new Dictionary<string, string?>
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["redirect_uri"] = returnUrl,
            [service.ClientIdParameter] = service.ClientId,
        };
        if (service.Pkce)
            parameters["code_verifier"] = verifier;
        if (secret.Length > 0 && service.Exchange != TokenExchange.Basic)
            parameters[service.SecretParameter] = secret;
        if (service.Exchange is TokenExchange.Get or TokenExchange.Query)
            return new(service.Exchange == TokenExchange.Get ? HttpMethod.Get : HttpMethod.Post, QueryHelpers.AddQueryString(service.TokenAddress, parameters));
        return new(HttpMethod.Post, service.TokenAddress)
        {
            Headers = { Authorization = service.Exchange == TokenExchange.Basic ? ClientSecretLine.BuildBasicHeader(service.ClientId, secret) : null },
            Content =
                service.Exchange == TokenExchange.Json
                    ? new StringContent(JsonSerializer.Serialize(parameters), Encoding.UTF8, "application/json")
                    : new FormUrlEncodedContent(parameters),
        };
    }

    private static async Task<IdentityFields> SendRequest(
        HttpRequestMessage request,
        string endpointName,
        string[] secrets,
        HttpClient client,
        CancellationToken ct
    )
    {
        request.Headers.Accept.Add(new("application/json"));
        using var answer = await client.SendAsync(request, ct);
        var parsedFields = ParseFields((await answer.Content.ReadAsStringAsync(ct)).Trim());
        var fields = new IdentityFields(parsedFields ?? [], secrets);
        return answer.IsSuccessStatusCode && parsedFields is not null
            ? fields
            : throw new AuthenticationFailureException(
                $"{endpointName}未给出结果（{(int)answer.StatusCode}）。{fields.DescribeError()}请核对地址、应用编号、密钥和调用方式。"
            );
    }

    private static List<(string, string)>? ParseFields(string text)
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
