using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The officers of the demo city look into complaints and visit enterprises in every county, so that evaluation, reports and the command screen have
/// something to count. All that is found is invented.</summary>
internal sealed class FieldOffice(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    /// <param name="Age">Working days since it began. No two have the same, so no officer is at two places.</param>
    /// <param name="Firm">Part of its name.</param>
    /// <param name="Account">Of the officer who writes the record: those of the counties have none.</param>
    /// <param name="Source">Channel of a complaint, source of a clue; none for a routine visit.</param>
    /// <param name="Nuisance">What is complained of; null where nobody complained.</param>
    private sealed record Visit(
        int Age,
        string Firm,
        string Account,
        string Crew,
        string Element,
        string Matter,
        string? Source = null,
        string? Nuisance = null,
        Offence? Found = null
    );

    /// <summary>The guided tour finds its matter by this name, so the firm has no other complaint, clue, task or case.</summary>
    public const string Toured = "商州平湖矿业";

    private const string TodaysMatter = "河长巡河时发现厂区下游水体浑浊";
    private static readonly string[] TodaysFirms = ["镇安兰谷矿业", "镇安云台纸业", "洛南弘毅印染", "丹凤朝阳纸业"];

    private static readonly Offence Dust =
            new("V030", "破碎车间没有密闭，粉尘直接外排", "crusher.jpg", 46_000, Reach.Closed)
            {
                Seen = "颚式破碎机和振动筛正在运转，车间东、南两面敞开，没有安装集气罩，喷淋没有开启。出料口的粉尘飘向厂界以外。",
                Excuse = "上个月更换破碎机时拆了围挡和集气罩，新的还没有到货。为了赶订单，没有停产。",
            },
        Bypass =
            new("V005", "通过暗管排放没有处理的含镍废水", "pipe.jpg", 0, Reach.Disputed)
            {
                Seen = "镀镍生产线正在运行，废水处理站没有进水。车间地沟接有一根埋地的塑料管，在厂外沟道露头，正在排出绿色的废水。",
                Excuse = "这根管子是租厂房时就有的，我不清楚是谁接上的。",
            },
        Dumping =
            new("V039", "将电镀污泥4.2吨倾倒在厂外沟道", "sludge.jpg", 0, Reach.Transferred)
            {
                Seen = "厂区北侧的沟道里堆有袋装和散落的绿色污泥，没有防渗措施，经称重为4.2吨。危险废物贮存间的库存比台账少。",
                Excuse = "贮存间放不下了，处置单位一直没有来拉，车间就把污泥运到了沟里。",
            },
        HallSmell = new("V032", "卸料大厅的除臭设施停用，厂界恶臭明显", "hall.jpg", 24_000, Reach.Published),
        NoRecords = new("V007", "没有保存自行监测的原始记录", "shelf.jpg", 32_000, Reach.Decided),
        PoolSmell = new("V032", "污水站没有加盖除臭，厂界恶臭明显", "pool.jpg", 18_000, Reach.LegalReview),
        Rock = new("V043", "废石堆场没有防渗、防流失措施", "rock.jpg", 0, Reach.Ordered),
        Solvent = new("V029", "溶剂回收工段的废气没有密闭收集", "tanks.jpg", 0, Reach.Filed),
        Sand = new("V031", "砂石露天堆放，没有苫盖", "sand.jpg", 0, Reach.Filed),
        NewLine = new("V019", "新增的生产线没有填报排污登记信息", "line.jpg", 2_000, Reach.OnSpot) { Sampled = "化学需氧量、氨氮" },
        Phenol = new("V003", "总排口废水中挥发酚浓度超过排放标准", "", 0, Reach.Filed) { Sampled = "挥发酚、悬浮物", AwaitsResults = true };

    private static readonly Visit[] Visits =
    [
        new(35, Toured, "zhifa1", "秦佳佳、秦雪峰", "air", "厂区扬尘很大", "hotline", "dust", Dust),
        new(31, "商州九成", "zhifa2", "陶雨桐、秦雪峰", "air", "卸料大厅有臭味", "web", "smell", HallSmell),
        new(28, "山阳丰泽药业", "zhifa1", "钱春、秦雪峰", "water", "自行监测记录不全", "other", null, NoRecords),
        new(24, "洛南青岭食品", "zhifa2", "谢晓明、陶雨桐", "air", "夜间有恶臭", "cityLine", "smell", PoolSmell),
        new(20, "商州天池热力", "zhifa1", "秦佳佳、秦雪峰", "air", "检查脱硫、除尘设施"),
        new(17, "商南久安食品", "zhifa1", "秦雪峰、陶雨桐", "noise", "冷库机组夜间噪声扰民", "hotline", "noise"),
        new(16, "商南秦川药业", "zhifa1", "秦雪峰、陶雨桐", "water", "对总排口废水开展执法监测", Found: Phenol),
        new(14, "洛南八达药业", "zhifa1", "谢晓明、秦雪峰", "water", "检查废水处理设施和台账"),
        new(13, "柞水碧潭表面处理", "zhifa1", "秦雪峰、陶雨桐", "water", "厂外沟道的水发绿", "cityLine", "sewage", Bypass),
        new(12, "镇安东峪食品", "zhifa2", "陶雨桐、秦雪峰", "water", "厂外水沟发黑", "web", "sewage"),
        new(10, "山阳千山热力", "zhifa2", "钱春、陶雨桐", "air", "检查脱硫、除尘设施"),
        new(7, "丹凤梅坞矿业", "zhifa2", "陶雨桐、秦雪峰", "solid", "废石露天堆放", "letter", "waste", Rock),
        new(6, "山阳三桥矿业", "zhifa2", "钱春、陶雨桐", "solid", "检查尾矿库的防渗和巡查记录"),
        new(5, "商南启明表面处理", "zhifa1", "秦雪峰、陶雨桐", "solid", "沟里有人倒污泥", "hotline", "waste", Dumping),
        new(4, "柞水白露药业", "zhifa1", "秦雪峰、陶雨桐", "air", "检查废气治理设施", Found: Solvent),
        new(2, "商州长虹食品", "zhifa2", "秦佳佳、陶雨桐", "water", "核对排污登记", Found: NewLine),
    ];

    // It is accepted, and waits for whoever looks at the demo.
    private static readonly Visit Waiting = new(1, "丹凤百川食品", "", "", "air", "锅炉冒黑烟", "hotline", "smoke");

    public IEnumerable<Matter> Matters(CancellationToken ct) => Visits.Append(Waiting).Select(visit => new Matter(visit.Firm, visit.Age, Steps(visit, ct)));

    /// <summary>Runs only once for a demo city: a matter that has begun is left alone.</summary>
    public async Task Enforce(CancellationToken ct)
    {
        foreach (var matter in Matters(ct))
            await Diary.AtOnce(matter.Steps);
    }

    /// <summary>A clue becomes a task, which waits for its officers.</summary>
    public async Task LookInto(Person lead, string clue, CancellationToken ct) => await Triage(lead, await Verify(lead, clue, ct), ct);

    /// <summary>Keeps one approved visit for today on the phone of the demo's officer. One that nobody has begun is moved to today.</summary>
    public async Task PlanToday(CancellationToken ct)
    {
        const string crew = "秦雪峰、陶雨桐";
        var (lead, officer) = (await signIn("zhidui", ct), await signIn("zhifa1", ct));
        var today = DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);
        var earlier = (await lead.Rows($"api/clues?q={TodaysMatter}&size=200", ct)).ConvertAll(clue => $"api/clues/{clue.Text("id")}");
        string? task = null;
        foreach (var clue in earlier)
        {
            if ((await lead.Get(clue, ct)).Text("taskId") is not { Length: > 0 } id)
                continue;
            var known = await lead.Get($"api/tasks/{id}", ct);
            if (known.Text("visitOn") == $"{today:O}")
                return;
            if (known.Text("state") is "dispatched" or "accepted")
                task = $"api/tasks/{id}";
        }
        if (task is null)
        {
            var visit = new Visit(0, TodaysFirms[earlier.Count % TodaysFirms.Length], "zhifa1", crew, "water", TodaysMatter, "other");
            task = await Verify(lead, await Register(lead, visit, await lead.Find("api/sources", visit.Firm, ct), ct), ct);
            await Triage(lead, task, ct);
            await Send(lead, task, crew, ct);
        }
        else
        {
            var ids = await FindPeople(lead, crew, ct);
            var change = new
            {
                lead = ids[0],
                second = ids[1],
                visitOn = today,
                reason = "原定日期另有任务，改到今天。",
            };
            await lead.Take(task, "reassign", change, ct);
            await Approve(task, ct);
        }
        if ((await officer.Get(task, ct)).Text("state") == "dispatched")
            await officer.Take(task, "accept", new { }, ct);
    }

    /// <summary>Two officers go where a clue leads, together with whoever reported it. Their record waits for the head.</summary>
    public async IAsyncEnumerable<Pause> GoWith(Person lead, string clue, string personId, [EnumeratorCancellation] CancellationToken ct)
    {
        var officer = await signIn("zhifa2", ct);
        yield return new(Minutes: 40);
        var task = await Verify(lead, clue, ct);
        yield return new(Minutes: 20);
        await Triage(lead, task, ct);
        await Send(lead, task, "陶雨桐、秦雪峰", ct);
        await lead.Take(task, "invite", new { personId, joining = "partner" }, ct);
        await foreach (var pause in new SiteVisit(officer, task, clock).Make(Sand, ct, party: "演示商州河湾建材有限公司"))
            yield return pause;
    }

    /// <summary>The head of the bureau signs the form that approves a visit.</summary>
    public async Task Approve(string task, CancellationToken ct)
    {
        var leader = await signIn("juzhang", ct);
        var form = (await leader.Get(task, ct)).GetProperty("papers").EnumerateArray().Last(paper => paper.Text("code") == "DOC02").Text("id");
        // The server asks him in the background.
        for (var tries = 0; tries < 600; tries++, await Task.Delay(TimeSpan.FromSeconds(0.1), clock, ct))
            if ((await leader.Rows("api/countersignatures?state=waiting&size=200", ct)).FindAll(row => row.Text("paperId") == form) is [var asked])
            {
                await leader.Take($"api/countersignatures/{asked.Text("id")}", "sign", new { }, ct);
                return;
            }
    }

    private async IAsyncEnumerable<Pause> Steps(Visit visit, [EnumeratorCancellation] CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if (await First(lead, "sources", visit.Firm, ct) is not { } firm || await IsKnown(lead, visit, ct))
            yield break;
        var complaint = visit.Nuisance is null ? null : await Complain(lead, visit, firm, ct);
        if (complaint is not null)
        {
            yield return new(Minutes: 25);
            await lead.Take(complaint, "accept", new { matter = $"群众反映{visit.Matter}。", enterpriseId = firm.Text("id") }, ct);
            yield return new(Minutes: 20);
        }
        if (visit == Waiting)
            yield break;
        var (officer, found) = (await signIn(visit.Account, ct), visit.Found);
        var task = await Begin(lead, visit, firm.Text("id"), ct);
        if (visit.Source is not null)
        {
            yield return new(Minutes: 20);
            await Triage(lead, task, ct);
        }
        yield return new(Minutes: 15);
        await Send(lead, task, visit.Crew, ct);
        await foreach (var pause in new SiteVisit(officer, task, clock).Make(found, ct))
            yield return pause;
        if (visit.Source is null)
            await officer.Take(task, "outreach", new { matter = Taught(visit.Element), people = 2 + visit.Age % 4 }, ct);
        if (found is { AwaitsResults: true })
            await foreach (var pause in new HandSample(officer, clock).Follow(visit.Firm, ct))
                yield return pause;
        yield return new(Minutes: found?.Reach is Reach.OnSpot ? 5 : 70);
        await lead.Take(task, "verify", new { }, ct);
        await lead.Take(task, "close", new { }, ct);
        var services = found is null ? null : new CaseOffice(signIn, officer, found, SiteVisit.Contact, clock);
        if (services is not null)
            await foreach (var pause in services.Open(await Clue(lead, visit, ct), ct))
                yield return pause;
        yield return new(Minutes: 30);
        if (found is { Sampled: not null, AwaitsResults: false })
            await new HandSample(officer, clock).HandIn(visit.Firm, ct);
        if (complaint is not null)
        {
            var reply = found is null ? "已到现场检查，没有发现违法行为。" : $"已到现场检查，{found.Facts}，已立案查处。";
            await lead.Take(complaint, "reply", new { reply }, ct);
        }
        if (services is not null)
            await foreach (var pause in services.Pursue(ct))
                yield return pause;
        if (visit.Firm != Toured)
            yield break;
        yield return new(Minutes: 45);
        var reward = await lead.Post($"{complaint}/reward", new { grade = "third" }, ct);
        yield return new(Workdays: 1);
        await (await signIn("juzhang", ct)).Take($"api/rewards/{reward.Text("id")}", "approve", new { }, ct);
    }

    private static string Taught(string element) =>
        element switch
        {
            "air" => "废气治理设施的运行和台账要求",
            "water" => "按证排污和自行监测的要求",
            _ => "固体废物贮存和尾矿库巡查的要求",
        };

    private static async Task<bool> IsKnown(Person lead, Visit visit, CancellationToken ct) =>
        visit.Source is null
            ? (await lead.Rows($"api/tasks?q={visit.Firm}&size=200", ct)).Exists(task => task.Text("importedOn") is "" && task.Says("title", "日常检查"))
        : visit.Nuisance is null ? (await lead.Rows($"api/clues?q={visit.Firm}&size=200", ct)).Exists(clue => clue.Says("content", visit.Matter))
        : await lead.SeesAny($"api/complaints?q={Told(visit)}", ct);

    private static string Told(Visit visit) => $"{visit.Matter}，附近的住户意见很大，请查处。";

    private static async Task<string> Complain(Person lead, Visit visit, JsonElement firm, CancellationToken ct)
    {
        var told = new
        {
            channel = visit.Source,
            kind = visit.Nuisance,
            division = firm.Text("division"),
            place = firm.Text("name"),
            text = Told(visit),
            // Only somebody who gives his name is rewarded.
            name = visit.Firm == Toured ? "王某" : null,
            phone = visit.Firm == Toured ? "13900000401" : null,
        };
        return await lead.Add("api/complaints", told, ct);
    }

    private async Task<string> Begin(Person lead, Visit visit, string enterpriseId, CancellationToken ct)
    {
        if (visit.Source is null)
            return $"api/tasks/{(await lead.Post("api/tasks", new { enterpriseId, element = visit.Element, matter = visit.Matter }, ct)).Text("id")}";
        return await Verify(lead, visit.Nuisance is null ? await Register(lead, visit, enterpriseId, ct) : await Clue(lead, visit, ct), ct);
    }

    private Task<string> Register(Person lead, Visit visit, string enterpriseId, CancellationToken ct)
    {
        var clue = new
        {
            sourceCode = visit.Source,
            foundAt = clock.GetUtcNow(),
            enterpriseId,
            element = visit.Element,
            content = visit.Matter,
        };
        return lead.Add("api/clues", clue, ct);
    }

    private static async Task<string> Verify(Person lead, string clue, CancellationToken ct) =>
        $"api/tasks/{(await lead.Take(clue, "verify", new { opinion = "到现场核查。" }, ct)).Text("taskId")}";

    private async Task Triage(Person lead, string task, CancellationToken ct)
    {
        var dueOn = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime).AddDays(7);
        await lead.Take(
            task,
            "triage",
            new
            {
                priority = "normal",
                alert = false,
                dueOn,
            },
            ct
        );
    }

    private async Task Send(Person lead, string task, string names, CancellationToken ct)
    {
        var crew = await FindPeople(lead, names, ct);
        await lead.Take(task, "dispatch", new { lead = crew[0], second = crew[1] }, ct);
        await Approve(task, ct);
    }

    private static async Task<string[]> FindPeople(Person lead, string names, CancellationToken ct)
    {
        var people = (await lead.Get("api/joint-sessions/people", ct)).EnumerateArray().ToList();
        return Array.ConvertAll(names.Split('、'), name => people.First(one => one.Text("name") == name).Text("personId"));
    }

    // The firm's loggers may have brought clues of their own.
    private static async Task<string> Clue(Person lead, Visit visit, CancellationToken ct) =>
        $"api/clues/{(await lead.Rows($"api/clues?q={visit.Firm}", ct)).First(clue => clue.Text("sourceCode") != "auto_monitoring").Text("id")}";

    private static async Task<JsonElement?> First(Person lead, string list, string words, CancellationToken ct) =>
        (await lead.Get($"api/{list}?q={words}", ct)).GetProperty("items").EnumerateArray().Cast<JsonElement?>().FirstOrDefault();
}
