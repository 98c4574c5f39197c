using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Bench;

/// <summary>One examination, sat by all at once. They wait on its page, begin within a minute, save an answer every ten seconds, and hand in within a minute.
/// Meanwhile others sign in at the pace of all of them in ten minutes.</summary>
internal sealed class ExamBench(CrowdInstallation installation, string exam)
{
    private const int Questions = 50;
    private const int Answers = 6;
    private const string Password = "Bench-Password-2026";

    private readonly ConcurrentBag<(string What, double Milliseconds)> waits = [];

    public static int Run(string[] args)
    {
        var settings = new Dictionary<string, string?>();
        if (args.ElementAtOrDefault(2) is { } postgres)
            (settings["Storage:Kind"], settings["Storage:ConnectionString"]) = ("Postgres", postgres);
        Measure(int.TryParse(args.ElementAtOrDefault(1), out var people) ? people : 1000, settings).GetAwaiter().GetResult();
        return 0;
    }

    private static async Task Measure(int people, Dictionary<string, string?> settings)
    {
        await using var installation = await CrowdInstallation.Open(1, settings);
        var bench = new ExamBench(installation, await Set(await installation.As(Role.EnforcementLead)));
        List<HttpClient> all = [];
        for (var number = 0; number <= people; number++)
            all.Add(await installation.As(Role.EnforcementOfficer, division: "611002"));
        await bench.Sit(all[0], TimeSpan.Zero, TimeSpan.Zero);
        bench.waits.Clear();

        var (watch, spent) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        await Task.WhenAll([
            bench.SignIn(TimeSpan.FromMinutes(10) / people),
            .. all.Skip(1).Select((person, number) => bench.Sit(person, TimeSpan.FromMinutes(1) * number / people, TimeSpan.FromSeconds(10))),
        ]);
        foreach (var some in bench.waits.GroupBy(wait => wait.What).OrderBy(some => some.Key, StringComparer.Ordinal))
        {
            var times = some.Select(wait => wait.Milliseconds).Order().ToList();
            Console.WriteLine($"{some.Key}: {times.Count} times, p50 {Quantile.Of(times, 0.5):0} ms, p95 {Quantile.Of(times, 0.95):0} ms (goal 300 ms)");
        }
        Console.WriteLine($"{(Environment.CpuUsage.TotalTime - spent) / watch.Elapsed:0.00} cores, the examinees' side included");
    }

    private static async Task<string> Set(HttpClient centre)
    {
        var course = new
        {
            title = "岗位培训",
            kind = "postTraining",
            tier = "basic",
            hours = 24,
            validMonths = 60,
        };
        var courseId = $"{(await Asking.Read(await centre.PostAsJsonAsync("/api/courses", course)))["id"]}";
        string[] options = ["一人", "两人", "三人", "四人"];
        for (var number = 0; number < 10 * Questions; number++)
            await Asking.Read(
                await centre.PostAsJsonAsync(
                    "/api/exam-questions",
                    new
                    {
                        courseId,
                        kind = "singleChoice",
                        stem = $"第{number}题：现场检查时，执法人员至少应有几人？",
                        options,
                        solution = "B",
                    }
                )
            );
        var now = DateTimeOffset.UtcNow;
        var rule = new
        {
            courseId,
            title = "统一考试",
            parts = new[]
            {
                new
                {
                    kind = "singleChoice",
                    count = Questions,
                    points = 2,
                },
            },
            passScore = 2 * Answers,
            minutes = 60,
            opensAt = now,
            closesAt = now.AddHours(2),
        };
        return $"/api/exams/{(await Asking.Read(await centre.PostAsJsonAsync("/api/exams", rule)))["id"]}";
    }

    // Everybody passes, so that each handing in makes a certificate.
    private async Task Sit(HttpClient person, TimeSpan late, TimeSpan thinking)
    {
        await Wait(person, late);
        var sitting = $"/api/sittings/{(await Time("begin", person.PostAsync($"{exam}/sit", null)))["id"]}";
        var version = (await Time("read the paper", person.GetAsync($"{sitting}/paper")))["version"]!.GetValue<long>();
        for (var place = 0; place < Answers; place++)
        {
            await Task.Delay(thinking);
            await Time("save an answer", person.PutAsJsonAsync($"{sitting}/answers/{place}", new { text = "B", turn = 1 }));
        }
        await Time("hand in", person.PostAsJsonAsync($"{sitting}/hand-in", new { version }));
        if ($"{(await Time("read the result", person.GetAsync($"{sitting}/paper")))["sitting"]!["state"]}" != "passed")
            throw new InvalidOperationException($"{sitting} has lost answers.");
    }

    // Until he begins, his bell counts again at each signal.
    private static async Task Wait(HttpClient person, TimeSpan late)
    {
        using var begin = new CancellationTokenSource(late);
        try
        {
            await using var line = await person.GetStreamAsync("/api/live", begin.Token);
            await foreach (var signal in SseParser.Create(line).EnumerateAsync(begin.Token))
                if (signal.Data.Contains("inbox", StringComparison.Ordinal))
                {
                    using var count = new HttpRequestMessage(HttpMethod.Get, "/api/inbox/open") { Headers = { { AutomaticRefresh.Header, "1" } } };
                    (await person.SendAsync(count, begin.Token)).Dispose();
                }
        }
        catch (OperationCanceledException) { }
    }

    private async Task SignIn(TimeSpan every)
    {
        await using var scope = installation.Services.GetRequiredService<IServiceScopeFactory>().AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<SignInDb>();
        var account = db.Set<Account>().First();
        account.PasswordHash = scope.ServiceProvider.GetRequiredService<IPasswordHasher<Account>>().HashPassword(account, Password);
        await db.Commit(new AuditRecord("bench.password", "account", account.Id, "测量口令"), default);
        using var browser = new HttpClient { BaseAddress = installation.Pages, DefaultRequestHeaders = { { "X-Requested-With", "qingjian" } } };
        using var pace = new PeriodicTimer(every);
        for (var left = TimeSpan.FromMinutes(1); left > TimeSpan.Zero && await pace.WaitForNextTickAsync(); left -= every)
            await Time("sign in", browser.PostAsJsonAsync("/api/session", new { name = account.UserName, password = Password }));
    }

    private async Task<JsonNode> Time(string what, Task<HttpResponseMessage> call)
    {
        var watch = Stopwatch.StartNew();
        using var answer = await call;
        waits.Add((what, watch.Elapsed.TotalMilliseconds));
        return await Asking.Read(answer);
    }
}
