using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Corrections;
using Qingjian.Vocabulary;
using Shouldly;

namespace Qingjian.Tests.Matters.WholeQuarter;

internal sealed record Colleague(string Id, string Name, HttpClient Client);

/// <summary>A county's branch of eight people: a leader, a head of the team, a clerk and five officers. They call what the pages call, and keep a diary. One
/// action is one button, however many entities it changes.</summary>
internal sealed class Office(HostFixture host)
{
    public const string County = "611002";
    public const string Branch = "演示市生态环境局商州分局";

    /// <summary>A Saturday that makes up for a holiday. No other day of the quarter is out of the ordinary.</summary>
    public static readonly DateOnly First = new(2026, 10, 10);
    public static readonly DateOnly Middle = new(2026, 11, 18);
    public static readonly DateOnly Last = new(2026, 12, 31);
    public static readonly string[] Departments = ["商州区城市管理局", "商州区水利局", "商州区住房和城乡建设局"];

    private readonly List<(DateOnly Day, bool Afternoon, Func<Task> Do)> diary = [];

    public HostFixture Host => host;
    public Ledger Ledger { get; } = new();
    public Random Dice { get; } = new(20261010);
    public string BranchId { get; } = NewId.Make();
    public HttpClient Leader { get; private set; } = null!;
    public HttpClient Lead { get; private set; } = null!;
    public HttpClient Clerk { get; private set; } = null!;

    /// <summary>The clerk in her second post, in which she keeps the files of her colleagues.</summary>
    public HttpClient Keeper { get; private set; } = null!;
    public List<Colleague> Officers { get; } = [];
    public List<Firm> Firms { get; } = [];

    public Dictionary<string, int> Acts { get; } = [];

    /// <summary>Forms in which an entry mistake can be made: entries, dispatches and replies.</summary>
    public int Entries { get; set; }
    public List<string> Slips { get; } = [];

    /// <summary>All that was refused or differs. The quarter goes on, so that one run tells everything.</summary>
    public List<string> Faults { get; } = [];

    public DateTimeOffset Now => host.Clock.GetUtcNow();
    public DateOnly Today => BeijingTime.DayOf(Now);

    public static bool IsWorkday(DateOnly day) => day == First || day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday);

    public static DateTimeOffset At(DateOnly day, int hour) => BeijingTime.StartOf(day).AddHours(hour);

    public async Task Set(int firms)
    {
        host.Clock.SetBeijing(2026, 10, 8, 10);
        var people = "局长 大队长 内勤 王执法 李执法 孙执法 周执法 吴执法".Split(' ').Select(name => (Id: NewId.Make(), Name: name)).ToList();
        Firms.AddRange(Enumerable.Range(1, firms).Select(n => new Firm(NewId.Make(), $"丹江{n}号家具厂")));
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            db.Add(Unit(NewId.Make(), "611000", OrganisationKind.Bureau, "演示市生态环境局", "演示局"));
            db.Add(Unit(BranchId, County, OrganisationKind.Branch, Branch, "商州分局"));
            db.AddRange(people.Select(each => Employed(each.Id, each.Name)));
            db.AddRange(people.Skip(3).Select(each => Certified(each.Id)));
            db.AddRange(Firms.Select(firm => Registered(firm, db.Now)));
            await db.Commit(new AuditRecord("test.scene", "scene", BranchId, "布置场景"), default);
            return true;
        });
        (Leader, Lead) = (await Post(Role.BureauLeader, 0), await Post(Role.EnforcementLead, 1));
        (Clerk, Keeper) = (await Post(Role.SupervisionOfficer, 2), await Post(Role.SecurityAdministrator, 2));
        for (var n = 3; n < people.Count; n++)
            Officers.Add(new(people[n].Id, people[n].Name, await Post(Role.EnforcementOfficer, n)));
        foreach (var name in Departments)
            await Send(Clerk, "/api/departments", new { name });

        async Task<HttpClient> Post(Role role, int n)
        {
            var client = await host.As(role, County, name: people[n].Name, personId: people[n].Id, organisationId: BranchId);
            return client;
        }
    }

    public Firm AnyFirm(Firm? but = null)
    {
        var n = Dice.Next(Firms.Count);
        return Firms[n] == but ? Firms[(n + 1) % Firms.Count] : Firms[n];
    }

    /// <summary>The day so many working days from today.</summary>
    public DateOnly After(int workdays) => workdays == 0 ? Today : Enumerable.Range(1, 99).Select(Today.AddDays).Where(IsWorkday).ElementAt(workdays - 1);

    public void Later(int workdays, Func<Task> work) => diary.Add((After(workdays), false, work));

    public void ThisAfternoon(Func<Task> work) => diary.Add((Today, true, work));

    public async Task DoDiary(bool afternoon)
    {
        foreach (var line in diary.FindAll(each => each.Day == Today && each.Afternoon == afternoon))
            await Try(line.Do);
    }

    /// <summary>Whether the next entity gets an entry mistake. No mistake is made that would still be unnoticed when the books are compared.</summary>
    public bool IsSlipDue(int entities, int slips, int every) => slips * every <= entities && !(Today <= Middle && Middle < After(3));

    public async Task Try(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception fault) when (fault is ShouldAssertException or InvalidOperationException or KeyNotFoundException)
        {
            var places = fault.StackTrace!.Split('\n').Where(line => line.Contains("WholeQuarter.", StringComparison.Ordinal)).Take(3);
            Faults.Add($"{Today:MM-dd} {fault.Message.ReplaceLineEndings(" ")} {string.Join(' ', places.Select(line => line.Split('/')[^1]))}");
        }
    }

    /// <summary>Notes where the lines that the program shows are not those of the ledger.</summary>
    public void Same(string what, IEnumerable<string> shown, IEnumerable<string> truth)
    {
        var (extra, missing) = (shown.ToList(), new List<string>());
        foreach (var line in truth)
            if (!extra.Remove(line))
                missing.Add(line);
        if (extra.Count + missing.Count > 0)
            Faults.Add(
                $"{Today:MM-dd} {what}: {extra.Count} false [{string.Join(" | ", extra.Take(4))}], "
                    + $"{missing.Count} missing [{string.Join(" | ", missing.Take(4))}]"
            );
    }

    public void Same(string what, int shown, int truth) => Same(what, [$"{shown}"], [$"{truth}"]);

    public Task<JsonElement> Send(HttpClient who, string path, object body)
    {
        Count(path.Split('/')[2]);
        return who.PostAsJsonAsync(path, body).Done();
    }

    public Task<JsonElement> Take(HttpClient who, string thing, string act, object? body = null)
    {
        Count($"{thing.Split('/')[2]}.{act}");
        return who.Take(thing, act, body).Done();
    }

    /// <summary>Ticks rows, checks that all allow the action, and takes it.</summary>
    public async Task TakeMany(HttpClient who, string type, string act, List<string> ids, object? body = null)
    {
        if (ids.Count == 0)
            return;
        Count($"many.{act}");
        var versions = (await who.PostAsJsonAsync("/api/many/check", new { ids }).Done()).GetProperty("versions");
        foreach (var some in ids.Chunk(200))
        {
            var entities = some.Select(id => new { id, version = versions.GetProperty(id).GetInt64() });
            var taken = await who.PostAsJsonAsync(
                    "/api/many/take",
                    new
                    {
                        type,
                        act,
                        things = entities,
                        body = body ?? new { },
                    }
                )
                .Done();
            taken.Each("refused", "why").ShouldBeEmpty();
        }
    }

    /// <summary>更正, or without values 撤回: previewed, asked for, and where others rely on it approved out of the inbox of a second person.</summary>
    public async Task PutRight(HttpClient who, string id, params (string Key, string Value)[] values)
    {
        Count(values.Length == 0 ? "corrections.withdraw" : "corrections.correct");
        var preview = await who.Preview(id, values).Done();
        var asked = await (values.Length == 0 ? who.Withdraw(id) : who.Correct(id, values)).Done();
        asked.Text("state").ShouldBe(preview.GetProperty("approvers").GetArrayLength() > 0 ? "waiting" : "done");
        if (asked.Text("state") == "done")
            return;
        var second = who == Lead ? Leader : Lead;
        (await second.Box("todo")).ShouldContain(asked.Id());
        await Take(second, $"/api/corrections/{asked.Id()}", "approve");
    }

    /// <summary>Ids of the likely doubles that a form shows before it saves.</summary>
    public static async Task<List<string>> Doubles(HttpClient who, string type, object matter) =>
        [
            .. (await who.PostAsJsonAsync("/api/corrections/doubles", new { type, matter }).Done())
                .EnumerateArray()
                .Select(one => one.Text("path").Split('/')[^1]),
        ];

    /// <summary>All pages of a list, as the head of the team sees it.</summary>
    public async Task<List<JsonElement>> Rows(string list, string filter = "")
    {
        var rows = new List<JsonElement>();
        for (var page = 1; ; page++)
        {
            var read = await Lead.Read($"/api/{list}?{filter}&size=100&page={page}");
            rows.AddRange(read.GetProperty("items").EnumerateArray());
            if (page * 100 >= read.GetProperty("total").GetInt32())
                return rows;
        }
    }

    public Task Run<TJob>()
        where TJob : IRecurringJob =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<TJob>().Run(default);
            return true;
        });

    private void Count(string act)
    {
        Acts[act] = Acts.GetValueOrDefault(act) + 1;
        host.Clock.Advance(TimeSpan.FromSeconds(5));
    }

    private static Organisation Unit(string id, string division, OrganisationKind kind, string name, string shortName) =>
        new()
        {
            Id = id,
            Division = division,
            Kind = kind,
            Name = name,
            ShortName = shortName,
            DocumentPrefix = kind == OrganisationKind.Bureau ? "演环" : "演州环",
        };

    private Person Employed(string id, string name) =>
        new()
        {
            Id = id,
            Division = County,
            OrganisationId = BranchId,
            Name = name,
            JobTitle = "科员",
        };

    private static Certificate Certified(string person) =>
        new()
        {
            Id = NewId.Make(),
            PersonId = person,
            Number = $"陕{person[^8..]}",
            Issuer = "陕西省司法厅",
            Area = County,
            ValidFrom = new(2023, 1, 1),
            ValidTo = new(2028, 12, 31),
        };

    private static Enterprise Registered(Firm firm, DateTimeOffset now) =>
        new()
        {
            Id = firm.Id,
            Name = firm.Name,
            Division = County,
            Industry = "2110",
            Address = $"工业路{firm.Name[2..^3]}",
            CreatedAt = now,
        };
}
