using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R24: 100 packets a second, 20 people and 2,000 silent connections for <c>QINGJIAN_SOAK_MINUTES</c>, half an hour unless it is set. Memory and
/// handles are judged from the second hour on, in a run of two hours or more.</summary>
[Collection(nameof(Alone))]
[Trait("run", "long")]
public sealed class SoakTests(ITestOutputHelper output)
{
    private const int PerSecond = 100,
        People = 20,
        Silent = 2_000;
    private static readonly string[] Pages = ["overview", "inbox?box=todo", "links", "orders", "sources", "readings/latest"];
    private static readonly string[] Settings =
    [
        // All people share one account, whose sessions would else end each other.
        "--SignIn:Demo=true",
        "--Gateway:MostPerAddress=3000",
        "--Gateway:FirstFrameWithin=7.00:00:00",
        "--Gateway:IdleWithin=7.00:00:00",
    ];

    private static readonly string[] Parts = ["objects", "sqlite", "native", "holes"];

    /// <param name="Held">MB of each of the <see cref="Parts"/>, which say where to look when <paramref name="Megabytes"/> grows.</param>
    /// <param name="Methods">Compiled so far: code grows whenever a job runs for the first time.</param>
    private sealed record Sample(double Hours, double Megabytes, double[] Held, double Methods, int Handles, double P99);

    [LongFact]
    public async Task Under_a_steady_load_nothing_is_lost_and_nothing_grows()
    {
        var length = TimeSpan.FromMinutes(int.Parse(Environment.GetEnvironmentVariable("QINGJIAN_SOAK_MINUTES") ?? "30", CultureInfo.InvariantCulture));
        using var folder = await DemoFolder.Make();
        await using var host = HostProcess.Start(folder.Path, Ports.Free(), Settings);
        await host.Ready();
        var silent = Enumerable.Range(0, Silent).Select(_ => new TcpClient(AddressFamily.InterNetwork)).ToList();
        foreach (var line in silent)
            await line.ConnectAsync(IPAddress.Loopback, host.GatewayPort);

        using var cancellation = new CancellationTokenSource();
        var waits = new ConcurrentQueue<TimeSpan>();
        var loggers = Checkout
            .Plants.Select(plant => new ResendingLogger(plant, host.GatewayPort, 0, 1, window: 1)
            {
                PerSecond = (double)PerSecond / Checkout.Plants.Count,
                Waited = waits.Enqueue,
            })
            .ToList();
        var sending = loggers.ConvertAll(logger => Task.Run(() => logger.Run(cancellation.Token)));
        var reading = Enumerable.Range(0, People).Select(seed => Read(host, new Random(seed), cancellation.Token)).ToList();
        List<Sample> samples;
        try
        {
            samples = await Watch(host, length, waits);
            loggers.ForEach(logger => logger.Draining = true);
            await Patience.Until(() => loggers.Sum(logger => logger.Waiting) == 0, "every packet answered in the end", () => host.Said);
            silent.Count(line => line.Client.Poll(0, SelectMode.SelectRead)).ShouldBe(0, "silent connections that were closed");
        }
        finally
        {
            await cancellation.CancelAsync();
            await Task.WhenAll(sending);
            silent.ForEach(line => line.Dispose());
        }
        output.WriteLine($"{loggers.Sum(logger => logger.Answered)} answers, {(await Task.WhenAll(reading)).Sum()} pages");
        (await host.Stop()).ShouldBe(0, host.Said);
        loggers.Sum(logger => logger.Cuts).ShouldBe(0, "connections of loggers that were cut");
        loggers.ShouldBeStoredOnceIn(folder.Path);
        Judge(samples, length);
    }

    private async Task<List<Sample>> Watch(HostProcess host, TimeSpan length, ConcurrentQueue<TimeSpan> waits)
    {
        List<Sample> samples = [];
        using var beat = new PeriodicTimer(TimeSpan.FromSeconds(Math.Min(60, length.TotalSeconds / 6)));
        for (var since = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(since) < length && await beat.WaitForNextTickAsync(); )
        {
            List<double> times = [];
            while (waits.TryDequeue(out var wait))
                times.Add(wait.TotalMilliseconds);
            var p99 = times.Order().Skip(times.Count * 99 / 100).FirstOrDefault(double.PositiveInfinity);
            var (hours, resident, handles) = (Stopwatch.GetElapsedTime(since).TotalHours, host.ResidentBytes() / 1e6, host.Handles());
            var told = await host.Metrics();
            var held = Array.ConvertAll(Parts, part => told[$"qingjian_memory_bytes{{part=\"{part}\"}}"] / 1e6);
            samples.Add(new(hours, resident, held, told["dotnet_jit_compiled_methods_total{}"], handles, p99));
            output.WriteLine($"{hours * 60:0.0} min: {resident:0.0} MB ({Say(held)}), {samples[^1].Methods} methods, {handles} handles, p99 {p99:0} ms");
        }
        return samples;
    }

    private void Judge(List<Sample> samples, TimeSpan length)
    {
        var warm = Math.Min(1, length.TotalHours / 2);
        var (first, later) = (samples.FindAll(each => each.Hours <= warm), samples.FindAll(each => each.Hours > warm));
        var (memory, handles) = (Slope(later, each => each.Megabytes), Slope(later, each => each.Handles));
        var slower = later.Average(each => each.P99) / first.Average(each => each.P99);
        output.WriteLine($"after {warm * 60:0.0} min: {memory:0.0} MB and {handles:0.0} handles more an hour, p99 {slower:0.00} times that before");
        var held = Parts.Select((_, part) => Slope(later, each => each.Held[part]));
        output.WriteLine($"more an hour: {Say(held)}; {Slope(later, each => each.Methods):0} methods");
        if (length < TimeSpan.FromHours(2))
            return;
        memory.ShouldBeLessThanOrEqualTo(1, "MB more an hour");
        handles.ShouldBeLessThanOrEqualTo(5, "handles more an hour");
    }

    private static string Say(IEnumerable<double> megabytes) => string.Join(", ", Parts.Zip(megabytes, (part, size) => $"{part} {size:0.0}"));

    // Least squares, by the hour.
    private static double Slope(List<Sample> samples, Func<Sample, double> of)
    {
        var middle = samples.Average(each => each.Hours);
        return samples.Sum(each => (each.Hours - middle) * of(each)) / samples.Sum(each => Math.Pow(each.Hours - middle, 2));
    }

    // Somebody turns to another page every ten seconds or so, and signs in anew each hour.
    private static async Task<int> Read(HostProcess host, Random chance, CancellationToken ct)
    {
        var pages = 0;
        while (await Paused())
        {
            using var desk = await Desk.Of("jiankong", host);
            do await desk.Get($"/api/{Pages[chance.Next(Pages.Length)]}");
            while (++pages % 360 != 0 && await Paused());
        }
        return pages;

        async Task<bool> Paused()
        {
            await Task.Delay(chance.Next(20_000), ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return !ct.IsCancellationRequested;
        }
    }
}
