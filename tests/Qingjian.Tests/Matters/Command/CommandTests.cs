using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Command.Sessions;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Command;

[Drives(
    typeof(ScreenKey),
    typeof(ConveneSession),
    typeof(SeatAttendees),
    typeof(NoteRemark),
    typeof(NoteMotion),
    typeof(StrikeLine),
    typeof(ConcludeSession),
    typeof(FinishResolution),
    typeof(ChangeResolution),
    typeof(DropResolution)
)]
public abstract class CommandTests(HostFixture host)
{
    private const string Sessions = "/api/joint-sessions";

    [Fact]
    [Trait("run", "quick")]
    public async Task An_alarm_is_one_matter_until_a_free_pair_is_on_site()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var elsewhere = await host.As(Role.EnforcementLead, "611026");
        await Alarm(scene, "数据缺失", "blue", hoursAgo: 2);
        await Alarm(scene, "二氧化硫小时超标", "orange", hoursAgo: 1);
        await Alarm(scene, "前天的警情", "red", hoursAgo: 30);

        var matter = await Matter(lead, scene);
        (matter.Text("what"), matter.Text("attention"), matter.Text("word"), matter.Text("element")).ShouldBe(
            ("二氧化硫小时超标等 2 条", "nobody", "未处置", "air")
        );
        matter.GetProperty("since").GetDateTimeOffset().ShouldBe(host.Clock.GetUtcNow().AddHours(-2));
        matter.GetProperty("site").GetProperty("longitude").GetDouble().ShouldBe(109.94);
        (await elsewhere.Read("/api/screen/pressing")).Each("matters", "id").ShouldBeEmpty();
        (await elsewhere.GetAsync($"/api/command/pairs?enterpriseId={scene.EnterpriseId}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        // Of the two whose certificates hold, only Wang can sign in.
        (await Pairs(lead, $"enterpriseId={scene.EnterpriseId}")).ShouldContain((scene.Wang, scene.Li));
        var clue = (await scene.ClueFromExceedance(lead)).Text("id");
        (await Matter(lead, scene)).Text("clueId").ShouldBe(clue);
        var task = await scene.TaskFor(lead, clue);
        var path = $"/api/tasks/{task}";
        (await Matter(lead, scene)).Text("word").ShouldBe("未派发");
        var board = await lead.Read("/api/command/board");
        board.Each("tasks", "id").ShouldContain(task);
        board.Each("units", "id").ShouldContain(scene.Bureau);

        await lead.Take(path, "triage", new { priority = "urgent", alert = false }).Done();
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await lead.Take(path, "transfer", new { organisationId = scene.Bureau, reason = "由市局办理" }).Done();
        (await lead.Read(path)).GetProperty("stepSince").GetDateTimeOffset().ShouldBe(host.Clock.GetUtcNow());
        await lead.Take(path, "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        matter = await Matter(lead, scene);
        (matter.Text("attention"), matter.Text("word"), matter.GetProperty("sendable").GetBoolean()).ShouldBe(("coming", "已派王执法、李执法", false));
        (await Pairs(lead, $"taskId={task}")).ShouldNotContain((scene.Wang, scene.Li));
        (await lead.Read("/api/command/board")).Each("units", "id").ShouldNotContain(scene.Bureau);

        host.Clock.Advance((await lead.Read(path)).GetProperty("stepDue").GetDateTimeOffset().AddMinutes(1) - host.Clock.GetUtcNow());
        matter = await Matter(lead, scene);
        (matter.Text("attention"), matter.Text("word"), matter.GetProperty("sendable").GetBoolean()).ShouldBe(("nobody", "无人接受", true));
        var cards = (await lead.Read("/api/overview")).GetProperty("cards").EnumerateArray().ToDictionary(card => card.Text("key"));
        foreach (var (block, figure, card) in new[] { ("supervision", "unanswered", "duty-alarms"), ("matters", "late", "tasks-late") })
        {
            var shown = (await lead.Read($"/api/screen/{block}")).GetProperty(figure);
            (shown.Text("path"), shown.GetProperty("value").GetInt32()).ShouldBe((cards[card].Text("path"), cards[card].GetProperty("value").GetInt32()));
            var inCounty = await lead.Read($"/api{shown.Text("path")}&division=611002");
            shown.GetProperty("parts").GetProperty("611002").GetInt32().ShouldBe(inCounty.GetProperty("total").GetInt32());
        }

        // The time to accept counts from the approved day; another crew has its own.
        var today = BeijingTime.DayOf(host.Clock.GetUtcNow());
        await lead.Take(
                path,
                "reassign",
                new
                {
                    lead = scene.Wang,
                    second = scene.Li,
                    visitOn = today.AddDays(1),
                    reason = "改期",
                }
            )
            .Done();
        (await Matter(lead, scene)).Text("word").ShouldBe("已派王执法、李执法");
        await lead.Take(
                path,
                "reassign",
                new
                {
                    lead = scene.Li,
                    second = scene.Wang,
                    visitOn = today,
                    reason = "没人接",
                }
            )
            .Done();
        (await Matter(lead, scene)).Text("attention").ShouldBe("coming");

        await wang.Take(path, "accept").Done();
        await scene.Arrived(wang, task);
        (await Matter(lead, scene)).Text("attention").ShouldBe("there");
        (await lead.Read("/api/screen/matters")).Each("crews", "taskId").ShouldBe([task]);
        (await lead.Read("/api/tasks?out=true")).Each("items", "id").ShouldBe([task]);
    }

    [Fact]
    public async Task A_hung_screen_outlasts_the_session_and_opens_nothing_else()
    {
        var (scene, chief) = (await MattersScene.Set(host), NewId.Make());
        using var lead = await host.As(Role.EnforcementLead, personId: chief);
        var task = await Plan(lead, scene);
        await Seal(task, chief);
        var known = await Tasks(lead);
        (await lead.PostAsJsonAsync("/api/screen/key", new { days = 91 }).Code()).ShouldBe("screen-days");
        var cookie = await Hang(lead);
        using var wall = With("Cookie", cookie);

        (await Tasks(wall)).ShouldBe(known - 1, "a sealed task is not for the room");
        host.Clock.Advance(TimeSpan.FromDays(2));
        (await wall.Read("/api/screen/area")).Each("parts", "code").ShouldContain("611002");
        var secret = cookie.Split('=')[1];
        using var asToken = With("Authorization", $"Bearer {secret}");
        using var asSession = With("Cookie", $"qj_session={secret}");
        foreach (var holder in new[] { wall, asToken, asSession })
        {
            (await holder.GetAsync("/api/tasks")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
            (await holder.PostAsJsonAsync("/api/screen/key", new { days = 90 })).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        }
        host.Clock.Advance(TimeSpan.FromDays(1));
        (await wall.GetAsync("/api/screen/area")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);

        using var again = With("Cookie", await Hang(lead));
        (await lead.Read("/api/tokens")).EnumerateArray().Count(key => key.Text("kind") == "screen").ShouldBe(1);
        await lead.DeleteAsync("/api/screen/key").Done();
        (await again.GetAsync("/api/screen/area")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await lead.PostAsJsonAsync(Sessions, Session([scene.Wang], task)).Code()).ShouldBe("session-sealed");

        static async Task<int> Tasks(HttpClient who) => (await who.Read("/api/screen/matters")).GetProperty("tasks").GetProperty("value").GetInt32();

        static async Task<string> Hang(HttpClient who) =>
            (await who.PostAsJsonAsync("/api/screen/key", new { days = 3 })).Headers.GetValues("Set-Cookie").Single().Split(';')[0];

        HttpClient With(string header, string value)
        {
            var client = host.Anonymous();
            client.DefaultRequestHeaders.Add(header, value);
            return client;
        }
    }

    [Fact]
    public async Task The_decisions_of_a_joint_session_go_to_their_owners_and_show_in_the_record()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var li = await host.As(Role.EnforcementOfficer, "611026", personId: scene.Li);
        using var stranger = await host.As(Role.EnforcementLead, "611026");
        var (about, today) = (await Plan(lead, scene), BeijingTime.DayOf(host.Clock.GetUtcNow()));
        (await lead.PostAsJsonAsync(Sessions, Session([], about)).Code()).ShouldBe("session-people");
        (await stranger.PostAsJsonAsync(Sessions, Session([scene.Li], about)).Code()).ShouldBe("session-subject");
        var id = (await lead.PostAsJsonAsync(Sessions, Session([scene.Wang], about)).Done()).Text("id");
        var path = $"{Sessions}/{id}";
        (await lead.Box("todo")).ShouldContain(id);
        (await lead.Take(path, "conclude").Code()).ShouldBe("session-empty");

        await lead.Take(path, "seat", new { people = new[] { scene.Wang, scene.Expired }, others = "市公安局 韩某" }).Done();
        await lead.Take(path, "remark", new { speaker = "王执法", text = "夜间数据多次贴近限值。" }).Done();
        (await Decide("无人可办", scene.Expired, 1).Code()).ShouldBe("resolution-owner");
        (await Decide("期限已过", scene.Wang, -1).Code()).ShouldBe("resolution-due");
        await Decide("写错的", scene.Wang, 1).Done();
        await lead.Take(path, "strike", new { lineId = (await Motions())[0] }).Done();
        await Decide("调取中控记录", scene.Li, 2).Done();
        await Decide("夜间突击检查", scene.Wang, 3, visit: true).Done();
        await Decide("再查一次台账", scene.Wang, 4, visit: true).Done();
        (await lead.Read($"{path}/progress")).GetArrayLength().ShouldBe(0);
        await lead.Take(path, "conclude").Done();
        var readers = await host.InScope(all =>
            all.GetRequiredService<MattersDb>().ComingVisits.Where(visit => visit.ObjectId == id).Select(visit => visit.Readers).ToListAsync()
        );
        readers.Count.ShouldBe(2, "the session is withheld with each visit that it decided on");
        readers.ShouldAllBe(people => people.Contains(scene.Wang));

        var file = await li.Read(path);
        file.Each("papers", "number").ShouldBe([file.GetProperty("thing").Text("number")]);
        (await stranger.GetAsync($"{path}/progress")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        var given = await Motions();
        var (records, night, ledger) = ($"/api/resolutions/{given[0]}", $"/api/resolutions/{given[1]}", $"/api/resolutions/{given[2]}");
        (await li.Box("todo")).ShouldBe([given[0]]);
        (await wang.Take(records, "finish", new { result = "代办" }).Code()).ShouldBe("resolution-of-other");
        await li.Take(records, "finish", new { result = "已调取，交支队。" }).Done();
        (await wang.Take(night, "finish", new { result = "还没去" }).Code()).ShouldBe("resolution-unvisited");
        await lead.Take(
                night,
                "change",
                new
                {
                    ownerId = scene.Li,
                    dueOn = today,
                    reason = "提前",
                }
            )
            .Done();
        await lead.Take(ledger, "drop", new { reason = "并入夜查" }).Done();

        var progress = (await lead.Read($"{path}/progress")).EnumerateArray().ToDictionary(each => each.Text("id"));
        given.ConvertAll(each => progress[each].Text("state")).ShouldBe(["done", "open", "dropped"]);
        progress[given[1]].Text("visit").ShouldBe("triaged");
        progress[given[1]].Text("taskNumber").ShouldNotBe(progress[given[2]].Text("taskNumber"));
        (await lead.Read($"/api/tasks/{progress[given[1]].Text("taskId")}")).Text("facts").ShouldBe("夜间突击检查");
        host.Clock.Advance(TimeSpan.FromDays(1));
        (await li.Box("urged")).ShouldBe([given[1]]);

        var other = (await lead.PostAsJsonAsync(Sessions, Session([scene.Wang], null)).Done()).Text("id");
        await lead.Take($"{Sessions}/{other}", "cancel", new { reason = "改期" }).Done();
        await Seal(about, scene.Wang);
        (await lead.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await lead.GetAsync(night)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        Task<HttpResponseMessage> Decide(string text, string ownerId, int inDays, bool visit = false) =>
            lead.Take(
                path,
                "decide",
                new
                {
                    text,
                    ownerId,
                    dueOn = today.AddDays(inDays),
                    visit,
                }
            );

        async Task<List<string>> Motions() => (await lead.Read(path)).GetProperty("thing").Each("motions", "id");
    }

    private object Session(string[] people, string? taskId) =>
        new
        {
            topic = "窑尾二氧化硫反复超限",
            heldAt = host.Clock.GetUtcNow(),
            place = "指挥中心",
            people,
            taskId,
        };

    private static async Task<string> Plan(HttpClient lead, MattersScene scene) =>
        (
            await lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        element = "air",
                        matter = "查治污设施",
                    }
                )
                .Done()
        ).Text("id");

    private static async Task<JsonElement> Matter(HttpClient who, MattersScene scene) =>
        (await who.Read("/api/screen/pressing")).GetProperty("matters").EnumerateArray().Single(each => each.Text("id") == scene.EnterpriseId);

    private static async Task<List<(string, string)>> Pairs(HttpClient who, string asked) =>
        [
            .. (await who.Read($"/api/command/pairs?{asked}"))
                .EnumerateArray()
                .Select(pair => (pair.GetProperty("lead").Text("personId"), pair.GetProperty("second").Text("personId"))),
        ];

    private Task Alarm(MattersScene scene, string title, string colour, int hoursAgo) =>
        Keep<MonitoringDb>(
            new DutyAlarm
            {
                Id = NewId.Make(),
                Kind = "event",
                SourceId = NewId.Make(),
                Division = "611002",
                EnterpriseId = scene.EnterpriseId,
                EnterpriseName = "秦岭水泥",
                OutletId = scene.OutletId,
                Colour = colour,
                Title = title,
                Sentence = title,
                Path = "/duty",
                At = host.Clock.GetUtcNow().AddHours(-hoursAgo),
            }
        );

    private Task Seal(string task, string reader) =>
        Keep<MattersDb>(
            new CaseSeal
            {
                CaseId = NewId.Make(),
                ObjectId = task,
                Readers = NameList.Of([reader]),
            }
        );

    private async Task Keep<TDb>(object row)
        where TDb : ModuleDb =>
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<TDb>();
            db.Add(row);
            await db.Commit(new AuditRecord("test.scene", "scene", NewId.Make(), "布置场景"), default);
            return true;
        });
}

[Trait("run", "full")]
public sealed class CommandOnSqlite(SqliteHost host) : CommandTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CommandOnPostgres(PostgresHost host) : CommandTests(host), IClassFixture<PostgresHost>;
