using System.Runtime.CompilerServices;
using Qingjian.Simulator.Past;

namespace Qingjian.Simulator.People;

/// <summary>The smaller business of the bureau: positive list, new complaints, a grid worker's report, an emergency drill and a key for another
/// system.</summary>
internal sealed class FrontDesk(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private static readonly (string Division, string Kind, string Place, string Text)[] Calls =
    [
        ("611002", "noise", "商州区演示路18号", "小区旁的加工厂半夜还在切割钢材，吵得睡不着。"),
        ("611021", "sewage", "洛南县演示村桥头", "桥下有一根管子往河里排白色的水。"),
        ("611024", "smell", "山阳县演示工业园北门", "傍晚总有一股烧塑料的味道。"),
    ];

    public async Task Work(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        foreach (var (at, (division, kind, place, text)) in Calls.Index())
        {
            var receivedAt = clock.GetUtcNow().AddHours(-1 - 9 * at);
            if (!await lead.SeesAny($"api/complaints?q={text[..7]}", ct))
                await lead.Post(
                    "api/complaints",
                    new
                    {
                        channel = "cityLine",
                        kind,
                        division,
                        place,
                        text,
                        receivedAt,
                    },
                    ct
                );
        }
        if (!await lead.SeesAny("api/listings", ct))
            await List(lead, ct);
        foreach (var matter in Matters(ct))
            await Diary.AtOnce(matter.Steps);
        await IssueKey(ct);
    }

    // The last one waits for the head.
    private async Task List(Person lead, CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        foreach (var firm in PastYear.Blameless)
        {
            var enterpriseId = await officer.Find("api/sources", firm, ct);
            var listing = await officer.Add(
                "api/listings",
                new
                {
                    enterpriseId,
                    list = "positive",
                    reason = "两年内没有受到处罚，历次检查没有发现问题。",
                },
                ct
            );
            if (firm != PastYear.Blameless[^1])
                await lead.Take(listing, "admit", new { reason = "符合条件，同意列入。" }, ct);
        }
    }

    public Matter[] Matters(CancellationToken ct) => [new("Drill", 9, Drill(ct)), new("GridReport", 3, Patrol(ct))];

    private async IAsyncEnumerable<Pause> Drill([EnumeratorCancellation] CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if (await lead.SeesAny("api/emergencies", ct))
            yield break;
        var alarm = new
        {
            title = "尾矿库泄漏应急演练",
            level = "general",
            happenedAt = clock.GetUtcNow().AddMinutes(-20),
            matter = "假设尾矿库排水管破损，尾矿水流入下游沟道。",
            enterpriseId = await lead.Find("api/sources", "柞水华阳矿业", ct),
            drill = true,
        };
        var emergency = await lead.Add("api/emergencies", alarm, ct);
        (int Minutes, string Name, string Note)[] steps =
        [
            (10, "核实情况", "已向企业值班人员核实。"),
            (65, "到达现场", "应急组和监测人员已到场。"),
            (20, "布点监测", "已在泄漏点上游和下游布点采样。"),
            (20, "切断污染源", "已封堵排水管，并在沟道筑坝拦截。"),
        ];
        foreach (var (minutes, name, note) in steps)
        {
            yield return new(Minutes: minutes);
            await lead.Take(emergency, "step", new { name, note }, ct);
        }
        var report = new
        {
            kind = "first",
            to = "演示市人民政府",
            text = "（演练）尾矿库排水管破损，泄漏已封堵，尾矿水已拦截在沟道内。",
        };
        await lead.Take(emergency, "report", report, ct);
        yield return new(Minutes: 90);
        await lead.Take(emergency, "end", new { reason = "演练科目全部完成。" }, ct);
        yield return new(Workdays: 1);
        var notes = new
        {
            way = "inField",
            units = "市执法支队、市环境监测站、柞水分局",
            people = 18,
            subjects = "接报核实、应急监测、封堵拦截、信息报告",
            findings = "拦截用的沙袋数量不足。",
        };
        await lead.Take(emergency, "drill", notes, ct);
        await lead.Take(emergency, "review", new { lessons = "各步骤均在预案时限内完成。已要求企业补足应急物资。" }, ct);
    }

    private async IAsyncEnumerable<Pause> Patrol([EnumeratorCancellation] CancellationToken ct)
    {
        var (lead, worker) = (await signIn("zhidui", ct), await signIn("wangge", ct));
        if (await worker.SeesAny("api/clues", ct))
            yield break;
        var personId = await Register(ct);
        var (grid, at) = (await worker.Find("api/grids", "西片", ct), clock.GetUtcNow().AddMinutes(-85));
        var patrol = await worker.Post(
            $"api/grids/{grid}/patrols",
            new
            {
                at,
                minutes = 80,
                seen = "沿河巡查，一处砂石堆场没有苫盖。",
            },
            ct
        );
        var report = new
        {
            sourceCode = "routine_inspection",
            sourceSubcode = "grid",
            foundAt = at,
            target = "演示商州河湾砂石堆场",
            division = "611002",
            place = "商州区演示河湾村口",
            element = "air",
            content = "砂石露天堆放，没有苫盖，起风时有扬尘。",
            patrolId = patrol.Text("id"),
        };
        await foreach (var pause in new FieldOffice(signIn, clock).GoWith(lead, await worker.Add("api/clues", report, ct), personId, ct))
            yield return pause;
    }

    // Only somebody in the list of people can be asked along on a visit.
    private async Task<string> Register(CancellationToken ct)
    {
        var keeper = await signIn("anquan", ct);
        var account = (await keeper.Rows("api/accounts?q=wangge", ct)).First();
        if (account.Text("personId") is not "" and var known)
            return known;
        var organisationId = await keeper.Find("api/organisations", "商州分局", ct);
        var person = new
        {
            version = 0,
            name = account.Text("name"),
            organisationId,
            phone = "",
            jobTitle = "网格员",
        };
        var personId = (await keeper.Post("api/people", person, ct)).Text("id");
        await keeper.Post($"api/accounts/{account.Text("id")}/person", new { personId }, ct);
        return personId;
    }

    // It opens nothing until the system administrator draws it, and it ends so soon that the security administrator is asked to renew it.
    private async Task IssueKey(CancellationToken ct)
    {
        var keeper = await signIn("anquan", ct);
        string[] duties = ["readSources"];
        var lastDay = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime).AddDays(12);
        if (!await keeper.SeesAny("api/api-keys", ct))
            await keeper.Post(
                "api/api-keys",
                new
                {
                    name = "演示市政务数据平台",
                    contact = "市数据局 周某",
                    duties,
                    division = "611000",
                    lastDay,
                },
                ct
            );
    }
}
