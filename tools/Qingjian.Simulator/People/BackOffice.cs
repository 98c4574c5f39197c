using System.Runtime.CompilerServices;

namespace Qingjian.Simulator.People;

/// <summary>Office work: an off-site check, a citizen's doubt, the list of assigned duties, an own checklist, corrections, a recusal and the reports.</summary>
internal sealed class BackOffice(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const string Duties = "排查重点排污单位的自动监测设备，市支队\n排查整治工业园区的扬尘问题，商州分局\n排查尾矿库的环境风险，山阳分局";

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);

    // Its fine lies below the range of the article, and it gives too little time for a review.
    private string Draft =>
        $"""
            演示市生态环境局
            行政处罚决定书
            演环洛南罚〔{Today.Year}〕99号
            当事人名称：演示洛南石门建材有限公司
            我局于{Today.AddDays(-40):yyyy年M月d日}对你单位进行了调查，发现你单位破碎工段没有密闭，粉尘直接外排。
            以上事实有现场检查笔录、询问笔录和现场照片为证。
            上述行为违反了《中华人民共和国生态环境法典》第二百一十七条的规定。
            依据《中华人民共和国生态环境法典》第一千一百二十条第一款第五项的规定，我局决定对你单位处罚款壹万元。
            如不服本决定，可以在收到本决定书之日起三十日内向演示市人民政府申请行政复议，也可以在六个月内向人民法院起诉。
            演示市生态环境局
            {Today:yyyy年M月d日}
            """;

    public Matter[] Matters(CancellationToken ct) =>
        [new("Lists", 30, DrawUpLists(ct)), new("Doubt", 11, AnswerDoubt(ct)), new("RemoteCheck", 9, CheckRemotely(ct)), new("Slips", 8, Correct(ct))];

    public async Task Work(CancellationToken ct)
    {
        foreach (var matter in Matters(ct))
            await Diary.AtOnce(matter.Steps);
    }

    /// <summary>Begins what is reported to others, and has a branch's draft checked.</summary>
    public async Task Report(CancellationToken ct)
    {
        var (lead, counsel) = (await signIn("zhidui", ct), await signIn("fagui", ct));
        if (!await lead.SeesAny("api/upward-batches", ct))
            await lead.Post("api/upward-batches", new { form = "污染源信息（示例）" }, ct);
        if (!await counsel.SeesAny("api/yearly-reports", ct))
            await counsel.Post("api/yearly-reports", new { year = Today.Year - 1 }, ct);
        if (!await counsel.SeesAny("api/paper-checks", ct))
            await counsel.Post("api/paper-checks", new { text = Draft }, ct);
        var outside = await lead.Get("api/outside-systems", ct);
        if (outside.GetProperty("systems").GetArrayLength() > 0)
            return;
        var offer = outside.GetProperty("forms").EnumerateArray().First(each => each.Says("form", "互联网+监管"));
        var system = new
        {
            form = offer.Text("form"),
            dayField = offer.GetProperty("days")[0],
            workingDays = 20,
            since = Today.AddDays(-18),
        };
        await lead.Post("api/outside-systems", system, ct);
    }

    private async IAsyncEnumerable<Pause> DrawUpLists([EnumeratorCancellation] CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if (await lead.SeesAny("api/duties", ct))
            yield break;
        var dueOn = Today.AddDays(180);
        await lead.Post(
            "api/duties",
            new
            {
                template = "own",
                dueOn,
                name = "演示市执法重点任务",
                lines = Duties,
            },
            ct
        );
        yield return new(Workdays: 26);
        foreach (var (at, duty) in (await lead.Rows("api/duties", ct)).Index())
            await lead.Take($"api/duties/{duty.Text("id")}", "progress", new { percent = 20 + 15 * at, progress = "已排定名单，正在逐家检查。" }, ct);
        await lead.Post("api/checklists/drafts", new { copyOf = "CK-CEM" }, ct);
    }

    // Both complaints are answered, so the head has to approve. The second request waits for him.
    private async IAsyncEnumerable<Pause> Correct([EnumeratorCancellation] CancellationToken ct)
    {
        var (lead, officer) = (await signIn("zhidui", ct), await signIn("zhifa3", ct));
        if (await lead.SeesAny("api/corrections", ct))
            yield break;
        var enterpriseId = await officer.Find("api/sources", "洛南八达药业", ct);
        await officer.Post("api/recusals", new { enterpriseId, reason = "配偶在该公司任会计。" }, ct);
        var first = await Ask("冷库机组夜间噪声扰民", "商南县城关街道演示食品厂东侧");
        yield return new(Workdays: 1);
        await (await signIn("juzhang", ct)).Take(first, "approve", new { }, ct);
        yield return new(Workdays: 6);
        await Ask("夜间有恶臭，附近的住户", "洛南县城关街道演示食品厂污水站");

        async Task<string> Ask(string words, string place)
        {
            var complaint = (await lead.Rows($"api/complaints?q={words}", ct)).First();
            var slip = new
            {
                objectId = complaint.Text("id"),
                version = (await lead.Get($"api/complaints/{complaint.Text("id")}", ct)).GetProperty("version"),
                purpose = "correct",
                values = new[] { new { key = "place", value = place } },
                cause = "typo",
                reason = "登记时把企业名称填成了事发地点。",
            };
            return await lead.Add("api/corrections", slip, ct);
        }
    }

    private async IAsyncEnumerable<Pause> AnswerDoubt([EnumeratorCancellation] CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        if (await officer.SeesAny("api/doubts", ct))
            yield break;
        var enterpriseId = await officer.Find("api/sources", "商州九成", ct);
        await officer.Post(
            "api/public/doubts",
            new
            {
                enterpriseId,
                figure = "烟气排放",
                text = "早上烟囱冒白烟，这算不算超标？",
            },
            ct
        );
        yield return new(Workdays: 2);
        var answer = "白色的是烟气中的水蒸气遇冷凝结。是否超标，以颗粒物等污染物的浓度为准。";
        await officer.Take($"api/doubts/{await officer.Find("api/doubts", "", ct)}", "answer", new { answer }, ct);
    }

    private async IAsyncEnumerable<Pause> CheckRemotely([EnumeratorCancellation] CancellationToken ct)
    {
        var (lead, officer) = (await signIn("zhidui", ct), await signIn("zhifa2", ct));
        if (await lead.SeesAny("api/remote-checks", ct))
            yield break;
        var enterpriseId = await lead.Find("api/sources", "镇安西岭药业", ct);
        var task = await lead.Add(
            "api/tasks",
            new
            {
                enterpriseId,
                element = "water",
                matter = "核对排污许可证和自行监测方案",
            },
            ct
        );
        yield return new(Minutes: 30);
        await lead.Take(task, "remote", new { }, ct);
        yield return new(Workdays: 1);
        var check = $"api/remote-checks/{await lead.Find("api/remote-checks", "", ct)}";
        await officer.Take(check, "conclude", new { findings = "许可证在有效期内，自行监测方案与许可证一致。" }, ct);
        yield return new(Minutes: 90);
        await lead.Take(task, "verify", new { }, ct);
        yield return new(Minutes: 20);
        await lead.Take(task, "close", new { }, ct);
    }
}
