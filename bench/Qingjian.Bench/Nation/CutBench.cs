using System.Diagnostics;
using System.Globalization;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>After a cut line every logger sends all that it has kept, as fast as it is answered, while its live packets go on. The clock runs from 14:05,
/// and the jobs run by themselves.</summary>
internal static class CutBench
{
    /// <param name="args">Store, outfalls, and the hours of the cut if not six.</param>
    public static async Task<int> Run(string[] args)
    {
        var (outfalls, hours) = (IngestLoad.Int(args[2]), args.Length > 3 ? IngestLoad.Int(args[3]) : 6);
        using var ground = new Ground(args[1]);
        var now = BeijingTime.ClockOf(DateTimeOffset.UtcNow).Date.AddDays(-1).AddHours(14).AddMinutes(5);
        var clock = new ShiftedClock { Behind = DateTimeOffset.UtcNow - BeijingTime.InstantOf(now) };
        await using var land = await Land.Open(ground, outfalls, 0, clock, scheduled: true);
        using var loggers = new LoggerLines(land.Front.Gateway.Port, outfalls);
        var kept = Kept(now.Date.AddHours(now.Hour - hours), hours).ToList();
        var (before, watch, packets) = (ground.Processor.Now, Stopwatch.StartNew(), (double)kept.Count * outfalls);
        var sending = loggers.Send(kept, clock.Behind, progress => Report(progress.Answered, progress.Live));
        var lag = LongestLag(land, sending);
        await sending;
        var answered = watch.Elapsed.TotalSeconds;
        var settling = land.Settle();
        while (await Task.WhenAny(settling, Task.Delay(TimeSpan.FromMinutes(1))) != settling)
            await Report(packets, null);
        await settling;
        var (judged, cost) = (watch.Elapsed.TotalSeconds, (ground.Processor.Now - before) * (1e6 / packets));
        var (live, made, longest) = (await loggers.Send([]), await land.Made(), await lag);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                cut {ground.Store}, {outfalls:N0} outfalls, {hours} h: {packets:N0} packets
                  answered after {answered:0} s ({packets / answered:N0}/s), judged after {judged:0} s
                  {made.Hours:N0} of {hours * outfalls:N0} hours judged, {made.Orders} orders
                  processor a packet: program {cost.Own:0} us, PostgreSQL {cost.Servers:0} us, loggers {loggers.Spent * 1e6 / packets:0} us
                  {live.Packets:N0} live packets meanwhile, all answered: p50 {live.P50:0} ms, p99 {live.P99:0} ms, longest {live.Max:0} ms
                  an answered packet was among the readings within {longest:0} s
                """
            )
        );
        return made.Hours == hours * outfalls ? 0 : 1;

        // So that a run which is stopped early still tells its rate.
        async Task Report(double done, LoggerLines.Waits? waits)
        {
            var (seconds, spent, behind) = (watch.Elapsed.TotalSeconds, ground.Processor.Now - before, await land.SoFar());
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"  {seconds, 5:0} s: {done:N0} answered ({done / seconds:N0}/s), {behind.Hours:N0} hours judged, {behind.FactsWaiting:N0} events wait; "
                        + $"processor s: program {spent.Own:0}, PostgreSQL {spent.Servers:0}, loggers {loggers.Spent:0}{waits?.P99:'; live p99 '0' ms'}"
                )
            );
        }
    }

    // Seconds, of a sample every five.
    private static async Task<double> LongestLag(Land land, Task sending)
    {
        List<Task<double>> samples = [];
        do samples.Add(Sample());
        while (await Task.WhenAny(sending, Task.Delay(TimeSpan.FromSeconds(5))) != sending);
        return (await Task.WhenAll(samples)).Max();

        async Task<double> Sample()
        {
            var watch = Stopwatch.StartNew();
            await land.Filled();
            return watch.Elapsed.TotalSeconds;
        }
    }

    private static IEnumerable<LoggerLines.Upload> Kept(DateTime begin, int hours)
    {
        for (var at = begin.AddMinutes(1); at <= begin.AddHours(hours); at = at.AddMinutes(1))
        {
            yield return new(2011, at);
            if (at.Minute % 10 == 0)
                yield return new(2051, at.AddMinutes(-10));
            if (at.Minute == 0)
                yield return new(2061, at.AddHours(-1));
        }
    }
}
