using System.Collections.Concurrent;
using System.IO.Compression;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Net.Http.Headers;
using Microsoft.OpenApi;

namespace Qingjian.Host.Interface;

/// <summary>Anybody may ask for a description, and making it takes half a minute. So the one that the build wrote is served; where the
/// build wrote none, it is made for whoever asks first. Either is kept.</summary>
internal sealed class CachedDocument
{
    private readonly ConcurrentDictionary<string, Lazy<Task<DocumentBytes>>> cached = new();

    public async Task<IResult> Serve(string name, HttpContext http)
    {
        var (request, response) = (http.Request, http.Response);
        var provider = http.RequestServices.GetRequiredKeyedService<IOpenApiDocumentProvider>(name);
        var (plain, packed, digest) = await cached
            .GetOrAdd(name, _ => new(() => Task.Run(() => LoadDocument(name, provider))))
            .Value.WaitAsync(http.RequestAborted);
        var acceptsGzip = request.GetTypedHeaders().AcceptEncoding.Any(each => each.Value == "gzip" && each.Quality != 0);
        (response.Headers.Vary, response.Headers.CacheControl) = (HeaderNames.AcceptEncoding, "no-cache");
        if (acceptsGzip)
            response.Headers.ContentEncoding = "gzip";
        return TypedResults.Bytes(acceptsGzip ? packed : plain, "application/json; charset=utf-8", entityTag: new($"\"{digest}\"", isWeak: true));
    }

    private static async Task<DocumentBytes> LoadDocument(string name, IOpenApiDocumentProvider provider)
    {
        var prebuiltPath = Path.Combine(AppContext.BaseDirectory, name == InterfaceDescription.Name ? "openapi.json" : $"openapi_{name}.json");
        var plain = File.Exists(prebuiltPath) ? await File.ReadAllBytesAsync(prebuiltPath) : await GenerateJson(provider);
        using var packed = new MemoryStream();
        await using (var zip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
            await zip.WriteAsync(plain);
        return new(plain, packed.ToArray(), Convert.ToHexStringLower(SHA256.HashData(plain), 0, 16));
    }

    private static async Task<byte[]> GenerateJson(IOpenApiDocumentProvider provider)
    {
        var document = await provider.GetOpenApiDocumentAsync();
        using var plain = new MemoryStream();
        await using (var text = new StreamWriter(plain, leaveOpen: true))
            document.SerializeAsV31(new OpenApiJsonWriter(text, new OpenApiJsonWriterSettings { Terse = true }));
        return plain.ToArray();
    }

    private sealed record DocumentBytes(byte[] Plain, byte[] Packed, string Digest);
}
