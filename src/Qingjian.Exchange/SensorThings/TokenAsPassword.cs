using System.Buffers.Text;

namespace Qingjian.Exchange.SensorThings;

/// <summary>Clients of SensorThings often know nothing but a user name and a password. Here alone, the password may be a personal token.</summary>
internal static class TokenAsPassword
{
    public static Task UsePasswordAsToken(HttpContext http, RequestDelegate next)
    {
        if (!http.Request.Path.StartsWithSegments(ServeRequest.Root, StringComparison.OrdinalIgnoreCase))
            return next(http);
        // Many clients send their password only after a Basic challenge.
        http.Response.OnStarting(() =>
        {
            if (http.Response.StatusCode == StatusCodes.Status401Unauthorized)
                http.Response.Headers.WWWAuthenticate = "Basic realm=\"SensorThings\"";
            return Task.CompletedTask;
        });
        var headers = http.Request.Headers;
        if (
            headers.Authorization.ToString().Split(' ') is ["Basic", var coded]
            && Base64.IsValid(coded)
            && Encoding.ASCII.GetString(Convert.FromBase64String(coded)).Split(':', 2) is [_, var token]
        )
            headers.Authorization = $"Bearer {token}";
        return next(http);
    }
}
