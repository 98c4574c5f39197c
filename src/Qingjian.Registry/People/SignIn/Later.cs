namespace Qingjian.Registry.People.SignIn;

/// <summary>429 that says when to come again.</summary>
internal static class Later
{
    public static Refusal Answer(HttpContext http, TimeSpan wait, Refusal why)
    {
        http.Response.Headers.RetryAfter = Math.Max(1, Math.Ceiling(wait.TotalSeconds)).ToString(CultureInfo.InvariantCulture);
        return why.WithStatus(StatusCodes.Status429TooManyRequests);
    }
}
