using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>A year of hours of as many outfalls as make a number of readings: their size, the product's own questions to them, and archiving and retention
/// while packets come. A reading is one factor of one hour, with its least, mean, greatest and converted values.</summary>
internal static class BillionBench
{
    private const int Hours = 365 * 24,
        Times = 25,
        Rate = 5000,
        MaxByRows = 1000,
        MaxMinutes = 1_000_000;

    /// <param name="args">Store, readings.</param>
    public static async Task<int> Run(string[] args)
    {
        var outfalls = (int)Math.Ceiling(double.Parse(args[2], CultureInfo.InvariantCulture) / Hours / Archive.Factors);
        var now = BeijingTime.ClockOf(DateTimeOffset.UtcNow);
        var first = now.Date.AddHours(now.Hour - Hours);
        using var ground = new Ground(args[1]);
        var (before, watch, rows) = (ground.Processor.Now, Stopwatch.StartNew(), (double)outfalls * Hours);
        var closed = HourBlock.StartOf(PackPacket.SecondsOf(now - KeepStores.ArchiveAfter));
        // Of a large SQLite store only the last blocks go the whole way, by rows.
        var (start, last) = (PackPacket.SecondsOf(first), HourBlock.StartOf(closed - 1));
        var direct = ground.Database is null && outfalls > MaxByRows ? (int)(last - start) / 3600 : 0;
        Archive.WriteBlocks(ground, outfalls, start, start + direct * 3600L);
        Archive.Write(ground, outfalls, first.AddHours(direct), Hours - direct);
        var (seconds, cost) = (watch.Elapsed.TotalSeconds, ground.Processor.Now - before);
        Say($"billion {ground.Store}: {rows * Archive.Factors:N0} readings of {outfalls:N0} outfalls loaded in {seconds:0} s, {cost.Sum:0} s of processor");
        Weigh("as loaded");
        using (var store = ground.OpenReadings())
        {
            (before, watch) = (ground.Processor.Now, Stopwatch.StartNew());
            var archived = store.Archive(closed, default);
            Say($"  {archived:N0} rows archived in {watch.Elapsed.TotalSeconds:0.0} s, {(ground.Processor.Now - before).Sum:0.0} s of processor");
            // What autovacuum and the run of the next hour do.
            ground.OnPostgres("VACUUM");
            store.Archive(closed, default);
        }
        Weigh($"with the last {(start + Hours * 3600L - closed) / 86_400} days as rows (goal 12)");
        await Ask(ground, outfalls, first);
        await Tidy(ground, outfalls, first, HourBlock.EndOf(closed));
        return 0;

        void Weigh(string when)
        {
            using var store = ground.OpenReadings();
            var bytes = store.BytesOnDisk();
            Say($"  {bytes / 1e6:N0} MB {when}: {bytes / rows / Archive.Factors:0.0} bytes a reading, {bytes / rows / Archive.Numbers:0.0} a number");
        }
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
            _ => $"latest?division=611000&medium=air&state=within&q={CrowdInstallation.NamePrefix}&size=50",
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

    private static async Task Tidy(Ground ground, int outfalls, DateTime first, long archiveBefore)
    {
        var minutes = Math.Min(MaxMinutes / outfalls, Hours);
        Archive.Write(ground, outfalls, first, minutes, PeriodKind.Minute);
        using var raw = ground.OpenRaw();
        using var readings = ground.OpenReadings();
        // The worst for blocks: the last of their days, of everybody.
        var end = HourBlock.EndOf(HourBlock.StartOf(PackPacket.SecondsOf(first.AddMonths(2).AddDays(1 - first.Day))));
        var (before, watch) = (ground.Processor.Now, Stopwatch.StartNew());
        var day = readings.ReadAll(PeriodKind.Hour, end - 86_400, end).Count;
        Say(
            $"  an archived day of all outfalls, {day:N0} hours: {watch.Elapsed.TotalSeconds:0.00} s, {(ground.Processor.Now - before).Sum:0.00} s of processor"
        );
        await Beside("nothing", _ => { });
        await Beside($"letting {minutes * outfalls} rows go", _ => readings.Drop(PeriodKind.Minute, PackPacket.SecondsOf(first.AddMonths(2)), 0));
        await Beside("archiving", ct => readings.Archive(archiveBefore, ct));

        async Task Beside(string what, Action<CancellationToken> work)
        {
            using var measured = new CancellationTokenSource();
            var working = Task.Run(async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(IngestLoad.WarmSeconds + 2));
                var since = Stopwatch.StartNew();
                work(measured.Token);
                return since.Elapsed.TotalSeconds;
            });
            var lagging = Task.Run(() => LongestLag(measured.Token));
            var (load, _, _, _, _) = IngestBench.Measure(raw, readings, 1000, 6, Rate, ground.Processor);
            await measured.CancelAsync();
            var (seconds, lag) = (await working, await lagging);
            Say($"  {load.Answers / load.Seconds:N0}/s beside {what} ({seconds:0.0} s): p99 {load.P99:0} ms, among the readings within {lag:0} ms");
        }

        // Answers never wait for the store of readings; how far it falls behind them shows whether it was held up.
        async Task<double> LongestLag(CancellationToken ct)
        {
            await Task.Delay(TimeSpan.FromSeconds(IngestLoad.WarmSeconds + 2), CancellationToken.None);
            var longest = 0.0;
            while (!ct.IsCancellationRequested)
            {
                var (answered, since) = (raw.LastChunk, Stopwatch.StartNew());
                do await Task.Delay(5, CancellationToken.None);
                while (readings.Cursor < answered && !ct.IsCancellationRequested);
                longest = Math.Max(longest, since.Elapsed.TotalMilliseconds);
            }
            return longest;
        }
    }

    private static void Say(FormattableString line) => Console.WriteLine(FormattableString.Invariant(line));
}
