using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Qingjian.Host;

/// <summary>Input limits of HTTP. Uploads raise the body limit for themselves, and open routes have a small one.</summary>
internal static class HttpLimits
{
    public static void Apply(KestrelServerOptions kestrel)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxRequestHeadersTotalSize = 32 << 10;
        // Far above the limit of BodyLimits, which refuses with a message. The web server itself would answer with an empty 414.
        kestrel.Limits.MaxRequestLineSize = 512 << 10;
        kestrel.Limits.MaxRequestBodySize = 32 << 20;
        kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(15);
        kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(240, TimeSpan.FromSeconds(5));
    }
}
