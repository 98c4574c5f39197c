using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Qingjian.Simulator.Plants;

namespace Qingjian.Simulator.People;

/// <summary>What the people of the demo city do beside their loggers, day by day: plants mark, an officer reviews, the 24-hour watch is notified, a sample is
/// taken. Everything can be done again without duplicates, so the simulator may be started at any time.</summary>
internal sealed class Townspeople(Uri pages, string password, Phones phones, DnsEndPoint gateway, TimeProvider clock)
{
    private const string TokenName = "厂级DCS接口";
    private const string Incinerator = "010000A8900016F061100101",
        Cement = "010000A8900016F061100601",
        Power = "88888880000302";
    private const int PercentOfPast = 30;
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);
    private static readonly TimeSpan Turn = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<string, Person> people = new();

    private readonly TaskCompletionSource firstRound = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when each office has run its first round.</summary>
    public Task FirstRound => firstRound.Task;

    /// <summary>Hears how much of the first day's work is done, in percent.</summary>
    public Action<int>? Report { get; init; }

    /// <summary>Plays the matters of the last weeks where the server begins that early, and leaves it at the real time.</summary>
    public async Task PlayPast(DemoLink server, IReadOnlyList<Plant> plants, CancellationToken ct)
    {
        var began = clock.GetTimestamp();
        server.MoveTo(DateTimeOffset.MinValue);
        if (server.Behind == TimeSpan.Zero)
            return;
        try
        {
            await Chore.Attempt("Diary", Play);
        }
        catch (OperationCanceledException)
        {
            return;
        }
        server.MoveTo(DateTimeOffset.MaxValue);
        Console.WriteLine($"The tour is ready after {(int)clock.GetElapsedTime(began).TotalSeconds} s.");

        async Task<bool> Play()
        {
            var workdays = await RecordsOffice.Calendar(await As("zhidui", ct), Today, ct);
            TimeSpan? whole = null;
            var diary = new Diary(workdays, server, time =>
            {
                server.MoveTo(time);
                Report?.Invoke((int)(PercentOfPast * (1 - server.Behind / (whole ??= server.Behind))));
            });
            var (field, desk, back) = (new FieldOffice(As, server), new FrontDesk(As, server), new BackOffice(As, server));
            var orders = new PastOrders(As, plants, gateway, server);
            Matter[] single = [new DustChecklist(As, server).Week(ct), new TrainingCentre(As, server).Term(ct)];
            await diary.Play([.. field.Matters(ct), .. desk.Matters(ct), .. back.Matters(ct), .. orders.Matters(workdays, Today, ct), .. single], Today);
            server.MoveTo(clock.GetUtcNow().AddSeconds(-10));
            await orders.Send(days: 2, ct);
            return true;
        }
    }

    public Task Run(Task history, CancellationToken ct) => Run(history, history, ct);

    /// <summary>The offices work in parallel, and only the monitoring office waits for the loggers' last days: marks are checked against data.</summary>
    public async Task Run(Task lastDays, Task history, CancellationToken ct)
    {
        var began = clock.GetTimestamp();
        Chore[][] offices = [Enforcement(), Services(), Networks(), Monitoring(lastDays)];
        var later = Later(history);
        Chore[] all = [.. offices.SelectMany(chores => chores), .. later];
        Count();
        try
        {
            for (var ready = false; ; await Task.Delay(Turn, clock, ct))
            {
                var done = await Task.WhenAll(offices.Select(chores => Chore.InOrder(chores, Count, clock, ct)));
                if (!ready && !done.Contains(false))
                {
                    ready = true;
                    Console.WriteLine($"The demo city is ready after {(int)clock.GetElapsedTime(began).TotalSeconds} s.");
                }
                firstRound.TrySetResult();
                await Chore.InOrder(later, Count, clock, ct);
            }
        }
        catch (OperationCanceledException) { }
        finally
        {
            foreach (var person in people.Values)
                person.Dispose();
        }

        void Count() => Report?.Invoke(PercentOfPast + (100 - PercentOfPast) * all.Count(chore => chore.WasTried) / all.Length);
    }

    // An officer is at one place at a time, so these visits follow one another.
    private Chore[] Enforcement() =>
        [
            new("TodaysVisit", new FieldOffice(As, clock).PlanToday, () => Today),
            new("FieldOffice", new FieldOffice(As, clock).Enforce),
            new("FrontDesk", new FrontDesk(As, clock).Work),
            new("BackOffice", new BackOffice(As, clock).Work),
            new("SealOffice", ct => new SealOffice(As, Today).Work(ct)),
        ];

    private Chore[] Services() =>
        [
            new("RecordsOffice", ct => new RecordsOffice(As, Today).BringIn(ct)),
            new("Credit", ct => new RecordsOffice(As, Today).RateCredit(ct)),
            new("Reports", new BackOffice(As, clock).Report),
            new("PlanningOffice", new PlanningOffice(As, clock).Prepare, () => Today.Year),
            new("LegalOffice", ct => new LegalOffice(As, Today).Work(ct)),
            new("FirmOffices", ct => new FirmOffices(As, Today).Work(ct)),
            new("Contractor", new Contractor(As, pages, clock).Report),
            new("Draw", new PlanningOffice(As, clock).Draw),
            new("Inspectorate", new Inspectorate(As, clock).Inspect),
            new("ExamWatch", ct => new ExamWatch(As, Today).Work(ct)),
            new("EvaluationOffice", ct => new EvaluationOffice(As, Today).Work(ct), () => Day),
        ];

    private Chore[] Networks() =>
        [
            new("MonitoringStation", new MonitoringStation(As, clock).Measure, () => clock.GetUtcNow()),
            new("PersonnelOffice", ct => new PersonnelOffice(As, DateOnly.FromDateTime(Day)).KeepFiles(ct), () => Day),
            new("TrainingCentre", ct => Diary.AtOnce(new TrainingCentre(As, clock).Term(ct).Steps)),
            new("Storeroom", new Storeroom(As, clock).Fill),
            new("ForecastRoom", ct => new ForecastRoom(As, Today).Work(ct), () => Day),
            new("StationStaff", ct => new StationStaff(As, Today).Work(ct), () => Day),
        ];

    private Chore[] Monitoring(Task lastDays) =>
        [
            Awaiting("LastDays", lastDays),
            new("Messages", Messages),
            new("PlantMarks", PlantMarks, () => Day),
            new("HandMarks", HandMarks, () => Day),
            new("Review", Review, () => Day),
            new("Sample", Sample, () => Day),
            new("CommandRoom", new CommandRoom(As, clock).Command),
            new("DutyRoom", new DutyRoom(As, clock).HandOver, () => Shift),
        ];

    // The city is ready without these: no post's menu opens on them, and the last four wait for the server's jobs to judge and check the history.
    private Chore[] Later(Task history) =>
        [
            new("OtherNetworks", new OtherNetworks(As, gateway, clock).Measure, () => clock.GetUtcNow()),
            new("TalentPool", new TalentPool(As, clock).Fill),
            new("Trackers", ct => new Trackers(As, Today).Track(ct), () => Day),
            new("ReportOffice", ct => new ReportOffice(As, Today).Work(ct)),
            new("QualityOffice", ct => new QualityOffice(As, Today).Work(ct)),
            Awaiting("History", history),
            new("OrderDesk", new OrderDesk(As).Work),
            new("Laboratory", new Laboratory(As, clock).Analyse),
            new("CountCards", CountCards),
            new("ModelDesk", new ModelDesk(As, clock).Work),
        ];

    private Chore Awaiting(string name, Task data) => new(name, ct => Task.WhenAny(data, Task.Delay(TimeSpan.FromMinutes(10), clock, ct)));

    /// <summary>When the current shift began: the watch changes at eight and at twenty.</summary>
    private DateTime Shift
    {
        get
        {
            var now = clock.GetUtcNow().ToOffset(Beijing).DateTime;
            return now.Date.AddHours(
                now.Hour >= 20 ? 20
                : now.Hour >= 8 ? 8
                : -4
            );
        }
    }

    /// <summary>The last day that can be marked in time with its morning behind it.</summary>
    private DateTime Day
    {
        get
        {
            var now = clock.GetUtcNow().ToOffset(Beijing).DateTime;
            return now.Hour >= 12 ? now.Date : now.Date.AddDays(-1);
        }
    }

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(Beijing).DateTime);

    private Task<Person> As(string name, CancellationToken ct) =>
        ct.IsCancellationRequested ? Task.FromCanceled<Person>(ct) : Task.FromResult(people.GetOrAdd(name, _ => Person.Of(pages, name, password)));

    // The system of a plant marks by its own token: one in time, two too late.
    private async Task PlantMarks(CancellationToken ct)
    {
        var person = await As("qiye1", ct);
        foreach (var old in (await person.Get("api/tokens", ct)).EnumerateArray().Where(token => token.GetProperty("name").GetString() == TokenName).ToList())
            await person.Delete($"api/tokens/{old.GetProperty("id").GetString()}", ct);
        using var system = Person.System(pages, (await person.Post("api/tokens", new { name = TokenName, days = 30 }, ct)).GetProperty("token").GetString()!);
        await Mark(system, Incinerator, "maintenance", Day.AddHours(9.5), 30, "DCS自动标记：更换采样探头滤芯，工单WX-0930", ct);
        await Mark(system, Incinerator, "maintenance", Day.AddDays(-2).AddHours(14), 40, "DCS补报：预处理系统检修，当日接口中断未能标记", ct);
        await Mark(system, Incinerator, "maintenance", Day.AddDays(-2).AddHours(20), 30, "DCS补报：全系统校准，校准记录已上传", ct);
    }

    // By hand: one that stands, one that its own data contradict, one for an officer to see.
    private async Task HandMarks(CancellationToken ct)
    {
        var cement = await As("qiye3", ct);
        await Mark(cement, Cement, "calibration", Day.AddHours(4), 30, "零点、量程漂移核查，记录编号JZ-0400", ct);
        await Mark(cement, Cement, "stopped", Day.AddHours(10), 90, "停窑检修篦冷机", ct);
        var power = await As("qiye2", ct);
        await Mark(power, Power, "calibration", Day.AddHours(5), 60, "季度比对前校准，标气批号N2-0611", ct);
    }

    private static Task<JsonElement> Mark(Person person, string mn, string kind, DateTime from, int minutes, string reason, CancellationToken ct) =>
        person.Post(
            "api/marks",
            new
            {
                mn,
                kind,
                from = new DateTimeOffset(from, Beijing),
                to = new DateTimeOffset(from.AddMinutes(minutes), Beijing),
                reason,
                key = string.Create(CultureInfo.InvariantCulture, $"demo-{from:yyyyMMddHHmm}"),
            },
            ct
        );

    // One late mark is found in order; the others wait for whoever looks at the demo.
    private async Task Review(CancellationToken ct)
    {
        var officer = await As("jianguan", ct);
        foreach (
            var mark in (await officer.Get("api/marks?state=waiting&size=200", ct))
                .GetProperty("items")
                .EnumerateArray()
                .Where(mark => mark.GetProperty("note").GetString()!.Contains("校准记录已上传", StringComparison.Ordinal))
        )
        {
            var path = $"api/marks/{mark.GetProperty("id").GetString()}";
            var version = (await officer.Get(path, ct)).GetProperty("mark").GetProperty("version").GetInt64();
            await officer.Post($"{path}/accept", new { version, reason = "校准记录与时段一致，接口中断情况属实。" }, ct);
        }
    }

    // How the quarter stands for yellow and red cards; again until its days are judged.
    private async Task<bool> CountCards(CancellationToken ct)
    {
        var officer = await As("jianguan", ct);
        if ((await officer.Get("api/cards/runs", ct)).EnumerateArray().Any(run => run.GetProperty("yellow").GetInt32() > 0))
            return true;
        // A quarter that has just begun has nothing to count.
        var day = Day.AddDays(-15);
        return (await officer.Post("api/cards/runs", new { year = day.Year, quarter = (day.Month + 2) / 3 }, ct)).GetProperty("yellow").GetInt32() > 0;
    }

    private async Task Messages(CancellationToken ct)
    {
        var administrator = await As("xitong", ct);
        var text = await Channel(administrator, "sms", "短信网关", $"{phones.Address}/sms", """{"phone":"{手机}","text":"{内容}"}""", ct);
        var chat = await Channel(administrator, "weCom", "值班工作群", $"{phones.Address}/robot", "", ct);
        await Subscribe(
            administrator,
            chat,
            new
            {
                channelId = chat,
                address = "",
                kinds = Array.Empty<string>(),
                leastLevel = "yellow",
                group = "市局值班工作群",
                division = "611000",
            },
            ct
        );
        foreach (var (name, phone) in new[] { ("jianguan", "13900000101"), ("jiankong", "13900000102"), ("qiye2", "13900000203") })
        {
            var person = await As(name, ct);
            await Subscribe(
                person,
                text,
                new
                {
                    channelId = text,
                    address = phone,
                    kinds = Array.Empty<string>(),
                    leastLevel = "",
                },
                ct
            );
        }
    }

    private static async Task<string> Channel(Person administrator, string kind, string name, string url, string body, CancellationToken ct)
    {
        var there = (await administrator.Get("api/messages/channels", ct))
            .EnumerateArray()
            .FirstOrDefault(channel => channel.GetProperty("name").GetString() == name);
        var (known, version) =
            there.ValueKind == JsonValueKind.Object ? (there.GetProperty("id").GetString(), there.GetProperty("version").GetInt64()) : (null, 0);
        if (known is not null && there.GetProperty("settings").GetProperty("url").GetString() == url)
            return known;
        var settings = new
        {
            host = "",
            port = 25,
            startTls = false,
            userName = "",
            from = "",
            url,
            body,
            contentType = "application/json",
            success = body.Length > 0 ? "ok" : "",
        };
        var request = new
        {
            version,
            kind,
            name,
            enabled = true,
            settings,
            token = (string?)null,
            signingKey = (string?)null,
            quietFrom = "22:00",
            quietTo = "07:00",
            quietPasses = "yellow",
        };
        return (
            known is null
                ? await administrator.Post("api/messages/channels", request, ct)
                : await administrator.Put($"api/messages/channels/{known}", request, ct)
        )
            .GetProperty("id")
            .GetString()!;
    }

    private static async Task Subscribe(Person person, string channel, object wish, CancellationToken ct)
    {
        var mine = (await person.Get("api/messages/subscriptions", ct)).GetProperty("subscriptions").EnumerateArray();
        if (
            !mine.Any(each =>
                each.GetProperty("channelId").GetString() == channel
                && (each.GetProperty("mine").GetBoolean() || each.GetProperty("level").GetString() == "group")
            )
        )
            await person.Post("api/messages/subscriptions", wish, ct);
    }

    // The first two samplers that have never filled a bottle: one logger of 2017 (3015) and one of 2025 (3022).
    private async Task Sample(CancellationToken ct)
    {
        var officer = await As("jianguan", ct);
        foreach (
            var sampler in (await officer.Get("api/samplers?size=50", ct))
                .GetProperty("items")
                .EnumerateArray()
                .Where(one => one.GetProperty("mn").GetString() is "010000A8900016F061101001" or "010000A8900016F061101301")
        )
            if (sampler.GetProperty("lastAt").ValueKind == JsonValueKind.Null)
                await officer.Post(
                    $"api/samplers/{sampler.GetProperty("id").GetString()}/order",
                    new { reason = "汛期加密监督，抽取比对样品", factor = "w01018" },
                    ct
                );
    }
}
