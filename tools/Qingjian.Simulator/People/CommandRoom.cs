using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The command room of the demo city: one crew on site, one on its way, a task that waits, and a joint session with its decisions.</summary>
internal sealed class CommandRoom(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const string Topic = "山阳水泥企业夜间治理设施停运";

    /// <summary>Runs only once for a demo city.</summary>
    public async Task<bool> Command(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if ((await lead.Get($"api/joint-sessions?q={Topic}", ct)).GetProperty("total").GetInt32() > 0)
            return true;
        var cement = await Source(lead, "611024", "水泥", ct);
        await Decide(lead, await Convene(lead, cement, ct), ct);
        await Send(lead, cement, "夜间除尘、脱硝设施用电停运，核对中控记录和现场工况", ("窦文博", "邹子涵", "zhifa3"), arrives: true, ct);
        await Send(lead, await Source(lead, "611002", "", ct), "核对自动监测设备的运维和校准记录", ("曹建国", "秦佳佳", "shangzhou"), arrives: false, ct);
        return true;
    }

    private async Task<string> Convene(Person lead, string enterpriseId, CancellationToken ct)
    {
        var people = await People(lead, ct);
        var begun = await lead.Post(
            "api/joint-sessions",
            new
            {
                topic = Topic,
                heldAt = clock.GetUtcNow().AddMinutes(-40),
                place = "市局指挥中心，山阳分局视频参加",
                people = new[] { people["施春梅"], people["何俊杰"], people["邹子涵"] },
                others = "山阳县供电公司 演示值长",
                enterpriseId,
            },
            ct
        );
        return $"api/joint-sessions/{begun.Text("id")}";
    }

    private async Task Decide(Person lead, string session, CancellationToken ct)
    {
        var (people, today) = (await People(lead, ct), DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime));
        (string, string)[] remarks =
        [
            ("何俊杰", "用电监控显示，夜间窑在运行，除尘和脱硝设施的用电却降到零；同一时段的排放数据没有升高，两者对不上。"),
            ("邹子涵", "企业电话里说是电表故障，还没有拿出检修记录。"),
            ("韩立新", "先把数据固定下来，再到现场核对，不事先通知。"),
        ];
        foreach (var (speaker, text) in remarks)
            await Take(
                lead,
                session,
                "remark",
                version => new
                {
                    version,
                    speaker,
                    text,
                },
                ct
            );
        (string, string, int, bool)[] motions =
        [
            ("导出近7日的用电曲线和小时数据，标出对不上的时段", "何俊杰", 1, false),
            ("向供电公司调取同一时段的电量记录", "施春梅", 3, false),
            ("夜间不打招呼检查一次治理设施的运行", "邹子涵", 5, true),
        ];
        foreach (var (text, owner, days, visit) in motions)
            await Take(
                lead,
                session,
                "decide",
                version => new
                {
                    version,
                    text,
                    ownerId = people[owner],
                    dueOn = today.AddDays(days),
                    visit,
                },
                ct
            );
        await Take(lead, session, "conclude", version => new { version }, ct);
        var first = (await lead.Get(session, ct)).GetProperty("thing").GetProperty("motions")[0].Text("id");
        var engineer = await signIn("jiankong", ct);
        await Take(engineer, $"api/resolutions/{first}", "finish", version => new { version, result = "已导出，对不上的时段都在夜间，已交支队。" }, ct);
    }

    private async Task Send(
        Person lead,
        string enterpriseId,
        string content,
        (string Lead, string Second, string Account) crew,
        bool arrives,
        CancellationToken ct
    )
    {
        var people = await People(lead, ct);
        var (first, second) = (people[crew.Lead], people[crew.Second]);
        var foundAt = clock.GetUtcNow().AddMinutes(-30);
        var clue = await lead.Post(
            "api/clues",
            new
            {
                sourceCode = "auto_monitoring",
                foundAt,
                enterpriseId,
                element = "air",
                content,
            },
            ct
        );
        var verified = await Take(lead, $"api/clues/{clue.Text("id")}", "verify", version => new { version, opinion = "立即现场核查。" }, ct);
        var task = $"api/tasks/{verified.Text("taskId")}";
        await Take(
            lead,
            task,
            "triage",
            version => new
            {
                version,
                priority = "urgent",
                alert = false,
            },
            ct
        );
        await Take(
            lead,
            task,
            "dispatch",
            version => new
            {
                version,
                lead = first,
                second,
            },
            ct
        );
        await new FieldOffice(signIn, clock).Approve(task, ct);
        var officer = await signIn(crew.Account, ct);
        await Take(officer, task, "accept", version => new { version }, ct);
        await lead.Post($"{task}/messages", new { id = Guid.NewGuid().ToString("N"), text = "先看中控室的历史曲线，再看设备。" }, ct);
        if (arrives)
            await Take(officer, task, "arrive", version => new { version }, ct);
    }

    private static async Task<JsonElement> Take(Person who, string thing, string act, Func<long, object> body, CancellationToken ct) =>
        await who.Post($"{thing}/{act}", body((await who.Get(thing, ct)).GetProperty("version").GetInt64()), ct);

    private static async Task<string> Source(Person lead, string division, string name, CancellationToken ct) =>
        (await lead.Get($"api/readings/latest?division={division}&medium=air&q={name}", ct)).GetProperty("items")[0].Text("enterpriseId");

    private static async Task<Dictionary<string, string>> People(Person lead, CancellationToken ct) =>
        (await lead.Get("api/joint-sessions/people", ct))
            .EnumerateArray()
            .DistinctBy(each => each.Text("name"))
            .ToDictionary(each => each.Text("name"), each => each.Text("personId"));
}
