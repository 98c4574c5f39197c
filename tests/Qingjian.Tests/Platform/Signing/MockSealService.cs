using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.Utilities;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>A seal service that signs digests with SM2, by the protocol of docs/operate/signatures.md.</summary>
internal sealed class MockSealService : IAsyncDisposable
{
    public const string Token = "token-of-the-mock";
    private WebApplication app = null!;

    public StoredKey Key { get; set; } = StoredKey.Make(KeyAlgorithm.Sm2);
    public List<JsonElement> Asked { get; } = [];
    public RequestDelegate? Instead { get; set; }
    public string Address => $"{app.Urls.Single()}/sign";

    public Task Start()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        app = builder.Build();
        app.Run(http => (Instead ?? Answer)(http));
        return app.StartAsync();
    }

    public ValueTask DisposeAsync() => app.DisposeAsync();

    private async Task Answer(HttpContext http)
    {
        Asked.Add(await http.Request.ReadFromJsonAsync<JsonElement>());
        if (http.Request.Headers.Authorization != $"Bearer {Token}")
        {
            http.Response.StatusCode = 401;
            return;
        }
        var key = (ECPrivateKeyParameters)Key.Private;
        var (e, n) = (new BigInteger(1, Asked[^1].GetProperty("digest").GetBytesFromBase64()), key.Parameters.N);
        var k = new BigInteger(255, new SecureRandom());
        var r = e.Add(key.Parameters.G.Multiply(k).Normalize().AffineXCoord.ToBigInteger()).Mod(n);
        var s = key.D.Add(BigInteger.One).ModInverse(n).Multiply(k.Subtract(r.Multiply(key.D))).Mod(n);
        byte[] signature = [.. BigIntegers.AsUnsignedByteArray(32, r), .. BigIntegers.AsUnsignedByteArray(32, s)];
        await http.Response.WriteAsJsonAsync(new { signature });
    }
}
