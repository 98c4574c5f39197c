using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Whole;

/// <summary>Asks every reading route of the interface, as somebody who sees all. A list is also searched, and asked under its fullest tab, by an enterprise
/// and by a county; a route with an id takes the first row of its list.</summary>
internal sealed class Sweep(List<HttpClient> people, HttpClient county, Queries queries, Dictionary<string, string> known, bool exports)
{
    private static readonly TimeSpan EachRoute = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly Role[] Roles =
    [
        Role.EnforcementLead,
        Role.SupervisionOfficer,
        Role.BureauLeader,
        Role.MonitoringEngineer,
        Role.LegalReviewer,
        Role.AuditAdministrator,
        Role.SystemAdministrator,
        Role.SecurityAdministrator,
    ];

    // Two characters, half the name of a firm, the end of a number, two words, a word that nearly every matter has, and those of the crowd.
    private static readonly string[] Typed = ["水泥", "弘毅印染", "4217", "印染 42厂", "公司", .. CrowdPages.Searched[1..]];

    private readonly List<Timed> timed = [];
    private readonly List<string> unasked = [];

    private sealed record Timed(string Path, double P95, long Queries);

    /// <param name="place">The installation.</param>
    /// <param name="only">A regular expression for the routes.</param>
    /// <param name="exports">The routes that answer with all rows of a list, once each, instead of the others.</param>
    public static async Task Run(Place place, string only, bool exports)
    {
        await using var installation = await place.Open(scheduled: false);
        using var queries = new Queries(place);
        var seed = Seed.Of(place);
        // On a later day, the pages about today, this month or this year may have nothing to read.
        if (installation.Clock.GetUtcNow() - BeijingTime.EndOf(seed.Today).AddHours(-1) is { Ticks: > 0 } late)
            installation.Clock.Behind = late;
        var known = await Known(installation, seed);
        List<HttpClient> people = [];
        foreach (var role in Roles)
            people.Add(await installation.As(role, "person1"));
        people.Add(await installation.As(Role.Enterprise, enterpriseId: known["enterpriseId"]));
        using var county = await installation.As(Role.EnforcementLead, "person2", "611021");
        people.ForEach(person => person.Timeout = Timeout.InfiniteTimeSpan);
        var sweep = new Sweep(people, county, queries, known, exports);
        var routes = JsonNode.Parse(await people[0].GetStringAsync("/openapi/v1.json"))!["paths"]!.AsObject();
        foreach (var (route, verbs) in routes.OrderBy(route => route.Key, StringComparer.Ordinal))
            if (verbs!["get"] is { } get && Regex.IsMatch(route, only) && route.EndsWith("/export", StringComparison.Ordinal) == exports)
                await sweep.Ask(route, get["parameters"]?.AsArray() ?? []);
        sweep.Sum();
        // These come after the sum, which so counts the same kinds of questions for every route.
        foreach (var search in (string[])["/api/search?matters=false&", "/api/search/matters?"])
        foreach (var text in !exports && Regex.IsMatch(search.Split('?')[0], only) ? Typed : [])
        foreach (var (person, by) in new[] { (people[0], ""), (county, " by a county") })
            await sweep.Time(person, $"{search}q={Uri.EscapeDataString(text)}", $"{search}q={text}{by}");
        Console.WriteLine("the slowest:");
        foreach (var each in sweep.timed.OrderByDescending(each => each.P95).Take(15))
            Console.WriteLine($"  {each.Path}: {each.P95:0} ms");
    }

    private static async Task<Dictionary<string, string>> Known(CrowdInstallation installation, Seed seed)
    {
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var (db, plant) = (scope.ServiceProvider.GetRequiredService<RegistryDb>(), Place.DemoPlants[0]);
        var monitor = await db.Monitors.FirstAsync(each => each.Mn == plant.Mn);
        var outlet = await db.Bindings.Where(each => each.MonitorId == monitor.Id).Select(each => each.OutletId).FirstAsync();
        var (day, yearAgo) = (seed.Today.AddDays(-400), seed.Today.AddYears(-1));
        return new()
        {
            ["/api/cases"] = seed.OpenCase,
            ["/api/tasks"] = seed.Visit,
            ["/api/sources"] = monitor.EnterpriseId!,
            ["enterpriseId"] = monitor.EnterpriseId!,
            ["monitor"] = monitor.Id,
            ["outletId"] = outlet,
            ["outlet"] = outlet,
            ["outlets"] = outlet,
            ["factor"] = plant.Factors[0].Code,
            ["kind"] = "hour",
            ["period"] = "day",
            ["day"] = $"{day:O}",
            ["month"] = $"{day:yyyy-MM}",
            ["year"] = $"{day.Year}",
            ["from"] = $"{seed.Today.AddDays(-30):O}",
            ["to"] = $"{seed.Today:O}",
            ["until"] = $"{seed.Today:O}",
            ["at"] = $"{day:O}T00:00:00Z",
            ["start"] = $"{day:O}T16:00:00Z",
            ["time"] = $"{yearAgo:O}T00:00:00Z",
            ["name"] = "演示丹凤古渡污水处理公司",
            ["sha256"] = new('0', 64),
            ["digest"] = new('0', 64),
        };
    }

    private async Task Ask(string route, JsonArray parameters)
    {
        var named = parameters.Where(each => $"{each!["in"]}" == "query").ToDictionary(each => $"{each!["name"]}".ToLowerInvariant(), each => each!);
        var wanted = named.Values.Where(each => each["required"]?.GetValue<bool>() == true || $"{each["name"]}" == "outlet").Select(each => $"{each["name"]}");
        var query = string.Concat(wanted.Select(name => $"{name}={Uri.EscapeDataString(known.GetValueOrDefault(name, "1"))}&"));
        if (await WithIds(route) is not { } path)
        {
            unasked.Add(route);
            return;
        }
        foreach (var person in people)
            if (await Time(person, $"{path}?{query}", route) is not HttpStatusCode.Forbidden and var status)
            {
                if (status != HttpStatusCode.OK)
                    unasked.Add($"{route} ({(int)status})");
                else if (named.ContainsKey("q") && !exports)
                {
                    await Time(person, $"{path}?{query}q={Uri.EscapeDataString("公司421厂")}", $"{route} searched");
                    if (await FullestTab(person, $"{path}?{query}") is { } tab)
                        await Time(person, $"{path}?{query}state={tab}", $"{route} under its fullest tab");
                    await Time(people[^1], $"{path}?{query}", $"{route} by an enterprise");
                    await Time(county, $"{path}?{query}", $"{route} by a county");
                }
                return;
            }
        unasked.Add($"{route} (403)");
    }

    private static async Task<string?> FullestTab(HttpClient person, string path) =>
        await person.GetStringAsync(path) is ['{', ..] page && JsonNode.Parse(page)!["counts"] is JsonObject tabs
            ? tabs.Where(tab => tab.Value!.GetValue<int>() > 10_000).OrderBy(tab => tab.Value!.GetValue<int>()).LastOrDefault().Key
            : null;

    private async Task<string?> WithIds(string route)
    {
        if (route.IndexOf("/{", StringComparison.Ordinal) is not (>= 0 and var at))
            return route;
        var (list, name) = (route[..at], route[(at + 2)..route.IndexOf('}', StringComparison.Ordinal)]);
        foreach (var person in people)
            if (name == "id" && !known.ContainsKey(list) && await person.GetAsync($"{list}?size=1") is { IsSuccessStatusCode: true } answer)
                known[list] = (await Asking.Read(answer) as JsonObject)?["items"]?.AsArray().FirstOrDefault()?["id"]?.ToString() ?? "";
        var id = known.GetValueOrDefault(name == "id" ? list : name, "");
        return id.Length > 0 && route.Replace($"{{{name}}}", id, StringComparison.Ordinal) is var path && !path.Contains('{', StringComparison.Ordinal)
            ? path
            : null;
    }

    // The first call compiles its queries, and counts only where it is too slow to ask again.
    private async Task<HttpStatusCode> Time(HttpClient person, string path, string what)
    {
        queries.Asking = what;
        var (times, all) = (new List<double>(), Stopwatch.StartNew());
        (long Queries, long Bytes) cost;
        do
        {
            var (watch, asked, allocated) = (Stopwatch.StartNew(), queries.Count, GC.GetTotalAllocatedBytes());
            var status = await Call(person, path);
            if (status is not (HttpStatusCode.OK or HttpStatusCode.RequestTimeout))
                return status;
            times.Add(watch.Elapsed.TotalMilliseconds);
            cost = (queries.Count - asked, GC.GetTotalAllocatedBytes() - allocated);
        } while (!exports && times.Count <= 3 && all.Elapsed < (times.Count == 1 ? Patience : EachRoute));
        var counted = times.Skip(times.Count > 1 ? 1 : 0).Order().ToList();
        timed.Add(new(what, Quantile.Of(counted, 0.95), cost.Queries));
        Console.WriteLine(
            $"{timed[^1].P95, 7:0} ms {cost.Queries, 4} queries {cost.Bytes >> 20, 5} MB allocated  {what}  {(exports ? Place.Memory : $"(first {times[0]:0} ms)")}"
        );
        return HttpStatusCode.OK;
    }

    private async Task<HttpStatusCode> Call(HttpClient person, string path)
    {
        using var patience = new CancellationTokenSource(exports ? Patience * 10 : Patience);
        try
        {
            using var answer = await person.GetAsync(path, HttpCompletionOption.ResponseHeadersRead, patience.Token);
            await answer.Content.CopyToAsync(Stream.Null, patience.Token);
            return answer.StatusCode;
        }
        catch (OperationCanceledException)
        {
            return HttpStatusCode.RequestTimeout;
        }
    }

    private void Sum()
    {
        var times = timed.Select(each => each.P95).Order().ToList();
        Console.WriteLine($"not asked, for want of a row or a value: {string.Join(", ", unasked)}");
        Console.WriteLine(
            $"{timed.Count} questions: the middle one {Quantile.Of(times, 0.5):0} ms; {times.Count(ms => ms > 300)} above 300 ms, {times.Count(ms => ms > 1_000)} above 1 s, "
                + $"{times.Count(ms => ms > 5_000)} above 5 s; together {times.Sum() / 1000:0} s; at most {timed.Max(each => each.Queries)} queries; {Place.Memory}"
        );
    }
}
