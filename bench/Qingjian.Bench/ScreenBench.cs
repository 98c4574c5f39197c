using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Bench;

/// <summary>All that the command screen asks for at once, over HTTP, with a day of hours behind every logger.</summary>
internal static class ScreenBench
{
    private const int Rounds = 30;
    private static readonly string[] Blocks = ["area", "outlets", "supervision", "matters", "cases", "pressing"];

    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 3_000).GetAwaiter().GetResult();

    private static async Task<int> Measure(int loggers)
    {
        await using var installation = await CrowdInstallation.Open(loggers, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        var (store, now) = (installation.Services.GetRequiredService<IReadingStore>(), installation.Clock.GetUtcNow());
        var clock = BeijingTime.ClockOf(now);
        for (var back = 24; back > 0; back--)
        {
            var hour = clock.Date.AddHours(clock.Hour - back);
            store.Write([.. installation.Plants.Select(plant => DeskBench.Reading(plant, PeriodKind.Hour, hour))], store.Cursor, now.ToUnixTimeMilliseconds());
        }
        using var wall = await installation.As(Role.EnforcementLead);
        var times = new List<double>();
        for (var round = -5; round < Rounds; round++)
        {
            var watch = Stopwatch.StartNew();
            await Task.WhenAll(Blocks.Select(block => wall.GetStringAsync($"/api/screen/{block}")));
            if (round >= 0)
                times.Add(watch.Elapsed.TotalMilliseconds);
        }
        times.Sort();
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"command screen, {loggers} loggers: its six requests side by side p50 {Quantile.Of(times, 0.5):0} ms, longest {times[^1]:0} ms (limit 1,000 ms)"
            )
        );
        return 0;
    }
}
