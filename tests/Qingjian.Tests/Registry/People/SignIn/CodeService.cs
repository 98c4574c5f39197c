using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Registry.People.SignIn;

/// <summary>A mock of CAS and of plain OAuth 2.0 on loopback. The last part of an OAuth address names the only way in which it takes its parameters.</summary>
internal sealed class CodeService : IDisposable
{
    public const string Secret = "secret-of-the-test";

    private readonly ConcurrentDictionary<string, string> issued = new();
    private readonly WebApplication app;

    public CodeService()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        app = builder.Build();
        app.Run(Answer);
    }

    public string Address => app.Urls.Single();

    /// <summary>The JSON of the user, or the content of a CAS answer.</summary>
    public string Says { get; set; } = "";

    /// <summary>How it encodes what it says, and the content type that it claims.</summary>
    public (Encoding Encoding, string Type)? Writes { get; set; }

    public Task Start() => app.StartAsync();

    public void Dispose() => ((IDisposable)app).Dispose();

    private async Task Answer(HttpContext http)
    {
        var (request, query, answer, code) = (http.Request, http.Request.Query, http.Response, NewId.Make());
        switch (request.Path.Value!.Split('/')[1..])
        {
            case [_, "login"]:
                issued[code] = query["service"].ToString();
                answer.Redirect($"{query["service"]}&ticket={code}");
                break;
            case ["cas2", "serviceValidate"] or ["cas3", "p3", "serviceValidate"] when Redeem(query["ticket"].ToString(), query["service"].ToString()):
                await Write(answer, $"\n<serviceResponse xmlns='http://www.yale.edu/tp/cas'>{Says}</serviceResponse>");
                break;
            case ["authorize"]:
                issued[code] = $"{query["appid"]} {query["redirect_uri"]} {query["code_challenge"]}";
                answer.Redirect($"{query["redirect_uri"]}?code={code}&state={query["state"]}");
                break;
            case ["token", var way] when request.Method == (way == "get" ? "GET" : "POST"):
                await answer.WriteAsync(await Token(request, way));
                break;
            case ["user", "header"] when request.Headers.Authorization == "Bearer granted":
            case ["user", "query"] when query["access_token"] == "granted" && query["openid"] == "o1":
            case ["user", "form"] when (await request.ReadFormAsync())["access_token"] == "granted":
                await Write(answer, Says);
                break;
            default:
                answer.StatusCode = StatusCodes.Status404NotFound;
                break;
        }
    }

    private async Task Write(HttpResponse answer, string text)
    {
        answer.ContentType = Writes?.Type;
        await answer.Body.WriteAsync((Writes?.Encoding ?? Encoding.UTF8).GetBytes(text));
    }

    private async Task<string> Token(HttpRequest request, string way)
    {
        var given = way switch
        {
            "json" => (await request.ReadFromJsonAsync<Dictionary<string, string>>())!,
            "form" or "basic" => (await request.ReadFormAsync()).ToDictionary(each => each.Key, each => each.Value.ToString()),
            _ => request.Query.ToDictionary(each => each.Key, each => each.Value.ToString()),
        };
        var secret =
            way == "basic" ? Encoding.ASCII.GetString(Convert.FromBase64String($"{request.Headers.Authorization}"[6..])).Split(':')[1] : given["secret"];
        var challenge = Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(given["code_verifier"])));
        if (secret != Secret || !Redeem(given["code"], $"{given["appid"]} {given["redirect_uri"]} {challenge}"))
            return $$"""{"code":10002,"msg":"密钥{{secret}}不对"}""";
        return way switch
        {
            "get" => "access_token=granted&openid=o1",
            "json" => """{"code":200,"data":{"accessToken":"granted","openid":"o1"}}""",
            _ => """{"access_token":"granted"}""",
        };
    }

    private bool Redeem(string code, string purpose) => issued.TryRemove(code, out var meant) && meant == purpose;
}
