using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Matters;
using Qingjian.Matters.Calls;
using Qingjian.Matters.Tracks;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Media;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry;
using Qingjian.Registry.Cameras;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Cameras;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Matters.MattersScene;

namespace Qingjian.Tests.Matters.Tracks;

[Drives(
    typeof(SendStretch),
    typeof(WriteToCrew),
    typeof(RecordCall),
    typeof(RecordLeaving),
    typeof(AskAlong),
    typeof(SetStream),
    typeof(OpenStream),
    typeof(StartCall),
    typeof(AnswerCall),
    typeof(RelayCall),
    typeof(MarkMoment),
    typeof(DescribeCallMark),
    typeof(EndCall),
    typeof(MediaSettings)
)]
public abstract partial class OutingTests(HostFixture host) : IAsyncLifetime
{
    private MattersScene scene = null!;
    private HttpClient lead = null!,
        wang = null!;
    private string id = "";

    private string At => $"/api/tasks/{id}";
    private DateTimeOffset Now => host.Clock.GetUtcNow();

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        scene = await Set(host);
        (lead, wang) = (await scene.Lead(), await scene.Officer(scene.Wang, "王执法"));
        id = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Text("id"));
        await scene.Accepted(lead, wang, id);
        host.Clock.Advance(TimeSpan.FromMinutes(10));
    }

    public ValueTask DisposeAsync()
    {
        lead.Dispose();
        wang.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_stretch_is_kept_once_by_the_clock_of_the_house_and_only_within_the_time_of_the_task()
    {
        // The phone is a day fast; its first point was taken before the dispatch, its last lies in the future.
        var phone = Now.AddDays(1);
        var stretch = Stretch(phone, (-700, 9000), (-480, 900), (-420, 100), (-60, 0), (0, 600), (300, 600));
        foreach (var answer in await Task.WhenAll(Post(wang, $"{At}/track", stretch), Post(wang, $"{At}/track", stretch)))
            (answer.GetProperty("taken").GetInt32(), answer.GetProperty("outside").GetInt32()).ShouldBe((4, 2));
        await Post(wang, $"{At}/track", stretch);
        (await Outing(lead)).GetProperty("points").GetInt32().ShouldBe(4);

        var his = (await Tracks(lead)).Single();
        his.GetProperty("track").GetProperty("lines").GetArrayLength().ShouldBe(2);
        var stay = his.GetProperty("stay");
        stay.GetProperty("arrivedAt").GetDateTimeOffset().ShouldBe(Now.AddSeconds(-420));
        (stay.GetProperty("minutes").GetInt32(), stay.GetProperty("unseenMinutes").GetInt32(), stay.GetProperty("left").GetBoolean()).ShouldBe((6, 6, true));
        var row = (await lead.GetFromJsonAsync<JsonElement>("/api/outings")).GetProperty("outings").EnumerateArray().Single(each => each.Text("id") == id);
        row.GetProperty("crew")[0].GetProperty("last").GetProperty("beyondFence").GetInt32().ShouldBeInRange(298, 301);
        row.GetProperty("crew")[1].GetProperty("last").ValueKind.ShouldBe(JsonValueKind.Null);

        (await wang.PostAsJsonAsync($"{At}/track", Stretch(Now)).Code()).ShouldBe("track-size");
        (await wang.PostAsJsonAsync($"{At}/track", Stretch(Now, (0, 9_000_000))).Code()).ShouldBe("track-point");
    }

    [Fact]
    public async Task The_way_back_belongs_to_the_task_and_the_evening_does_not()
    {
        var record = await scene.Arrived(wang, id);
        await scene.Filled(wang, record);
        using var back = await scene.Officer(scene.Wang, "王执法");
        (await scene.Seal(back, record)).EnsureSuccessStatusCode();
        await Post(back, $"{At}/leaving", new { id = NewId.Make() });
        var left = Now;
        host.Clock.Advance(TimeSpan.FromHours(4));
        using var later = await scene.Officer(scene.Wang, "王执法");
        var answer = await Post(later, $"{At}/track", Stretch(Now, (-3700, 9000), (-3500, 9000)));
        (answer.GetProperty("taken").GetInt32(), answer.GetProperty("over").GetBoolean()).ShouldBe((1, true));
        (await later.PostAsJsonAsync($"{At}/messages", new { id = NewId.Make(), text = "到家了" }).Code()).ShouldBe("outing-over");
        var times = (await Outing(later)).GetProperty("times");
        times.GetProperty("leftAt").GetDateTimeOffset().ShouldBe(left);
        times.GetProperty("recordTo").GetDateTimeOffset().ShouldBe(left.AddMinutes(-10));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_track_is_for_its_officer_and_those_who_lead_there_and_each_look_is_logged()
    {
        await Post(wang, $"{At}/track", Stretch(Now, (-30, 0), (0, 20)));
        using var partner = await scene.Officer(scene.Li, "李执法");
        using var head = await host.As(Role.BureauLeader, name: "局长");
        using var other = await host.As(Role.EnforcementOfficer);
        using var foreign = await host.As(Role.EnforcementLead, "610100");
        (await Tracks(wang)).Count.ShouldBe(1);
        (await Tracks(head)).Count.ShouldBe(1);
        (await Tracks(partner)).ShouldBeEmpty();
        (await other.GetAsync($"{At}/track").Code()).ShouldBe("not-found", "the visit is still a plan");
        await scene.Arrived(wang, id);
        (await other.GetAsync($"{At}/track").Code()).ShouldBe("not-of-outing");
        (await Outing(other)).ValueKind.ShouldBe(JsonValueKind.Null);
        (await other.GetStringAsync("/api/outings")).ShouldNotContain("beyondFence");
        (await foreign.GetAsync($"{At}/track")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await foreign.GetFromJsonAsync<JsonElement>("/api/outings")).Each("outings", "id").ShouldNotContain(id);
        (await lead.PostAsJsonAsync($"{At}/track", Stretch(Now, (0, 0))).Code()).ShouldBe("not-of-crew");

        var trail = await host.InScope(scope => scope.GetRequiredService<PlatformDb>().Set<AuditRow>().Where(row => row.ObjectId == id).ToListAsync());
        trail.Count(row => row.Kind == "task.look-at-track").ShouldBe(3);
        trail.ShouldAllBe(row => !row.Title.Contains("33.87"));
        (await Lines()).ShouldAllBe(line => !line.Contains("轨迹"));
        (await Stretches()).Single().SealedPoints.ShouldNotContain("33.87");
    }

    [Fact]
    public async Task Whoever_is_on_shift_speaks_to_the_crew_and_does_not_see_where_it_is()
    {
        await Post(wang, $"{At}/track", Stretch(Now, (-30, 0), (0, 20)));
        var person = NewId.Make();
        using var desk = await host.As(Role.MonitoringEngineer, personId: person);
        (await Write().Code()).ShouldBe("not-found", "off shift he does not know of a crew that has not arrived");
        (await desk.GetStringAsync("/api/outings")).ShouldNotContain(id);
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<MonitoringDb>();
            db.Add(
                new DutyShift
                {
                    Id = NewId.Make(),
                    OrganisationId = scene.Bureau,
                    OrganisationName = "市局",
                    Division = "611000",
                    Area = "6110",
                    Name = "白班",
                    FromAt = Now,
                    ToAt = Now.AddMinutes(5),
                    People = [new(person, "何值班")],
                    EditedBy = "",
                }
            );
            await db.Commit(new AuditRecord("test.scene", "scene", person, "布置场景"), default);
            return true;
        });

        await Write().Done();
        var outing = await Outing(desk);
        (outing.GetProperty("messages")[0].Text("side"), outing.GetProperty("points").GetInt32()).ShouldBe(("headquarters", 0));
        (await Tracks(desk)).ShouldBeEmpty();
        var crews = await desk.GetStringAsync("/api/outings");
        (await Withheld(desk), await Withheld(lead)).ShouldBe((true, false));
        crews.ShouldNotContain("beyondFence");
        await desk.GetAsync("/api/command/board").Done();
        var his = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Set<AuditRow>().CountAsync(row => row.ObjectId == id && row.Kind == "task.look" && row.PersonId == person)
        );
        his.ShouldBe(1);
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        (await Write().Code()).ShouldBe("not-found");
        await scene.Arrived(wang, id);
        (await Write().Code()).ShouldBe("not-of-outing");

        async Task<bool> Withheld(HttpClient who) =>
            (await who.Read("/api/outings")).GetProperty("outings").EnumerateArray().Single(each => each.Id() == id).GetProperty("withheld").GetBoolean();
        Task<HttpResponseMessage> Write() => desk.PostAsJsonAsync($"{At}/messages", new { id = NewId.Make(), text = "数值还在上升" });
    }

    [Fact]
    public async Task Points_are_removed_after_ninety_days()
    {
        await Post(wang, $"{At}/track", Stretch(Now, (0, 0)));
        host.Clock.Advance(TimeSpan.FromDays(90));
        await Run<EraseTracks>();
        (await Stretches()).Count.ShouldBe(1);
        host.Clock.Advance(TimeSpan.FromSeconds(1));
        using var later = await scene.Officer(scene.Wang, "王执法");
        (await Tracks(later)).ShouldBeEmpty();
        await Run<EraseTracks>();
        (await Stretches()).ShouldBeEmpty();
        (await Post(later, $"{At}/track", Stretch(Now, (-90 * 86_400 - 1, 0)))).GetProperty("taken").GetInt32().ShouldBe(0);
    }

    [Fact]
    public async Task Messages_and_calls_stand_on_the_time_line_once_and_leave_the_task_as_it_is()
    {
        var version = await TaskVersion(lead, id);
        await Post(lead, $"{At}/messages", new { id = NewId.Make(), text = "先看<b>脱硫塔</b>" });
        host.Clock.Advance(TimeSpan.FromMinutes(6));
        var answer = new
        {
            id = NewId.Make(),
            text = "收到",
            writtenAt = Now.AddMinutes(-5),
            sentAt = Now,
        };
        await Task.WhenAll(Post(wang, $"{At}/messages", answer), Post(wang, $"{At}/messages", answer));
        (await Outing(wang)).Each("messages", "text").ShouldBe(["先看<b>脱硫塔</b>", "收到"]);
        (await lead.PostAsJsonAsync($"{At}/messages", new { id = NewId.Make(), text = " " }).Code()).ShouldBe("field-unfit");

        var call = new { id = NewId.Make(), personId = scene.Wang };
        (await lead.PostAsJsonAsync($"{At}/calls", call).Code()).ShouldBe("call-no-phone");
        await Change(async db => (await db.People.SingleAsync(person => person.Id == scene.Wang)).Phone = "13800000000");
        (await Post(lead, $"{At}/calls", call)).Text("phone").ShouldBe("13800000000");
        (await lead.PostAsJsonAsync($"{At}/calls", new { id = NewId.Make(), personId = scene.Expired }).Code()).ShouldBe("call-stranger");
        (await Lines()).Take(3).ShouldBe(["呼叫王执法", "现场消息（11月18日 10:11记下，联网后送达）", "指挥消息"]);
        (await TaskVersion(lead, id)).ShouldBe(version);
    }

    [Fact]
    public async Task A_task_near_by_is_offered_and_lies_before_the_dispatcher_until_he_has_sent_somebody()
    {
        var neighbour = await Set(host);
        await Change(async db => (await db.Enterprises.SingleAsync(firm => firm.Id == neighbour.EnterpriseId)).Latitude = 33.88);
        var other = await neighbour.TaskFor(lead, (await neighbour.ClueFromExceedance(lead)).Text("id"));
        var trip = (await wang.GetFromJsonAsync<JsonElement>("/api/outings/mine")).GetProperty("trips").EnumerateArray().Single();
        trip.Each("sources", "id").ShouldNotContain(scene.EnterpriseId);
        trip.GetProperty("tasks").EnumerateArray().Single(each => each.Text("id") == other).GetProperty("metres").GetInt32().ShouldBe(1111);

        var request = new { id = NewId.Make(), otherTaskId = other };
        await Post(wang, $"{At}/ask-along", request);
        await Post(wang, $"{At}/ask-along", request with { id = NewId.Make() });
        (await Outing(lead)).Each("messages", "kind").ShouldBe(["along"]);
        (await lead.Box("todo")).ShouldContain(request.id);
        using var crew = await neighbour.Officer(neighbour.Wang, "王执法");
        await neighbour.Accepted(lead, crew, other);
        (await lead.Box("todo")).ShouldNotContain(request.id);
        (await crew.PostAsJsonAsync($"/api/tasks/{other}/ask-along", new { id = NewId.Make(), otherTaskId = id }).Code()).ShouldBe("along-taken");
    }

    [Fact]
    public async Task A_stream_is_probed_only_where_cameras_may_be_and_its_changes_are_logged()
    {
        using var camera = MockCamera.Web([]);
        var address = $"http://{camera.Address}/live?key=1";
        foreach (var unfit in new[] { "javascript:void(0)", $"http://name:word@{camera.Address}/", "直播" })
            (await lead.PostAsJsonAsync($"{At}/stream", new { version = 0, address = unfit }).Code()).ShouldBe("stream-address");
        await Post(lead, $"{At}/stream", new { version = 0, address });
        (await Stream()).Text("state").ShouldBe("unprobed");
        camera.Calls.ShouldBe(0);
        (await lead.PostAsJsonAsync($"{At}/stream", new { version = 0, address })).StatusCode.ShouldBe(HttpStatusCode.Conflict);

        var options = host.Services.GetRequiredService<IOptions<CameraOptions>>().Value;
        options.Networks = "127.0.0.1";
        try
        {
            await Run<WatchStreams>();
            camera.Dispose();
            await Run<WatchStreams>();
            host.Clock.Advance(TimeSpan.FromMinutes(5));
            await Run<WatchStreams>();
        }
        finally
        {
            options.Networks = "";
        }
        var stream = await Stream();
        stream.GetProperty("since").GetDateTimeOffset().ShouldBe(Now.AddMinutes(-5));
        stream.ToString().ShouldNotContain("key=1");
        (await Post(wang, $"{At}/stream/open", new { })).Text("address").ShouldBe(address);
        await Post(lead, $"{At}/stream", new { version = stream.GetProperty("version").GetInt64() });
        (await Lines()).Take(5).ShouldBe(["撤下现场视频", "打开现场视频", "现场视频无应答（无法连接）", "现场视频有应答", "登记现场视频：未探测"]);

        async Task<JsonElement> Stream() => (await Outing(lead)).GetProperty("stream");
    }

    [Fact]
    public async Task A_leader_finds_the_clues_whose_time_to_file_runs()
    {
        var clues = $"/api/clues?undecided=true&enterpriseId={scene.EnterpriseId}";
        (await lead.GetFromJsonAsync<JsonElement>(clues)).Each("items", "taskId").ShouldBe([id]);
        var other = await Set(host);
        var clue = (await other.ClueFromExceedance(lead)).Text("id");
        (await lead.Take($"/api/clues/{clue}", "dismiss", new { reason = "重复登记" })).EnsureSuccessStatusCode();
        (await lead.GetFromJsonAsync<JsonElement>("/api/clues?undecided=true&size=200")).Each("items", "id").ShouldNotContain(clue);
    }

    // Seconds from the sending, and metres north of the plant.
    private static object Stretch(DateTimeOffset sentAt, params (int Seconds, double North)[] points) =>
        new
        {
            id = NewId.Make(),
            sentAt,
            points = points.Select(point => new TrackPoint(sentAt.AddSeconds(point.Seconds), 109.94, 33.87 + point.North / 111_195, 10)),
        };

    private async Task<JsonElement> Outing(HttpClient who) => (await who.GetFromJsonAsync<JsonElement>($"{At}/outing")).GetProperty("outing");

    private async Task<List<JsonElement>> Tracks(HttpClient who) =>
        [.. (await who.GetFromJsonAsync<JsonElement>($"{At}/track")).GetProperty("tracks").EnumerateArray()];

    private async Task<List<string>> Lines() => (await lead.GetFromJsonAsync<JsonElement>(At)).Each("steps", "title");

    private Task<List<TrackStretch>> Stretches() =>
        host.InScope(scope => scope.GetRequiredService<MattersDb>().Set<TrackStretch>().Where(stretch => stretch.TaskId == id).ToListAsync());

    private Task<bool> Run<T>()
        where T : IRecurringJob =>
        host.InScope(async scope =>
        {
            await scope.GetRequiredService<T>().Run(default);
            return true;
        });

    private Task<bool> Change(Func<RegistryDb, Task> change) =>
        host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<RegistryDb>();
            await change(db);
            await db.Commit(new AuditRecord("test.scene", "scene", id, "布置场景"), default);
            return true;
        });
}

[Trait("run", "full")]
public sealed class OutingOnSqlite(SqliteHost host) : OutingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OutingOnPostgres(PostgresHost host) : OutingTests(host), IClassFixture<PostgresHost>;
