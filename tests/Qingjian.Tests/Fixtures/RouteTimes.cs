using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;

namespace Qingjian.Tests.Fixtures;

/// <summary>Appends the time of each successful request to the file that <c>QINGJIAN_ROUTE_TIMES</c> names, for <c>bench/features.mjs</c>. Without that
/// variable it does nothing.</summary>
internal sealed class RouteTimes(IConfiguration settings) : IStartupFilter
{
    public static readonly string? File = Environment.GetEnvironmentVariable("QINGJIAN_ROUTE_TIMES");

    private static readonly TextWriter? Lines = string.IsNullOrEmpty(File)
        ? null
        : TextWriter.Synchronized(new StreamWriter(File, append: true) { AutoFlush = true });

    /// <summary>Method and pattern of a request that has succeeded; otherwise null.</summary>
    public static string? NameOf(HttpContext http) =>
        http.Response.StatusCode < 400 && http.GetEndpoint() is RouteEndpoint endpoint ? $"{http.Request.Method}\t{endpoint.RoutePattern.RawText}" : null;

    public static void Write(string store, string route, TimeSpan taken) => Lines?.WriteLine($"{store}\t{route}\t{(long)taken.TotalMicroseconds}");

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => Lines is null ? next : app => next(app.Use(Time));

    private async Task Time(HttpContext http, RequestDelegate rest)
    {
        var began = Stopwatch.GetTimestamp();
        await rest(http);
        if (NameOf(http) is { } route)
            Write(settings["Storage:Kind"] == "Postgres" ? "PostgreSQL" : "SQLite", route, Stopwatch.GetElapsedTime(began));
    }
}
