using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Line.Readings;
using Qingjian.Platform.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>A year of hours of as many outfalls as make a number of readings: their size, the product's own questions to them, and letting half of them go
/// while packets come. A reading is one factor of one hour, with its least, mean, greatest and converted values.</summary>
internal static class BillionBench
{
    private const int Hours = 365 * 24,
        Times = 25,
        Rate = 5000;

    /// <param name="args">Store, readings.</param>
    public static async Task<int> Run(string[] args)
    {
        var outfalls = (int)Math.Ceiling(double.Parse(args[2], CultureInfo.InvariantCulture) / Hours / Archive.Factors);
        var now = BeijingTime.ClockOf(DateTimeOffset.UtcNow);
        var first = now.Date.AddHours(now.Hour - Hours);
        using var ground = new Ground(args[1]);
        var (before, watch, rows) = (ground.Processor.Now, Stopwatch.StartNew(), (double)outfalls * Hours);
        Archive.Write(ground, outfalls, first, Hours);
        var (seconds, cost) = (watch.Elapsed.TotalSeconds, ground.Processor.Now - before);
        long bytes;
        using (var store = ground.OpenReadings())
            bytes = store.BytesOnDisk();
        Say($"billion {ground.Store}: {rows * Archive.Factors:N0} readings of {outfalls:N0} outfalls loaded in {seconds:0} s, {cost.Sum:0} s of processor");
        Say($"  {bytes / 1e6:N0} MB: {bytes / rows / Archive.Factors:0.0} bytes a reading (goal 12), {bytes / rows / Archive.Numbers:0.0} a number");
        await Ask(ground, outfalls, first);
        await Retain(ground, first.AddMonths(6));
        return 0;
    }

    private static async Task Ask(Ground ground, int outfalls, DateTime first)
    {
        await using var land = await Land.Open(ground, outfalls, 0, new ShiftedClock(), scheduled: false);
        using var person = await land.Front.As(Role.MonitoringEngineer);
        var (outlets, year, month) = (land.Front.OutletIds, $"kind=hour&from={At(0)}", $"kind=hour&from={At(3)}&to={At(4)}");
        await Time("one outfall-year of hours, ten factors (goal 0.3 s)", n => $"series?outlet={Outlet(n)}&{year}", answer => answer["factors"]![0]!["points"]);
        await Time(
            "a month of twelve outfalls, two converted factors (goal 3 s)",
            n => $"together?outlets={string.Join(',', Enumerable.Range(n * 12, 12).Select(Outlet))}&codes=a21026,a21002&value=converted&{month}",
            answer => answer[0]!["series"]!["factors"]![0]!["points"]
        );
        await Time(
            "all outfalls by area, medium, state and name (goal 3 s)",
            _ => $"latest?division=611000&medium=air&state=within&q={CrowdHouse.NamePrefix}&size=50",
            answer => answer["items"]
        );

        string At(int months) => Uri.EscapeDataString($"{BeijingTime.InstantOf(first.AddMonths(months)):O}");

        string Outlet(int number) => outlets[number * 37 % outlets.Count];

        // Other outfalls each time, so that their rows were not just read.
        async Task Time(string what, Func<int, string> path, Func<JsonNode, JsonNode?> found)
        {
            var taken = new List<(double Seconds, double Processor)>();
            for (var time = 0; time <= Times; time++)
            {
                var (before, watch) = (ground.Processor.Now, Stopwatch.StartNew());
                using var answer = await person.GetAsync($"/api/readings/{path(time)}");
                taken.Add((watch.Elapsed.TotalSeconds, (ground.Processor.Now - before).Sum));
                if (found(await Asking.Read(answer)) is not JsonArray { Count: > 0 })
                    throw new InvalidOperationException($"Nothing was found: {what}");
            }
            var (seconds, processor) = taken.Skip(1).Order().ElementAt(Times / 2);
            Say($"  {what}: {seconds:0.00} s, {processor:0.00} s of processor; the first {taken[0].Seconds:0.00} s");
        }
    }

    private static async Task Retain(Ground ground, DateTime before)
    {
        using var raw = ground.OpenRaw();
        using var readings = ground.OpenReadings();
        var dropping = Task.Run(async () =>
        {
            await Task.Delay(TimeSpan.FromSeconds(IngestLoad.WarmSeconds + 2));
            var watch = Stopwatch.StartNew();
            readings.Drop(PeriodKind.Hour, PackPacket.SecondsOf(before), 0);
            return watch.Elapsed.TotalSeconds;
        });
        var (load, _, backlog, _, _) = IngestBench.Measure(raw, readings, 1000, 6, Rate, ground.Processor);
        Say(
            $"  half a year let go in {await dropping:0.0} s beside {load.Answers / load.Seconds:N0}/s: p99 {load.P99:0} ms, readings {backlog} commits behind"
        );
    }

    private static void Say(FormattableString line) => Console.WriteLine(FormattableString.Invariant(line));
}
