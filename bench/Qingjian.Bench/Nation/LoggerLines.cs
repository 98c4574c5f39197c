using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Qingjian.Simulator.Loggers;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>The loggers of a <see cref="Land"/>, in a process of their own so that their cost is not the product's. They share 500 connections.</summary>
internal sealed class LoggerLines(int port, int outfalls) : IDisposable
{
    private const int MaxLines = 500;

    // The first places have the stories of the demo city.
    private const int FirstPlace = 1000;

    private readonly Process process = Process.Start(
        new ProcessStartInfo(Environment.ProcessPath!, ["nation-load", $"{port}", $"{outfalls}"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            // They share the cores with what is measured, so an answer is handled by the thread that receives it.
            Environment =
            {
                ["DOTNET_gcServer"] = "0",
                ["DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS"] = "1",
                ["DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT"] = "1",
            },
        }
    )!;

    /// <param name="Command">CN.</param>
    /// <param name="Start">Of the period, Beijing clock.</param>
    internal sealed record Upload(int Command, DateTime Start);

    /// <param name="Uploads">What each logger is to send.</param>
    /// <param name="Live">Each sends a real-time packet a minute meanwhile, and up to the next order, on a clock that is so far behind.</param>
    private sealed record Order(IReadOnlyList<Upload> Uploads, TimeSpan? Live);

    /// <summary>Waits of the live packets so far, in milliseconds.</summary>
    internal sealed record Waits(int Packets, double P50, double P99, double Max);

    /// <param name="Answered">Of the uploads of the order.</param>
    /// <param name="Live">Since the start.</param>
    /// <param name="Done">Whether these are all.</param>
    internal sealed record Progress(long Answered, Waits Live, bool Done);

    /// <summary>Seconds of processor time that they have used.</summary>
    public double Spent
    {
        get
        {
            process.Refresh();
            return process.TotalProcessorTime.TotalSeconds;
        }
    }

    /// <summary>Returns when all are answered; until then it reports once a minute.</summary>
    public async Task<Waits> Send(IReadOnlyList<Upload> uploads, TimeSpan? live = null, Func<Progress, Task>? report = null)
    {
        await process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(new Order(uploads, live)));
        while (true)
        {
            var progress = JsonSerializer.Deserialize<Progress>(
                await process.StandardOutput.ReadLineAsync() ?? throw new IOException("The loggers have given up.")
            )!;
            if (report is not null)
                await report(progress);
            if (progress.Done)
                return progress.Live;
        }
    }

    public void Dispose()
    {
        process.StandardInput.Close();
        process.WaitForExit();
        process.Dispose();
    }

    /// <summary>The other process.</summary>
    public static async Task<int> Run(string[] args)
    {
        var (gateway, count) = (int.Parse(args[1], CultureInfo.InvariantCulture), int.Parse(args[2], CultureInfo.InvariantCulture));
        var (waits, orders) = (new ConcurrentBag<double>(), 0);
        var (lines, living) = (new List<(Link Link, List<int> Places)>(), new List<Task>());
        while (await Console.In.ReadLineAsync() is { } text)
        {
            var (order, number) = (JsonSerializer.Deserialize<Order>(text)!, Interlocked.Increment(ref orders));
            await Task.WhenAll(living);
            // A jump of the program's clock closes the connections as idle.
            if (lines.Count == 0 || lines.Exists(line => line.Link.IsClosed))
            {
                foreach (var line in lines)
                    await line.Link.DisposeAsync();
                lines.Clear();
                foreach (var places in Enumerable.Range(0, count).GroupBy(place => place % MaxLines))
                    lines.Add((await Link.Open("127.0.0.1", gateway, null, default), [.. places]));
            }
            living = order.Live is { } behind
                ? lines.ConvertAll(line => Live(line.Link, line.Places, count, behind, waits, () => Volatile.Read(ref orders) == number))
                : [];
            var answered = 0L;
            var sending = Task.WhenAll(
                lines.Select(async line =>
                {
                    foreach (var upload in order.Uploads)
                    foreach (var place in line.Places)
                    {
                        await Send(line.Link, place, upload);
                        Interlocked.Increment(ref answered);
                    }
                })
            );
            while (await Task.WhenAny(sending, Task.Delay(TimeSpan.FromMinutes(1))) != sending)
                Report(done: false);
            // Never on the thread of the sockets: reading the next order blocks.
            await sending.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            Report(done: true);

            void Report(bool done)
            {
                var sorted = waits.ToArray().Order().ToList();
                var live = new Waits(sorted.Count, Quantile.Of(sorted, 0.5), Quantile.Of(sorted, 0.99), Quantile.Of(sorted, 1));
                Console.WriteLine(JsonSerializer.Serialize(new Progress(Interlocked.Read(ref answered), live, done)));
            }
        }
        return 0;
    }

    // The wait counts from when a packet should have left.
    private static async Task Live(Link link, List<int> places, int count, TimeSpan behind, ConcurrentBag<double> waits, Func<bool> wanted)
    {
        var watch = Stopwatch.StartNew();
        for (var minute = 0; ; minute++)
            foreach (var place in places)
            {
                var due = TimeSpan.FromMinutes(minute + (double)place / count);
                while (wanted() && due - watch.Elapsed is { Ticks: > 0 } left)
                    await Task.Delay(TimeSpan.FromMilliseconds(Math.Clamp(left.TotalMilliseconds, 1, 1000)));
                if (!wanted())
                    return;
                await Send(link, place, new(2011, BeijingTime.ClockOf(DateTimeOffset.UtcNow - behind)));
                waits.Add((watch.Elapsed - due).TotalMilliseconds);
            }
    }

    // One outfall in a hundred is far over its limit in every hour.
    private static async Task Send(Link link, int place, Upload upload)
    {
        var (uploads, change) = (new Uploads(CrowdInstallation.PlantAt(place), FirstPlace + place), upload.Command == 2061 && place % 100 == 0 ? 40 : 1);
        if (!await CrowdInstallation.Send(link, uploads, upload.Command, upload.Start, change))
            throw new IOException($"Packet {upload.Command} of logger {place} was not answered.");
    }
}
