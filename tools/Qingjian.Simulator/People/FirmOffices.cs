namespace Qingjian.Simulator.People;

/// <summary>The business of the three enterprises with accounts: their own monitoring, a question, a problem and a request for papers.</summary>
internal sealed class FirmOffices(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private sealed record Firm(string Account, string Name, string Topic, string Problem);

    private const string Factor = "汞及其化合物";

    private static readonly Firm[] Firms =
    [
        new("qiye1", "演示商州九成生活垃圾焚烧发电有限公司", "飞灰暂存", "采样平台的护栏锈蚀"),
        new("qiye2", "演示洛南嘉禾热电有限公司", "更换脱硝催化剂", "排放口标志牌字迹不清"),
        new("qiye3", "演示山阳同济水泥有限公司", "错峰停窑", "厂区道路积尘没有及时清扫"),
    ];

    public async Task Work(CancellationToken ct)
    {
        await Monitor(await signIn("jianguan", ct), ct);
        var lead = await signIn("zhidui", ct);
        foreach (var firm in Firms)
        {
            var (own, enterpriseId) = (await signIn(firm.Account, ct), await lead.Find("api/sources", firm.Name, ct));
            if (!await own.SeesAny("api/help-requests", ct))
                await own.Post("api/help-requests/own", new { topic = firm.Topic, question = $"{firm.Topic}需要报告吗？应当保存哪些记录？" }, ct);
            if (!await lead.SeesAny($"api/problems?q={firm.Problem}", ct))
                await Assign(lead, own, firm, enterpriseId, ct);
            if (!await own.SeesAny("api/material-requests", ct))
                await lead.Post(
                    "api/material-requests",
                    new
                    {
                        enterpriseId,
                        what = "上月的自行监测报告和治理设施运行台账",
                        dueOn = today.AddDays(10),
                    },
                    ct
                );
        }
        await Draft(await signIn("yunwei", ct), ct);
    }

    // A sample in each of the last twelve months. The cement works has missed one.
    private async Task Monitor(Person officer, CancellationToken ct)
    {
        var plans = Firms.Select(firm => $"\n{firm.Name},DA001,{Factor},手工监测,每月");
        if (!await officer.SeesAny("api/self-monitoring", ct))
            await officer.Import("entry-self-monitoring", "自行监测方案", $"企业代码或名称,排放口编号,监测项目,监测方式,监测频次{string.Concat(plans)}", ct);
        var results =
            from firm in Firms
            from back in Enumerable.Range(1, 12)
            where firm != Firms[^1] || back != 2
            select $"\n{firm.Name},DA001,自行监测,{today.AddDays(12 - today.Day).AddMonths(-back):O},{Factor},0.00{(back * 5 + firm.Name.Length) % 7 + 2},mg/m3";
        if (!await officer.SeesAny("api/manual-results", ct))
            await officer.Import("results", "自行监测结果", $"企业代码或名称,排放口编号,监测类型,采样时间,监测项目,监测结果,单位{string.Concat(results)}", ct);
    }

    private async Task Assign(Person lead, Person own, Firm firm, string enterpriseId, CancellationToken ct)
    {
        var problem = await lead.Add(
            "api/problems",
            new
            {
                source = "superior",
                matter = firm.Problem,
                enterpriseId,
            },
            ct
        );
        await lead.Take(problem, "assign", new { mendBy = today.AddDays(20), demand = "限期整改，并上传整改后的照片。" }, ct);
        if (firm == Firms[1])
            await own.Take(problem, "answer", new { mending = "已更换标志牌。", afterIds = new[] { await own.Upload("sign.jpg", ct) } }, ct);
    }

    // What the maintenance contractor enters waits for the enterprise's signature.
    private static async Task Draft(Person clerk, CancellationToken ct)
    {
        if (await clerk.SeesAny("api/submissions", ct))
            return;
        var contact = new
        {
            kind = "contact",
            answers = new
            {
                name = "石立群",
                role = "运维",
                phone = "13900000301",
            },
        };
        await clerk.Post($"api/sources/{await clerk.Find("api/sources", "", ct)}/entries/own", contact, ct);
    }
}
