using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Registry.People.SignIn;

/// <summary>An identity service on loopback: it signs in whoever the test names, checks secret and PKCE, and answers as badly as it is told to.</summary>
internal sealed class CityIdentity : IDisposable
{
    public const string Client = "qingjian",
        Secret = "secret+of:the test";

    private readonly ConcurrentDictionary<string, (string Challenge, string Nonce)> codes = new();
    private readonly ConcurrentDictionary<string, Dictionary<string, StringValues>> pushed = new();
    private readonly WebApplication app;
    private ECDsa key = NewKey();
    private string keyId = NewId.Make();

    public CityIdentity()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        app = builder.Build();
        app.Run(Answer);
    }

    public string Issuer => app.Urls.Single();
    public string Subject { get; set; } = "";

    /// <summary>away, slow, renamed, unknown-client, denied, unsigned or forged; null for none.</summary>
    public string? Fault { get; set; }

    /// <summary>It takes only requests that were pushed to it before (RFC 9126).</summary>
    public bool WantsPush { get; set; }

    /// <summary>It takes the secret in the form alone, and says so; else in the header alone.</summary>
    public bool SecretInForm { get; set; }

    /// <summary>Claims in the place of the right ones.</summary>
    public Dictionary<string, object> Claims { get; } = [];

    public Task Start() => app.StartAsync();

    public void ChangeKey() => (key, keyId) = (NewKey(), NewId.Make());

    public void Dispose()
    {
        ((IDisposable)app).Dispose();
        key.Dispose();
    }

    private async Task Answer(HttpContext http)
    {
        var (given, answer, point) = (http.Request.Query, http.Response, key.ExportParameters(false).Q);
        var query = new QueryCollection(WantsPush ? pushed.GetValueOrDefault(given["request_uri"].ToString()) ?? [] : given.ToDictionary());
        if (Fault == "slow")
            await Task.Delay(Timeout.Infinite, http.RequestAborted);
        else if (Fault == "away")
            http.Abort();
        else if (http.Request.Path == "/.well-known/openid-configuration")
            await answer.WriteAsJsonAsync(Description());
        else if (http.Request.Method == "POST" && !await IsClient(http.Request))
            answer.StatusCode = StatusCodes.Status401Unauthorized;
        else if (http.Request.Path == "/push")
        {
            var name = $"urn:ietf:params:oauth:request_uri:{NewId.Make()}";
            (pushed[name], answer.StatusCode) = (http.Request.Form.ToDictionary(), StatusCodes.Status201Created);
            await answer.WriteAsJsonAsync(new { request_uri = name, expires_in = 60 });
        }
        else if (http.Request.Path == "/keys")
            await answer.WriteAsJsonAsync(
                new
                {
                    keys = new[]
                    {
                        new
                        {
                            kty = "EC",
                            use = "sig",
                            crv = "P-256",
                            kid = keyId,
                            x = Base64Url.EncodeToString(point.X),
                            y = Base64Url.EncodeToString(point.Y),
                        },
                    },
                }
            );
        else if (http.Request.Path == "/authorize" && query["code_challenge_method"] == "S256" && query["response_type"] == "code")
        {
            var code = NewId.Make();
            codes[code] = (query["code_challenge"]!, query["nonce"]!);
            answer.Redirect($"{query["redirect_uri"]}?state={query["state"]}&{(Fault == "denied" ? "error=access_denied" : $"code={code}")}");
        }
        else
        {
            var form = await http.Request.ReadFormAsync();
            var proof = Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(form["code_verifier"].ToString())));
            if (codes.TryRemove(form["code"].ToString(), out var asked) && asked.Challenge == proof)
                await answer.WriteAsJsonAsync(
                    new
                    {
                        token_type = "Bearer",
                        access_token = "unused",
                        id_token = Token(asked.Nonce),
                    }
                );
            else
                answer.StatusCode = StatusCodes.Status400BadRequest;
        }
    }

    private Dictionary<string, object> Description()
    {
        Dictionary<string, object> said = new()
        {
            ["issuer"] = Fault == "renamed" ? $"{Issuer}/other" : Issuer,
            ["authorization_endpoint"] = $"{Issuer}/authorize",
            ["token_endpoint"] = $"{Issuer}/token",
            ["jwks_uri"] = $"{Issuer}/keys",
        };
        if (WantsPush)
            said["pushed_authorization_request_endpoint"] = $"{Issuer}/push";
        if (SecretInForm)
            said["token_endpoint_auth_methods_supported"] = new List<string> { "client_secret_post" };
        return said;
    }

    private async Task<bool> IsClient(HttpRequest request) =>
        Fault != "unknown-client"
        && ($"{(await request.ReadFormAsync())["client_secret"]}", $"{request.Headers.Authorization}")
            == (SecretInForm ? (Secret, "") : ("", $"Basic {Convert.ToBase64String("qingjian:secret%2Bof%3Athe%20test"u8)}"));

    private string Token(string nonce)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        Dictionary<string, object> claims = new()
        {
            ["iss"] = Issuer,
            ["aud"] = Client,
            ["sub"] = Subject,
            ["name"] = "王某",
            ["role"] = "securityAdministrator",
            ["nonce"] = nonce,
            ["iat"] = now,
            ["exp"] = now + 300,
        };
        foreach (var (name, value) in Claims)
            claims[name] = value;
        var text = $"{Part(new { alg = Fault == "unsigned" ? "none" : "ES256", kid = keyId })}.{Part(claims)}";
        using var foreign = NewKey();
        return $"{text}.{(Fault == "unsigned" ? "" : Base64Url.EncodeToString((Fault == "forged" ? foreign : key).SignData(Encoding.ASCII.GetBytes(text), HashAlgorithmName.SHA256)))}";

        static string Part(object content) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(content));
    }

    private static ECDsa NewKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);
}
