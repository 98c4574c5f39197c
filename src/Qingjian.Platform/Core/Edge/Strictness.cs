using Microsoft.Extensions.Configuration;

namespace Qingjian.Platform.Edge;

/// <summary>Whom the statutory guards bind that came after a release. A program written before them gets through, and the file shows what it lacks. They
/// bind every request that bears <see cref="Header"/>, as those of the pages do, and all requests once <see cref="Switch"/> is on.</summary>
public static class Strictness
{
    /// <summary>A request that asks for all guards, present and later ones, bears this header with any value.</summary>
    public const string Header = "X-Strict";

    /// <summary>The setting that binds all callers.</summary>
    public const string Switch = "Guards:BindAll";

    internal static bool Of(HttpContext http) =>
        http.Request.Headers.ContainsKey(Header) || http.RequestServices.GetRequiredService<IConfiguration>().GetValue<bool>(Switch);
}
