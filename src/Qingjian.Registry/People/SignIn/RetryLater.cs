namespace Qingjian.Registry.People.SignIn;

/// <summary>Builds a 429 refusal with a Retry-After header.</summary>
internal static class RetryLater
{
    public static Refusal Refuse(HttpContext http, TimeSpan wait, Refusal why)
    {
        http.Response.Headers.RetryAfter = Math.Max(1, Math.Ceiling(wait.TotalSeconds)).ToString(CultureInfo.InvariantCulture);
        return why.WithStatus(StatusCodes.Status429TooManyRequests);
    }
}
