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
    private static readonly TextWriter? Lines = Environment.GetEnvironmentVariable("QINGJIAN_ROUTE_TIMES") is { Length: > 0 } file
        ? TextWriter.Synchronized(new StreamWriter(file, append: true) { AutoFlush = true })
        : null;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => Lines is null ? next : app => next(app.Use(Time));

    private async Task Time(HttpContext http, RequestDelegate rest)
    {
        var began = Stopwatch.GetTimestamp();
        await rest(http);
        var (taken, store) = (Stopwatch.GetElapsedTime(began), settings["Storage:Kind"] == "Postgres" ? "PostgreSQL" : "SQLite");
        if (http.Response.StatusCode < 400 && http.GetEndpoint() is RouteEndpoint endpoint)
            await Lines!.WriteLineAsync($"{store}\t{http.Request.Method}\t{endpoint.RoutePattern.RawText}\t{(long)taken.TotalMicroseconds}");
    }
}
