using System.Diagnostics;
using System.Globalization;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>After a cut line every logger sends all that it has kept, as fast as it is answered, while its live packets go on. The clock runs from 14:05,
/// and the jobs run by themselves.</summary>
internal static class CutBench
{
    private const int Hours = 6;

    /// <param name="args">Store, outfalls.</param>
    public static async Task<int> Run(string[] args)
    {
        var outfalls = IngestLoad.Int(args[2]);
        using var ground = new Ground(args[1]);
        var now = BeijingTime.ClockOf(DateTimeOffset.UtcNow).Date.AddDays(-1).AddHours(14).AddMinutes(5);
        var clock = new ShiftedClock { Behind = DateTimeOffset.UtcNow - BeijingTime.InstantOf(now) };
        await using var land = await Land.Open(ground, outfalls, 0, clock, scheduled: true);
        using var loggers = new LoggerLines(land.Front.Gateway.Port, outfalls);
        var kept = Kept(now.Date.AddHours(now.Hour - Hours)).ToList();
        var (before, watch, packets) = (ground.Processor.Now, Stopwatch.StartNew(), (double)kept.Count * outfalls);
        var sending = loggers.Send(kept, live: clock.Behind);
        var lag = LongestLag(land, sending);
        await sending;
        var answered = watch.Elapsed.TotalSeconds;
        await land.Settle();
        var (judged, cost) = (watch.Elapsed.TotalSeconds, (ground.Processor.Now - before) * (1e6 / packets));
        var (live, made, longest) = (await loggers.Send([]), await land.Made(), await lag);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                cut {ground.Store}, {outfalls:N0} outfalls, {Hours} h: {packets:N0} packets
                  answered after {answered:0} s ({packets / answered:N0}/s), judged after {judged:0} s
                  {made.Hours:N0} of {Hours
                    * outfalls:N0} hours judged, {made.Orders} orders; processor a packet: program {cost.Own:0} us, PostgreSQL {cost.Servers:0} us
                  {live.Packets:N0} live packets meanwhile, all answered: p50 {live.P50:0} ms, p99 {live.P99:0} ms, longest {live.Max:0} ms
                  an answered packet was among the readings within {longest:0} s
                """
            )
        );
        return made.Hours == Hours * outfalls ? 0 : 1;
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

    private static IEnumerable<LoggerLines.Upload> Kept(DateTime begin)
    {
        for (var at = begin.AddMinutes(1); at <= begin.AddHours(Hours); at = at.AddMinutes(1))
        {
            yield return new(2011, at);
            if (at.Minute % 10 == 0)
                yield return new(2051, at.AddMinutes(-10));
            if (at.Minute == 0)
                yield return new(2061, at.AddHours(-1));
        }
    }
}
