using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Access;
using Qingjian.Platform.Schedule;
using Qingjian.Simulator.Loggers;
using Qingjian.Vocabulary;
using Link = Qingjian.Simulator.Loggers.Link;

namespace Qingjian.Bench.Whole;

/// <summary>A day without a restart, on a clock that leaps an hour at a time: each logger sends the hour's packets, each recurring work runs, and some pages
/// are asked. Afterwards the house is ahead of the real clock.</summary>
internal static class Day
{
    private static readonly string[] Asked = ["/api/inbox", "/api/overview/today", "/api/readings/latest", "/api/orders", "/api/cases", "/api/sources"];

    public static async Task Run(Place place, int hours)
    {
        await using var house = await place.Open(scheduled: false);
        using var queries = new Queries(place);
        using var lead = await house.As(Role.EnforcementLead, "person1");
        var longest = new Dictionary<string, (double Seconds, long Queries)>();
        Console.WriteLine($"work that was due at the start: {await RunJobs(house, longest, queries):0} s");
        Say(longest);
        longest.Clear();
        var loggers = Place.Plants.Select(each => (each.Plant, Uploads: new Uploads(each.Plant, each.Place))).ToList();
        for (var hour = 1; hour <= hours; hour++)
        {
            house.Clock.Behind = TimeSpan.FromHours(-hour);
            var (now, watch, unanswered) = (BeijingTime.ClockOf(house.Clock.GetUtcNow()), Stopwatch.StartNew(), 0);
            var past = now.Date.AddHours(now.Hour - 1);
            (int, DateTime)[] packets =
            [
                (2011, now),
                .. Enumerable.Range(0, 6).Select(tenth => (2051, past.AddMinutes(tenth * 10))),
                (2061, past),
                .. now.Hour == 0 ? [(2031, past.Date)] : Array.Empty<(int, DateTime)>(),
            ];
            await Parallel.ForEachAsync(loggers, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (logger, stop) =>
            {
                await using var link = await Link.Open("127.0.0.1", house.Gateway.Port, null, stop);
                foreach (var (command, start) in packets)
                    if (!await CrowdHouse.Send(link, logger.Uploads, command, start))
                        Interlocked.Increment(ref unanswered);
            });
            await Judged(house);
            var (data, work) = (watch.Elapsed.TotalSeconds, await RunJobs(house, longest, queries));
            watch.Restart();
            foreach (var path in Asked)
                await lead.GetByteArrayAsync(path);
            Console.WriteLine($"{now:HH}:00 data {data:0} s, {unanswered} unanswered; work {work:0} s; pages {watch.ElapsedMilliseconds} ms; {Place.Memory}");
        }
        Say(longest);
    }

    /// <summary>Waits until what was answered is stored and judged.</summary>
    public static async Task Judged(CrowdHouse house)
    {
        house.Settle();
        while (await house.Services.GetRequiredService<JudgeArrivals>().Step(default)) { }
    }

    /// <summary>Runs every recurring work once, and answers the seconds that it took.</summary>
    /// <param name="house">The house.</param>
    /// <param name="longest">The longest run of each so far.</param>
    /// <param name="queries">Is told which work asks.</param>
    public static async Task<double> RunJobs(CrowdHouse house, Dictionary<string, (double Seconds, long Queries)> longest, Queries? queries = null)
    {
        var rooms = typeof(House).Assembly.GetReferencedAssemblies().Where(room => room.Name!.StartsWith("Qingjian", StringComparison.Ordinal));
        var all = Stopwatch.StartNew();
        foreach (
            var job in rooms
                .SelectMany(room => System.Reflection.Assembly.Load(room).GetTypes())
                .Where(type => type.IsClass && type.IsAssignableTo(typeof(IRecurring)))
        )
        {
            await using var scope = house.Services.CreateAsyncScope();
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
            var (watch, asked) = (Stopwatch.StartNew(), queries?.Count ?? 0);
            queries?.Asking = job.Name;
            if (scope.ServiceProvider.GetService(job) is IRecurring work)
                await work.Run(default);
            if (watch.Elapsed.TotalSeconds > longest.GetValueOrDefault(job.Name).Seconds)
                longest[job.Name] = (watch.Elapsed.TotalSeconds, (queries?.Count ?? 0) - asked);
        }
        queries?.Asking = "";
        return all.Elapsed.TotalSeconds;
    }

    private static void Say(Dictionary<string, (double Seconds, long Queries)> longest) =>
        Console.WriteLine(
            string.Join(
                ", ",
                longest
                    .Where(job => job.Value.Seconds > 0.3)
                    .OrderByDescending(job => job.Value.Seconds)
                    .Select(job => $"{job.Key} {job.Value.Seconds:0.0} s ({job.Value.Queries} queries)")
            )
        );
}
