using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Simulator.Loggers;
using Qingjian.Vocabulary;
using Link = Qingjian.Simulator.Loggers.Link;

namespace Qingjian.Bench.Whole;

/// <summary>A day without a restart, on a clock that jumps an hour at a time: each logger sends the hour's packets, each recurring job runs, and some pages are
/// requested. Afterwards the installation's data are ahead of its clock.</summary>
internal static class Day
{
    private static readonly string[] Asked = ["/api/inbox", "/api/overview/today", "/api/readings/latest", "/api/orders", "/api/cases", "/api/sources"];

    public static async Task Run(Place place, int hours)
    {
        await using var installation = await place.Open(scheduled: false);
        var filling = Stopwatch.StartNew();
        await installation.Services.GetRequiredService<DataMigrations>().Run(DataMigration.SearchIndex, default);
        Console.WriteLine($"copies entered into the search index: {filling.Elapsed.TotalSeconds:0} s");
        using var queries = new Queries(place);
        using var lead = await installation.As(Role.EnforcementLead, "person1");
        var longest = new Dictionary<string, (double Seconds, long Queries)>();
        Console.WriteLine($"work that was due at the start: {await RunJobs(installation, longest, queries):0} s");
        Say(longest);
        longest.Clear();
        await WorkOffBacklog(installation, queries);
        var loggers = Place.Plants.Select(each => (each.Plant, Uploads: new Uploads(each.Plant, each.Place))).ToList();
        for (var hour = 1; hour <= hours; hour++)
        {
            installation.Clock.Behind = TimeSpan.FromHours(-hour);
            var (now, watch, unanswered) = (BeijingTime.ClockOf(installation.Clock.GetUtcNow()), Stopwatch.StartNew(), 0);
            var past = now.Date.AddHours(now.Hour - 1);
            (int, DateTime)[] packets =
            [
                (2011, now),
                .. Enumerable.Range(0, 6).Select(tenth => (2051, past.AddMinutes(tenth * 10))),
                (2061, past),
                .. now.Hour == 0 ? [(2031, past.Date)] : Array.Empty<(int, DateTime)>(),
            ];
            await Parallel.ForEachAsync(loggers, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (logger, ct) =>
            {
                await using var link = await Link.Open("127.0.0.1", installation.Gateway.Port, null, ct);
                foreach (var (command, start) in packets)
                    if (!await CrowdInstallation.Send(link, logger.Uploads, command, start))
                        Interlocked.Increment(ref unanswered);
            });
            await Judged(installation);
            var first = new Dictionary<string, (double Seconds, long Queries)>();
            var (data, work) = (watch.Elapsed.TotalSeconds, await RunJobs(installation, first, queries));
            foreach (var (job, run) in first.Where(each => each.Value.Seconds > longest.GetValueOrDefault(each.Key).Seconds))
                longest[job] = run;
            watch.Restart();
            foreach (var path in Asked)
                await lead.GetByteArrayAsync(path);
            Console.WriteLine($"{now:HH}:00 data {data:0} s, {unanswered} unanswered; work {work:0} s; pages {watch.ElapsedMilliseconds} ms; {Place.Memory}");
            await SayAsScheduled(installation, first, queries);
            await WorkOffBacklog(installation, queries);
        }
        Say(longest);
    }

    /// <summary>Waits until what was answered is stored and judged.</summary>
    public static async Task Judged(CrowdInstallation installation)
    {
        installation.Settle();
        while (await installation.Services.GetRequiredService<JudgeArrivals>().Step(default)) { }
    }

    /// <summary>Runs every recurring work once, and answers the seconds that it took.</summary>
    /// <param name="installation">The installation.</param>
    /// <param name="longest">The longest run of each so far.</param>
    /// <param name="queries">Is told which work asks.</param>
    public static async Task<double> RunJobs(
        CrowdInstallation installation,
        Dictionary<string, (double Seconds, long Queries)> longest,
        Queries? queries = null
    )
    {
        var rooms = typeof(CompositionRoot).Assembly.GetReferencedAssemblies().Where(room => room.Name!.StartsWith("Qingjian", StringComparison.Ordinal));
        var all = Stopwatch.StartNew();
        foreach (
            var job in rooms
                .SelectMany(room => System.Reflection.Assembly.Load(room).GetTypes())
                .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IRecurringJob)))
        )
        {
            var (seconds, asked, _) = await RunJob(installation, job, queries);
            if (seconds > longest.GetValueOrDefault(NameOf(job)).Seconds)
                longest[NameOf(job)] = (seconds, asked);
        }
        return all.Elapsed.TotalSeconds;
    }

    private static async Task<(double Seconds, long Queries, bool HasBacklog)> RunJob(CrowdInstallation installation, Type job, Queries? queries)
    {
        await using var scope = installation.Services.AsSystem();
        var (watch, asked) = (Stopwatch.StartNew(), queries?.Count ?? 0);
        queries?.Asking = job.Name;
        var work = scope.ServiceProvider.GetService(job) as IRecurringJob;
        if (work is not null)
            await work.Run(default);
        queries?.Asking = "";
        return (watch.Elapsed.TotalSeconds, (queries?.Count ?? 0) - asked, work is QueuedJob { HasBacklog: true });
    }

    // The further portions after an upgrade and after midnight, without the rests between them.
    private static async Task WorkOffBacklog(CrowdInstallation installation, Queries queries)
    {
        var sums = new Dictionary<string, (double Seconds, long Queries)>();
        foreach (var job in installation.Services.GetServices<JobKind>().Where(job => job.Type.IsAssignableTo(typeof(QueuedJob))))
        {
            var (watch, asked) = (Stopwatch.StartNew(), queries.Count);
            while ((await RunJob(installation, job.Type, queries)).HasBacklog) { }
            sums[NameOf(job.Type)] = (watch.Elapsed.TotalSeconds, queries.Count - asked);
        }
        Console.Write($"  further portions {sums.Values.Sum(sum => sum.Seconds):0.0} s: ");
        Say(sums);
    }

    // A job's first run finds the hour's data. Each of its other runs in the hour counts as the middle one of three runs that find nothing new.
    private static async Task SayAsScheduled(CrowdInstallation installation, Dictionary<string, (double Seconds, long Queries)> first, Queries queries)
    {
        var hour = new Dictionary<string, (double Seconds, long Queries)>();
        foreach (var job in installation.Services.GetServices<JobKind>())
        {
            var (times, once) = (TimeSpan.FromHours(1) / job.Every, first.GetValueOrDefault(NameOf(job.Type)));
            List<(double Seconds, long Queries, bool HasBacklog)> idle = [];
            while (times > 1 && idle.Count < 3)
                idle.Add(await RunJob(installation, job.Type, queries));
            var (again, share) = (idle.Order().ElementAtOrDefault(1), Math.Min(1, times));
            hour[NameOf(job.Type)] = (share * once.Seconds + (times - share) * again.Seconds, (long)(share * once.Queries + (times - share) * again.Queries));
        }
        Console.Write($"  as often as scheduled {hour.Values.Sum(job => job.Seconds):0} s, {hour.Values.Sum(job => job.Queries)} queries: ");
        Say(hour);
    }

    // Two projects have a job of the same name.
    private static string NameOf(Type job) => new JobKind(job, default).Key;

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
