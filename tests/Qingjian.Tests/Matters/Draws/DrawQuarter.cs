using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Draws;
using Qingjian.Matters;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Matters.Draws;

/// <summary>A county with five inspectors works through a draw, day by day. One action is one button of the pages, however many entities it changes.</summary>
internal sealed class DrawQuarter(HostFixture host)
{
    /// <summary>The first working day after the draw: a Saturday that makes up for a holiday.</summary>
    public static readonly DateOnly First = new(2026, 10, 10);
    private readonly List<(string Id, HttpClient Client)> inspectors = [];

    public HttpClient Lead { get; private set; } = null!;
    public HttpClient Leader { get; private set; } = null!;
    public string Id { get; private set; } = "";
    public string Path => $"/api/draws/{Id}";
    public int Acts { get; private set; }
    public IReadOnlyList<(string Id, HttpClient Client)> Inspectors => inspectors;

    /// <summary>With the scene's own there are so many sources, and a source of drinking water. Every second one bears a tag.</summary>
    public async Task Set(int sources)
    {
        host.Clock.SetBeijing(2026, 10, 8, 10);
        var scene = await MattersScene.Set(host);
        var people = new[] { "孙执法", "周执法", "吴执法" }.Select(name => (Id: NewId.Make(), Name: name)).ToList();
        await Change(db =>
        {
            foreach (var (id, name) in people)
            {
                db.Add(
                    new Person
                    {
                        Id = id,
                        Division = "611000",
                        OrganisationId = scene.Bureau,
                        Name = name,
                        JobTitle = "执法人员",
                    }
                );
                db.Add(
                    new Certificate
                    {
                        Id = NewId.Make(),
                        PersonId = id,
                        Number = $"陕{id[^8..]}",
                        Issuer = "陕西省司法厅",
                        Area = "611000",
                        ValidFrom = new(2023, 1, 1),
                        ValidTo = new(2028, 12, 31),
                    }
                );
            }
            for (var n = 0; n < sources; n++)
                db.Add(
                    new Enterprise
                    {
                        Id = NewId.Make(),
                        Name = n == 0 ? "二龙山水库水源地" : $"抽查{n}厂",
                        Kind = n == 0 ? "water-source" : Enterprise.OrdinaryKind,
                        Division = "611002",
                        Industry = n == 0 ? "" : "2110",
                        Address = $"工业路{n}号",
                        Tags = n % 2 == 1 ? ["涉喷涂"] : [],
                        CreatedAt = db.Now,
                    }
                );
            return Task.CompletedTask;
        });
        foreach (var (id, name) in people.Append((scene.Wang, "王执法")).Append((scene.Li, "李执法")))
            inspectors.Add((id, await scene.Officer(id, name)));
        (Lead, Leader) = (await scene.Lead(), await host.As(Role.BureauLeader, "611000"));
    }

    /// <summary>Seals the lists, and draws on the next day.</summary>
    public async Task Draw(object wish)
    {
        Id = (await Lead.PostAsJsonAsync("/api/draws", wish).Done()).Id();
        host.Clock.Advance(TimeSpan.FromDays(1));
        await Lead.Take(Path, "enter", new { value = "04 11 17" }).Done();
        await Leader.Take(Path, "draw", new { value = "04 11 17" }).Done();
        Acts += 3;
    }

    public Task<JsonElement> Progress() => Lead.Read($"{Path}/progress");

    /// <summary>按抽取派发, in portions as the page does it; then the inspectors accept.</summary>
    public async Task Send()
    {
        var (visitOn, perDay, rest) = ((await Progress()).Text("nextWorkday"), (int?)null, 1);
        while (rest > 0)
        {
            var request = new
            {
                visitOn,
                perDay,
                spread = true,
                most = 20,
            };
            var sent = await Lead.PostAsJsonAsync($"{Path}/send", request).Done();
            sent.Each("left", "reason").ShouldBeEmpty();
            (perDay, rest) = (sent.GetProperty("perDay").GetInt32(), sent.GetProperty("rest").GetInt32());
        }
        Acts++;
        foreach (var (_, client) in inspectors)
        {
            (await client.Box("todo")).Count(id => id.StartsWith(Id, StringComparison.Ordinal)).ShouldBeLessThanOrEqualTo(1);
            foreach (var row in (await client.Read("/api/inbox?box=todo&kind=抽查")).GetProperty("items").EnumerateArray())
                row.Text("title").ShouldContain($"：{(await client.Read($"/api{row.Text("path")}")).GetProperty("total")}家");
            var toAccept = await client.Read("/api/tasks?state=dispatched&mine=true&cells=true");
            toAccept.GetProperty("cells").EnumerateArray().ShouldAllBe(row => row.GetProperty("next").GetProperty("mine").GetBoolean());
            (await client.Read("/api/tasks?state=dispatched&waitsForMe=true"))
                .GetProperty("total")
                .GetInt32()
                .ShouldBe(toAccept.GetProperty("total").GetInt32());
            await OnMany(client, "accept", "state=dispatched&mine=true");
        }
    }

    /// <summary>The one cause that holds visits up is told to whoever dispatches. One button draws the substitutes and sends them out.</summary>
    public async Task Substitute(string remedy, string words)
    {
        await Run<CheckDrawnVisits>();
        (await Lead.Box("todo")).ShouldContain(Id);
        var cause = (await Progress()).GetProperty("causes").EnumerateArray().ShouldHaveSingleItem();
        cause.Text("remedy").ShouldBe(remedy);
        cause.Text("words").ShouldContain(words);
        await Lead.Take(Path, "substitute", new { cause = cause.Text("key") }).Done();
        await Send();
        (await Progress()).GetProperty("causes").GetArrayLength().ShouldBe(0);
        (await Lead.Box("todo")).ShouldNotContain(Id);
    }

    /// <summary>The last visit that is planned.</summary>
    public Task<FieldTask> LastVisit() =>
        host.InScope(services =>
            services
                .GetRequiredService<MattersDb>()
                .Tasks.AsNoTracking()
                .Where(task => task.DrawId == Id && task.State == TaskState.Accepted)
                .OrderByDescending(task => task.VisitOn)
                .ThenBy(task => task.Id)
                .FirstAsync()
        );

    public async Task AnInspectorLeaves()
    {
        var id = (await LastVisit()).LeadPersonId;
        await Change(async db => (await db.People.SingleAsync(person => person.Id == id)).LeftOn = db.Today);
        inspectors.RemoveAll(each => each.Id == id);
        await Substitute("inspector", "离岗");
    }

    public async Task AnInspectorIsAway()
    {
        var last = await LastVisit();
        var away = new Absence
        {
            Id = NewId.Make(),
            PersonId = last.LeadPersonId!,
            Reason = "培训",
            From = last.VisitOn!.Value,
            Until = last.VisitOn.Value.AddDays(1),
        };
        await Change(db => db.AddAsync(away).AsTask());
        await Substitute("inspector", "不在岗");
    }

    public async Task AnInspectorRecuses()
    {
        var last = await LastVisit();
        var client = inspectors.Single(each => each.Id == last.LeadPersonId).Client;
        await client.PostAsJsonAsync("/api/recusals", new { enterpriseId = last.EnterpriseId, reason = "近亲属在该单位任职" }).Done();
        await Substitute("inspector", "申报回避");
    }

    public async Task AFirmCloses()
    {
        var id = (await LastVisit()).EnterpriseId;
        await Change(async db => (await db.Enterprises.SingleAsync(firm => firm.Id == id)).State = EnterpriseState.Closed);
        await Substitute("firm", "已关闭");
    }

    /// <summary>A day passes: its visits are made and find nothing, the jobs run, and nothing is overdue in the morning or in the evening.</summary>
    public async Task Live(DateOnly day)
    {
        host.Clock.SetBeijing(day.Year, day.Month, day.Day, 9);
        await NothingIsLate();
        await host.InScope(async services =>
        {
            var (db, workflow) = (services.GetRequiredService<MattersDb>(), services.GetRequiredService<Workflow<FieldTask>>());
            foreach (var task in await db.Tasks.Where(task => task.DrawId == Id && task.VisitOn == day && task.State == TaskState.Accepted).ToListAsync())
            {
                (await workflow.Run<ArriveByPhone, ArriveByPhone.Arrival>(task, new(NewId.Make(), db.Now, task.Crew, day, null), default)).ShouldBeNull();
                (await workflow.Run<TakeFeedback, Visit>(task, new(false, "未发现问题", ""), default)).ShouldBeNull();
            }
            return true;
        });
        host.Clock.SetBeijing(day.Year, day.Month, day.Day, 22);
        await NothingIsLate();
        await Run<WatchDraws>();
    }

    public Task Review() => OnMany(Lead, "finish", "state=toReview&result=clean");

    /// <summary>A stranger draws the published file again.</summary>
    public async Task<DrawFile> Published()
    {
        using var stranger = host.Anonymous();
        var file = DrawFile.Read(await stranger.GetStringAsync($"/api/public/draws/{Id}/file"));
        file.Check().Right.ShouldBeTrue();
        return file;
    }

    /// <summary>Visits made as the draw, the plan, the list of visits and the list of tasks count them.</summary>
    public async Task<int[]> Counted(string plan) =>
        [
            (await Progress()).GetProperty("all").GetProperty("done").GetInt32(),
            (await Lead.Read($"/api/year-plans/{plan}/progress")).EnumerateArray().Sum(line => line.GetProperty("done")[3].GetInt32()),
            (await Rows(Lead, "/api/visits?year=2026")).Sum(row => row.GetProperty("done").GetInt32()),
            (await Lead.Read($"/api/tasks?drawId={Id}&result=clean")).GetProperty("total").GetInt32(),
            await host.InScope(async services => (await ActivatorUtilities.CreateInstance<InspectionSet>(services).Read(new(), RowFields.All, default)).Count),
        ];

    public Task Run<TJob>()
        where TJob : IRecurringJob =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<TJob>().Run(default);
            return true;
        });

    private async Task NothingIsLate()
    {
        await Run<EscalateTasks>();
        var late = await host.InScope(services =>
        {
            var db = services.GetRequiredService<MattersDb>();
            var now = db.Now;
            return db.Tasks.CountAsync(task => task.DrawId == Id && (task.StepDue < now || task.Escalated > 0));
        });
        late.ShouldBe(0);
        (await Lead.Box("urged")).ShouldBeEmpty();
        (await Lead.Box("todo")).Count.ShouldBeLessThan(5);
    }

    private async Task OnMany(HttpClient who, string act, string filter)
    {
        var ids = (await Rows(who, $"/api/tasks?drawId={Id}&{filter}")).ConvertAll(row => row.Id());
        if (ids.Count == 0)
            return;
        var versions = (await who.PostAsJsonAsync("/api/many/check", new { ids }).Done()).GetProperty("versions");
        foreach (var some in ids.Chunk(200))
        {
            var request = new
            {
                type = "task",
                act,
                things = some.Select(id => new { id, version = versions.GetProperty(id).GetInt64() }),
                body = new { },
            };
            (await who.PostAsJsonAsync("/api/many/take", request).Done()).Each("refused", "why").ShouldBeEmpty();
        }
        Acts++;
    }

    private static async Task<List<JsonElement>> Rows(HttpClient who, string path)
    {
        var rows = new List<JsonElement>();
        for (var page = 1; ; page++)
        {
            var read = await who.Read($"{path}&size=100&page={page}");
            rows.AddRange(read.GetProperty("items").EnumerateArray());
            if (page * 100 >= read.GetProperty("total").GetInt32())
                return rows;
        }
    }

    private Task<bool> Change(Func<RegistryDb, Task> change) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            await change(db);
            await db.Commit(new AuditRecord("test.scene", "scene", "draw", "布置场景"), default);
            return true;
        });
}
