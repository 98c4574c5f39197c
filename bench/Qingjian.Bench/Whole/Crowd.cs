using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Simulator.Loggers;
using Qingjian.Vocabulary;
using static Qingjian.Bench.Whole.CrowdPages;

namespace Qingjian.Bench.Whole;

/// <summary>300 people with a page open that follows the live signals, while all loggers send and recurring work runs. Each turns to another page about once a
/// minute, and every second somebody registers a clue, in one county after the other. One in ten sees the whole city, the others a county.</summary>
internal sealed class Crowd
{
    private const string City = "611000";
    private static readonly string[] Counties = ["611002", "611021", "611022", "611023", "611024", "611025", "611026"];

    // All arrive within a minute at a program that has just started. That minute and the next are reported apart.
    private static readonly TimeSpan Arrival = TimeSpan.FromMinutes(2);

    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly ConcurrentBag<(string What, double Milliseconds)> waits = [];
    private readonly ConcurrentBag<(string Route, double Milliseconds, string? Fault)> requests = [];
    private readonly ConcurrentBag<Visit> clueLists = [];
    private readonly List<(string Id, string County, double At)> acts = [];

    // The first page of each list in each area, from which people open single entities.
    private readonly Dictionary<(string Area, string List), string[]> entities = [];
    private int signals;

    private sealed record Person(HttpClient Client, bool Heads, string Area);

    /// <summary>A page while somebody has it open.</summary>
    /// <param name="Thing">What stands for <c>{id}</c> in its questions.</param>
    private sealed record Visit(Person Who, Page Page, string Thing, double From)
    {
        public double? Until { get; set; }

        /// <summary>The latest answer to the first question of the page.</summary>
        public string Shown { get; set; } = "";

        /// <summary>When each clue first stood in the list.</summary>
        public ConcurrentDictionary<string, double> Seen { get; } = [];
    }

    private double Now => clock.Elapsed.TotalMilliseconds;

    public static async Task Run(Place place, TimeSpan length)
    {
        await using var installation = await place.Open(scheduled: true);
        using var queries = new Queries(place);
        var crowd = new Crowd();
        List<Person> people = [];
        for (var number = 0; number < Place.People; number++)
        {
            var (heads, area) = (number % 3 == 0, number % 10 == 0 ? City : Counties[number % 7]);
            var client = await installation.As(heads ? Role.EnforcementLead : Role.EnforcementOfficer, $"person{number}", area);
            client.Timeout = Timeout.InfiniteTimeSpan;
            people.Add(new(client, heads, area));
        }
        await crowd.WarmUp(people);
        using var cancellation = new CancellationTokenSource(Arrival + length);
        var (tally, end) = (new Tally(), crowd.Now + (Arrival + length).TotalMilliseconds);
        var working = Task.WhenAll([
            .. Place.Plants.Select(each =>
                new Logger(each.Plant, each.Place, "127.0.0.1", installation.Gateway.Port, installation.Clock, tally).Run(0, cancellation.Token)
            ),
            .. people.Select((person, number) => Until(crowd.Sit(person, new Random(number), cancellation.Token))),
            Until(crowd.Act(people, cancellation.Token)),
        ]);
        await Task.Delay(Arrival);
        crowd.ReportArrival();
        var (spent, asked) = (Environment.CpuUsage.TotalTime, queries.Count);
        await working;
        crowd.Report(end - length.TotalMilliseconds, end);
        Console.WriteLine(
            $"{crowd.requests.Count / length.TotalSeconds:0.0} requests, {crowd.signals / length.TotalSeconds:0} signals and "
                + $"{(queries.Count - asked) / length.TotalSeconds:0} queries a second, {crowd.requests.Count(each => each.Fault is not null)} failed; "
                + $"{tally.Answered} of {tally.Sent} packets answered; {(Environment.CpuUsage.TotalTime - spent) / length:0.00} cores; {Place.Memory}"
        );
    }

    private static async Task Until(Task stopped)
    {
        try
        {
            await stopped;
        }
        catch (OperationCanceledException) { }
    }

    private static string[] Ids(string? list) => list is null ? [] : [.. JsonNode.Parse(list)!["items"]!.AsArray().Select(row => $"{row!["id"]}")];

    // Each page is opened once, and one clue registered, so that their code is compiled.
    private async Task WarmUp(List<Person> people)
    {
        var began = Now;
        foreach (var person in people.Where(each => each.Heads && each.Area != City).DistinctBy(each => each.Area))
        foreach (var list in Lists)
            entities[(person.Area, list)] = Ids(await Send(person, list, new(HttpMethod.Get, list), default));
        foreach (var list in Lists)
            entities[(City, list)] = [.. Counties.SelectMany(county => entities[(county, list)])];
        foreach (var (person, page) in Of(heads: true).Select(page => (people[3], page)).Distinct().Append((people[1], Of(heads: false)[0])))
        {
            var visit = Open(person, page, new Random(0));
            await Task.WhenAll(visit.Page.Parts.Append(Bell).Select(part => Ask(visit, part, false, default)));
        }
        await Register(people[0], new Random(0), default);
        Console.WriteLine($"warmed up in {(Now - began) / 1000:0} s");
        ReportFaults();
        requests.Clear();
    }

    // Where an area has no such entity, its people stay at the workbench.
    private Visit Open(Person person, Page page, Random random) =>
        (page.From is null ? Searched : entities[(person.Area, page.From)]) is { Length: > 0 } some
            ? new(person, page, some[random.Next(some.Length)], Now)
            : new(person, Of(person.Heads)[0], "", Now);

    private async Task Sit(Person person, Random random, CancellationToken ct)
    {
        var (pages, waiting, tab) = (Of(person.Heads), new ConcurrentDictionary<Part, bool>(), new SemaphoreSlim(1));
        await Task.Delay(random.Next(60_000), ct);
        var open = Next();
        await Task.WhenAll(Hear(), Ask(open, Frame, false, ct), Ask(open, Bell, false, ct), Turn());

        Visit Next() => Open(person, pages[random.Next(pages.Length)], random);

        async Task Turn()
        {
            while (true)
            {
                if (open.Page == Clues)
                    clueLists.Add(open);
                await Time($"page {open.Page.Name}", () => Task.WhenAll(open.Page.Parts.Select(part => Ask(open, part, false, ct))));
                await Task.Delay(random.Next(30_000, 90_000), ct);
                open.Until = Now;
                open = Next();
            }
        }

        async Task Hear()
        {
            await using var line = await OpenSignals(person, ct);
            await foreach (var signal in SseParser.Create(line).EnumerateAsync(ct))
            {
                Interlocked.Increment(ref signals);
                var (said, visit) = (JsonNode.Parse(signal.Data)!, open);
                var topic = $"{said["topic"]}";
                foreach (var part in visit.Page.Parts.Append(Bell).Where(part => topic == "*" ? part.Topics.Length > 0 : part.Topics.Contains(topic)))
                    if ((visit.Page.From is null || part != visit.Page.Parts[0] || Shows(visit, said["ids"])) && waiting.TryAdd(part, true))
                        _ = Until(Again(part));
            }
        }

        static bool Shows(Visit visit, JsonNode? ids) =>
            ids is null || visit.Shown.Length == 0 || ids.AsArray().Any(id => visit.Shown.Contains($"{id}", StringComparison.Ordinal));

        // As the pages do it: one look at a time.
        async Task Again(Part part)
        {
            await Task.Delay(part.Within, ct);
            await tab.WaitAsync(ct);
            waiting.TryRemove(part, out _);
            if (open is var visit && (part == Bell || visit.Page.Parts.Contains(part)))
                await Time("a page looks again", () => Ask(visit, part, true, ct));
            tab.Release();
        }
    }

    // An overloaded program refuses the stream, and the page asks again.
    private async Task<Stream> OpenSignals(Person person, CancellationToken ct)
    {
        while (true)
        {
            var began = Now;
            try
            {
                return await person.Client.GetStreamAsync("/api/live", ct);
            }
            catch (HttpRequestException refused)
            {
                requests.Add(("/api/live", Now - began, $"{(int?)refused.StatusCode}"));
                await Task.Delay(TimeSpan.FromSeconds(5), ct);
            }
        }
    }

    private async Task Act(List<Person> people, CancellationToken ct)
    {
        var random = new Random(0);
        var officers = people.Where(each => !each.Heads && each.Area != City && entities[(each.Area, Sources)].Length > 0).ToList();
        using var second = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var number = 0; await second.WaitForNextTickAsync(ct); number++)
        {
            var officer = officers[number % officers.Count];
            await Time("an act", async () =>
            {
                if (await Register(officer, random, ct) is { } answer)
                    acts.Add(($"{JsonNode.Parse(answer)!["id"]}", officer.Area, Now));
            });
        }
    }

    private Task<string?> Register(Person person, Random random, CancellationToken ct)
    {
        var firms = entities[(person.Area, Sources)];
        var clue = new
        {
            sourceCode = "other",
            foundAt = BeijingTime.StartOf(Place.Today),
            enterpriseId = firms[random.Next(firms.Length)],
            element = "air",
            content = "料场未覆盖。",
            fileIds = Array.Empty<string>(),
        };
        return Send(person, "POST /api/clues", new(HttpMethod.Post, "/api/clues") { Content = JsonContent.Create(clue) }, ct);
    }

    private Task Ask(Visit visit, Part part, bool unasked, CancellationToken ct) =>
        Task.WhenAll(
            part.Paths.Select(async path =>
            {
                var request = new HttpRequestMessage(HttpMethod.Get, path.Replace("{id}", visit.Thing, StringComparison.Ordinal));
                if (unasked)
                    request.Headers.Add(AutomaticRefresh.Header, "1");
                if (await Send(visit.Who, path, request, ct) is not { } answer || path != visit.Page.Parts[0].Paths[0])
                    return;
                visit.Shown = answer;
                if (visit.Page == Clues)
                    foreach (var id in Ids(answer))
                        visit.Seen.TryAdd(id, Now);
            })
        );

    private async Task<string?> Send(Person person, string route, HttpRequestMessage request, CancellationToken ct)
    {
        var (began, fault) = (Now, (string?)null);
        try
        {
            using var answer = await person.Client.SendAsync(request, ct);
            fault = answer.IsSuccessStatusCode ? null : $"{(int)answer.StatusCode}";
            return fault is null ? await answer.Content.ReadAsStringAsync(ct) : null;
        }
        catch (HttpRequestException broken)
        {
            fault = $"{broken.HttpRequestError}";
            return null;
        }
        finally
        {
            request.Dispose();
            requests.Add((route, Now - began, fault));
        }
    }

    // What is still unanswered at the end counts with the time it has waited.
    private async Task Time(string what, Func<Task> call)
    {
        var began = Now;
        try
        {
            await call();
        }
        finally
        {
            waits.Add((what, Now - began));
        }
    }

    private IEnumerable<double> PageWaits => waits.Where(wait => wait.What.StartsWith("page ", StringComparison.Ordinal)).Select(wait => wait.Milliseconds);

    private void ReportArrival()
    {
        Say("while all arrive, the pages that were answered", PageWaits);
        ReportFaults();
        waits.Clear();
        requests.Clear();
        signals = 0;
    }

    private void Report(double begin, double end)
    {
        Console.WriteLine("requests, their summed time and their median, by route:");
        foreach (var route in requests.GroupBy(each => each.Route, each => each.Milliseconds).OrderByDescending(route => route.Sum()))
            Console.WriteLine($"{route.Count(), 6} {route.Sum() / 1000, 8:0.0} s {Quantile.Of(route.Order().ToList(), 0.5), 6:0} ms  {route.Key}");
        ReportFaults();
        foreach (var some in waits.GroupBy(wait => wait.What, wait => wait.Milliseconds).OrderBy(some => some.Key, StringComparer.Ordinal))
            Say(some.Key, some);
        Say("all pages", PageWaits);

        // A list that shows a later clue has this one too, if only on its second page. What never showed counts until the list was left.
        var shown = (
            from list in clueLists
            let left = list.Until ?? end
            from act in acts
            where act.At >= Math.Max(begin, list.From) && act.At < left && (list.Who.Area == City || list.Who.Area == act.County)
            let at = acts.Where(later => later.At >= act.At).Min(later => list.Seen.GetValueOrDefault(later.Id, double.MaxValue))
            select (Waited: Math.Max(0, Math.Min(at, left) - act.At), Never: at > left)
        ).ToList();
        Say($"a colleague's clue shows ({shown.Count(each => each.Never)} not before the list was left)", shown.Select(each => each.Waited));
    }

    private static void Say(string what, IEnumerable<double> taken)
    {
        if (taken.Order().ToList() is { Count: > 0 } times)
            Console.WriteLine($"{what}: {times.Count} times, p50 {Quantile.Of(times, 0.5):0} ms, p95 {Quantile.Of(times, 0.95):0} ms");
    }

    private void ReportFaults()
    {
        foreach (var (what, count) in requests.Where(each => each.Fault is not null).CountBy(each => $"{each.Fault} {each.Route}"))
            Console.WriteLine($"failed {count} times: {what}");
    }
}
