using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Vocabulary;

namespace Qingjian.Bench;

/// <summary>A tracing from the request to its report, over HTTP, among outfalls that lie evenly over a square around the station.</summary>
internal static class TracingBench
{
    private const int Rounds = 20,
        Stations = 20,
        OutfallHours = 84,
        StationHours = 200;

    /// <summary>The side of the square in kilometres: a small city.</summary>
    private const double Side = 80;
    private static readonly Coordinates Middle = new(109.94, 33.87);

    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 2_500).GetAwaiter().GetResult();

    private static async Task<int> Measure(int outfalls)
    {
        await using var installation = await CrowdInstallation.Open(outfalls, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        var near = await Spread(installation);
        var (store, now) = (installation.Services.GetRequiredService<IReadingStore>(), installation.Clock.GetUtcNow());
        var hour = BeijingTime.ClockOf(now).Date.AddHours(BeijingTime.ClockOf(now).Hour);
        foreach (var at in Enumerable.Range(-OutfallHours, OutfallHours).Select(back => hour.AddHours(back)))
            store.Write([.. installation.Plants.Select(plant => DeskBench.Reading(plant, PeriodKind.Hour, at))], store.Cursor, now.ToUnixTimeMilliseconds());
        using var engineer = await installation.As(Role.MonitoringEngineer);
        var end = BeijingTime.InstantOf(hour);
        var times = new List<double>();
        var sites = new List<string>();
        for (var number = 0; number < Stations; number++)
            sites.Add(await Station(engineer, number, end));
        for (var round = 0; round < Rounds; round++)
        {
            var watch = Stopwatch.StartNew();
            var asked = new
            {
                siteId = sites[round % Stations],
                factor = "a34004",
                from = end.AddHours(-12),
                until = end.AddHours(-6),
            };
            await engineer.GetStringAsync($"/api/tracings/{await Made(engineer, "/api/tracings", asked)}/report");
            times.Add(watch.Elapsed.TotalMilliseconds);
        }
        var first = times[0];
        times.Sort();
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"tracing, {outfalls} outfalls, {near} near: p50 {Quantile.Of(times, 0.5):0} ms, longest {times[^1]:0} ms, first {first:0} ms (limit 1,000 ms)"
            )
        );
        return 0;
    }

    /// <returns>How many lie in reach of the stations.</returns>
    private static async Task<int> Spread(CrowdInstallation installation)
    {
        await using var scope = installation.Services.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<RegistryDb>();
        var firms = await db.Enterprises.ToListAsync();
        var across = (int)Math.Ceiling(Math.Sqrt(firms.Count));
        foreach (var (number, firm) in firms.Index())
            (firm.Longitude, firm.Latitude) = (Middle.Longitude + Off(number % across) / 92.3, Middle.Latitude + Off(number / across) / 111.2);
        await db.Commit(new AuditRecord("bench.place", "source", "all", "布置位置"), default);
        return firms.Count(firm => Middle.MetresTo(new(firm.Longitude!.Value, firm.Latitude!.Value)) <= 15_000);

        double Off(int place) => Side * ((place + 0.5) / across - 0.5);
    }

    // The wind turns all round during the rise, so that every outfall in reach is weighed; fine dust has three causes.
    private static async Task<string> Station(HttpClient engineer, int number, DateTimeOffset end)
    {
        var site = new
        {
            code = $"B{number}",
            name = $"测量站{number}",
            kind = "air",
            level = "city",
            division = "611002",
            Middle.Longitude,
            Middle.Latitude,
        };
        var id = await Made(engineer, "/api/sites", site);
        var rows = Enumerable
            .Range(1, StationHours)
            .Select(back => new
            {
                at = end.AddHours(-back),
                values = new Dictionary<string, double>
                {
                    ["a34004"] = back is > 6 and <= 12 ? 160 : 30 + back % 7,
                    ["a01007"] = 1.5,
                    ["a01008"] = back * 60 % 360,
                },
            });
        (await engineer.PostAsJsonAsync($"/api/sites/{id}/values", new { rows })).EnsureSuccessStatusCode();
        return id;
    }

    private static async Task<string> Made(HttpClient who, string path, object body)
    {
        using var answer = (await who.PostAsJsonAsync(path, body)).EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }
}
