using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Nation;

/// <summary>What an outfall costs in an hour with everything on. The half hour round a midnight is played minute by minute on a clock that waits for the
/// work, then the day is closed. The processor time of each step counts as often as an hour has that step.</summary>
internal sealed class NationBench(Ground ground, Land land, LoggerLines loggers, ShiftedClock clock, int outfalls)
{
    private const int Nation = 45_000,
        Minutes = 30,
        LongStepSeconds = 5,
        WarmUpOutfalls = 100;
    private const double Halves = 60.0 / Minutes,
        TwoCores = 2 * 3600;

    private static readonly string[] Pages = ["/api/overview/today", "/api/readings/latest?size=50", "/api/duty/alarms?size=20", "/api/orders", "/api/inbox"];
    private static readonly string[] NightJobs = ["CloseDays", "CloseMarking", "CloseTransmission", "CloseAmounts", "CloseMeans", "CheckHours", "JudgeSpans"];

    private readonly Dictionary<string, Spent> hour = [];
    private readonly Jobs jobs = land.Worker.Services.GetRequiredService<Jobs>();

    /// <param name="args">Folder of the pictures, stores with commas between, numbers of outfalls.</param>
    public static async Task<int> Sizes(string[] args)
    {
        var curves = new Dictionary<string, List<(double, double)>>();
        foreach (var store in args[2].Split(','))
        {
            await Measure(store, WarmUpOutfalls, 0, warmUp: true);
            var less = (Size: 0, Seconds: 0.0);
            foreach (var size in args[3..].Select(IngestLoad.Int).Order().Distinct())
            {
                var (name, seconds) = await Measure(store, size, 0);
                Put(name, size, seconds / size);
                // An empty installation has a cost too, so the share that a machine can hold is calculated from what each outfall adds.
                if (less.Size > 0 && (seconds - less.Seconds) / (size - less.Size) is > 0 and var each)
                {
                    Put($"{name}, each further one", size, each);
                    Console.WriteLine(
                        FormattableString.Invariant(
                            $"  each further outfall {each * 1000:0.0} ms: two cores hold {(size + (TwoCores - seconds) / each) / Nation:P0} of {Nation:N0}"
                        )
                    );
                }
                less = (size, seconds);
                Curves.Draw(Path.Combine(args[1], "growth-outfalls.svg"), "Processor time for one outfall and hour", "outfalls", "ms", curves);
            }
        }
        return 0;

        void Put(string name, int size, double seconds)
        {
            curves.TryAdd(name, []);
            curves[name].Add((size, seconds * 1000));
        }
    }

    /// <param name="args">Folder of the pictures, outfalls, numbers of workers.</param>
    public static async Task<int> Workers(string[] args)
    {
        var (size, curve) = (IngestLoad.Int(args[2]), new List<(double, double)>());
        await Measure("postgres", WarmUpOutfalls, 1, warmUp: true);
        foreach (var workers in args[3..].Select(IngestLoad.Int))
            curve.Add((workers, (await Measure("postgres", size, workers)).Seconds / size * 1000));
        Curves.Draw(
            Path.Combine(args[1], "growth-workers.svg"),
            "Processor time of a cluster for one outfall and hour",
            "workers",
            "ms",
            new() { [string.Create(CultureInfo.InvariantCulture, $"{size:N0} outfalls")] = curve }
        );
        return 0;
    }

    private static async Task<(string Store, double Seconds)> Measure(string store, int outfalls, int workers, bool warmUp = false)
    {
        var (midnight, clock, watch) = (BeijingTime.ClockOf(DateTimeOffset.UtcNow).Date.AddDays(-2), new ShiftedClock(), Stopwatch.StartNew());
        using var ground = new Ground(store);
        var before = ground.Processor.Now;
        Archive.Write(ground, outfalls, midnight.AddDays(-1), 23);
        clock.StandAt(BeijingTime.InstantOf(midnight.AddMinutes(-10)));
        await using var land = await Land.Open(ground, outfalls, workers, clock, scheduled: false);
        using var loggers = new LoggerLines(land.Front.Gateway.Port, outfalls);
        var bench = new NationBench(ground, land, loggers, clock, outfalls);
        await bench.Play(midnight, warmUp ? 11 : Minutes);
        var (all, made) = (bench.hour.Values.Aggregate((one, other) => one + other), await land.Made());
        if (made.Hours != outfalls || bench.jobs.Runs.Exists(run => run.Failures > 0))
            throw new InvalidOperationException($"{made.Hours} of {outfalls} hours were judged, or a job has failed.");
        if (warmUp)
            return default;
        var each = all * (1000.0 / outfalls);
        var dearest = bench
            .hour.OrderByDescending(step => step.Value.Sum)
            .Take(18)
            .Select(step => string.Create(CultureInfo.InvariantCulture, $"{step.Key} {step.Value.Sum / outfalls * 1000:0.0}"));
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                nation {ground.Store}, {outfalls:N0} outfalls, {(workers == 0 ? "one program" : $"{workers} workers")}
                  {each.Sum:0.0} ms an outfall and hour: program {each.Own:0.0}, PostgreSQL {each.Servers:0.0}; {all.Sum:0} s an hour, {all.Sum
                    / TwoCores:P1} of two cores
                  {string.Join(", ", dearest)}
                  {made.Orders} orders, {made.Standings} standings of alarm conditions; {Environment.WorkingSet >> 20} MB resident
                  the run took {watch.Elapsed.TotalSeconds:0} s, {(ground.Processor.Now - before).Sum:0} s of processor
                """
            )
        );
        return (ground.Store, all.Sum);
    }

    private async Task Play(DateTime midnight, int minutes)
    {
        // Backups have figures of their own.
        var kinds = jobs.Kinds.Where(kind => kind.Project != "Host").ToList();
        var begin = midnight.AddMinutes(-10);
        await Send("start", 0, new(2011, begin), new(2051, begin.AddMinutes(-10)));
        foreach (var kind in kinds)
            await Run(kind, 0);
        for (var minute = 1; minute <= minutes; minute++)
        {
            var now = begin.AddMinutes(minute);
            clock.StandAt(BeijingTime.InstantOf(now));
            await Send("real-time packets", Halves, new LoggerLines.Upload(2011, now));
            if (now.Minute % 10 == 0)
                await Send("ten-minute packets", Halves, new LoggerLines.Upload(2051, now.AddMinutes(-10)));
            if (now == midnight)
            {
                await Send("hour packets", 1, new LoggerLines.Upload(2061, now.AddHours(-1)));
                await Send("day packets", 1.0 / 24, new LoggerLines.Upload(2031, now.AddDays(-1)));
            }
            await Step("KeepLinks", Halves, () => land.Front.Services.GetRequiredService<KeepLinks>().StoreChanged(default));
            foreach (var kind in kinds.Where(kind => kind.Every.TotalMinutes <= Minutes && minute % Math.Ceiling(kind.Every.TotalMinutes) == 0))
                await Run(kind, Halves);
        }
        // The other runs of a minute find the work done.
        foreach (var kind in kinds.Where(kind => kind.Every.TotalMinutes < 1))
            Count(kind.Type.Name, await Middle(5, () => jobs.Run(kind.Type, null, default)) * (1 / kind.Every.TotalHours - 60));
        foreach (var kind in kinds.Where(kind => kind.Every.TotalMinutes > Minutes))
            await Run(kind, 1 / kind.Every.TotalHours);
        await Step("packing raw packets", Halves, () =>
            Task.FromResult(land.Worker.Services.GetRequiredService<IRawStore>().Repack(long.MaxValue / 2, default))
        );
        await Ask("pages of the whole", "611000", 6);
        await Ask("pages of the counties", CrowdInstallation.SmallCounty, 6.0 * Math.Max(1, outfalls / Land.County));
        clock.StandAt(BeijingTime.InstantOf(midnight.AddHours(12.2)));
        foreach (var name in NightJobs)
            await Run(kinds.Single(kind => kind.Type.Name == name), 1.0 / 24);
    }

    private Task Send(string what, double times, params LoggerLines.Upload[] uploads) => Step(what, times, async () =>
        {
            await loggers.Send(uploads);
            await land.Settle();
        });

    private Task Run(JobKind kind, double times) => Step(kind.Type.Name, times, () => jobs.Run(kind.Type, null, default));

    private async Task Ask(string what, string division, double times)
    {
        using var person = await land.Front.As(Role.EnforcementLead, division: division);
        person.Timeout = Timeout.InfiniteTimeSpan;
        foreach (var page in Pages)
            Count(what, await Middle(3, () => person.GetByteArrayAsync(page)) * times);
    }

    /// <param name="times">How often an hour has it.</param>
    private async Task Step(string what, double times, Func<Task> work)
    {
        var cost = await Cost(work);
        Count(what, cost * times);
        if (cost.Sum > LongStepSeconds)
            await Console.Error.WriteLineAsync(FormattableString.Invariant($"  {BeijingTime.ClockOf(clock.GetUtcNow()):HH:mm} {what}: {cost.Sum:0} s"));
    }

    private void Count(string what, Spent spent) => hour[what] = hour.GetValueOrDefault(what) + spent;

    // For what is counted many times, and with it whatever else the process did meanwhile.
    private async Task<Spent> Middle(int tries, Func<Task> work)
    {
        var costs = new List<Spent>();
        while (costs.Count < tries)
            costs.Add(await Cost(work));
        return costs.OrderBy(cost => cost.Sum).ElementAt(tries / 2);
    }

    private async Task<Spent> Cost(Func<Task> work)
    {
        // Reading the servers' time costs some of our own, which is left out.
        var (servers, own) = (ground.Processor.Now.Servers, Environment.CpuUsage.TotalTime.TotalSeconds);
        await work();
        return ground.Processor.Now - new Spent(own, servers);
    }
}
