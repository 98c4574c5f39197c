using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>Fills the files of the demo city's officers: posts, careers, qualifications, uniforms, a mentor and a plea. What is there is left alone.</summary>
internal sealed class PersonnelOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private const string Township = "夜村镇环保所";

    private static readonly Dictionary<string, int> Quotas = new()
    {
        ["市局"] = 12,
        ["市执法支队"] = 8,
        ["市监控中心"] = 2,
        ["商州分局"] = 5,
        ["洛南分局"] = 3,
        ["山阳分局"] = 4,
        [Township] = 2,
    };

    /// <summary>Days since the last post training, where it is not recent: it is near its end.</summary>
    private static readonly Dictionary<string, int> TrainedBefore = new() { ["窦文博"] = 1780 };

    private static readonly Dictionary<string, string[]> Devices = new()
    {
        ["秦雪峰"] = ["B09", "B08"],
        ["陶雨桐"] = ["B09", "X14"],
        ["窦文博"] = ["X14"],
        ["曹建国"] = ["B08"],
    };

    public async Task KeepFiles(CancellationToken ct)
    {
        await AddTownship(ct);
        var leader = await signIn("juzhang", ct);
        await SetQuotas(leader, await leader.Get("api/establishments", ct), ct);
        var people = (await leader.Get("api/staff-files?size=200", ct)).GetProperty("items").EnumerateArray().ToList();
        foreach (var (turn, person) in people.Index().Where(each => each.Item.GetProperty("tenure").ValueKind == JsonValueKind.Null))
            await Fill(leader, person, turn, ct);
        string IdOf(string name) => people.First(person => person.Text("name") == name).Text("id");
        if ((await leader.Get("api/mentorings", ct)).GetProperty("total").GetInt32() == 0)
            await Pair(leader, IdOf("秦雪峰"), IdOf("秦佳佳"), ct);
        var officer = await signIn("zhifa2", ct);
        if ((await officer.Get("api/exemptions", ct)).GetProperty("total").GetInt32() == 0)
            await officer.Post(
                "api/exemptions",
                new
                {
                    matter = "检查后一个月，企业被发现夜间经暗管排污，上级要求倒查检查责任。",
                    diligence = "当日按清单逐项检查并采样，笔录和记录仪影像齐全。暗管是检查之后埋设的。",
                },
                ct
            );
    }

    private async Task AddTownship(CancellationToken ct)
    {
        var keeper = await signIn("anquan", ct);
        if ((await keeper.Get("api/organisations?size=200", ct)).GetProperty("items").EnumerateArray().Any(unit => unit.Text("shortName") == Township))
            return;
        var unit = await keeper.Post(
            "api/organisations",
            new
            {
                name = $"演示市商州区{Township}",
                shortName = Township,
                kind = "team",
                division = "611002101",
                closed = false,
                version = 0,
            },
            ct
        );
        await keeper.Post(
            "api/people",
            new
            {
                name = "穆小川",
                organisationId = unit.Text("id"),
                jobTitle = "环保专干",
                version = 0,
            },
            ct
        );
    }

    private static async Task SetQuotas(Person leader, JsonElement units, CancellationToken ct)
    {
        foreach (var unit in units.EnumerateArray())
        {
            if (unit.GetProperty("version").GetInt64() == 0 && Quotas.TryGetValue(unit.Text("shortName"), out var quota))
                await leader.Post(
                    $"api/establishments/{unit.Text("id")}",
                    new
                    {
                        version = 0,
                        quota,
                        combined = unit.GetProperty("mayCombine").GetBoolean(),
                    },
                    ct
                );
            await SetQuotas(leader, unit.GetProperty("below"), ct);
        }
    }

    private async Task Fill(Person leader, JsonElement person, int turn, CancellationToken ct)
    {
        var (personId, name, unit) = (person.Text("id"), person.Text("name"), person.Text("organisation"));
        var (file, enforces) = ($"api/staff-files/{personId}", unit is not ("市局" or "市监控中心"));
        await leader.Post(
            file,
            new
            {
                version = 0,
                tenure = turn % 7 == 3 ? "contracted" : "established",
                work = unit == "市监控中心" || name == "孙秀" ? "monitoring"
                : enforces && name != "邹子涵" ? "enforcement"
                : "administration",
                schooling = turn % 5 == 0 ? "graduate"
                : turn % 4 == 0 ? "college"
                : "bachelor",
                majorField = turn % 3 == 0 ? "law" : "environment",
                major = turn % 3 == 0 ? "法学" : "环境工程",
                frontLineYear = enforces ? today.Year - 3 - turn % 9 : (int?)null,
            },
            ct
        );
        if (!person.GetProperty("certified").GetBoolean())
            return;
        await Note("position", $"{unit}执法人员", 1100 + turn * 40);
        await Note("insurance", "人身意外伤害保险", 200, today.AddDays(164), "保额50万元");
        await Note("checkup", "年度职业健康检查", 90 + turn, detail: "未见异常");
        if (turn % 2 == 0)
            await Note("honour", "全省执法大练兵表现突出个人", 380);
        if (name == "华思怡")
            await Note("lent", "省生态环境厅执法总队", 45, today.AddDays(135));
        if (name != "钱文")
            await Qualify("postTraining", "生态环境执法岗位培训", TrainedBefore.GetValueOrDefault(name, 300 + turn * 30));
        foreach (var device in Devices.GetValueOrDefault(name, []))
            await Qualify(
                "device",
                device switch
                {
                    "B09" => "无人机操作培训",
                    "B08" => "现场采样培训",
                    _ => "FID检测仪操作培训",
                },
                320,
                device
            );
        await leader.Post(
            "api/uniforms",
            new
            {
                personId,
                zone = "southTemperate",
                issuedOn = today.AddDays(-600 - turn % 4 * 60),
                size = "175/96",
            },
            ct
        );

        Task Note(string kind, string title, int ago, DateOnly? lastDay = null, string? detail = null) =>
            leader.Post(
                $"{file}/notes",
                new
                {
                    kind,
                    title,
                    firstDay = today.AddDays(-ago),
                    lastDay,
                    detail,
                },
                ct
            );

        Task Qualify(string kind, string title, int ago, string? deviceKind = null) =>
            leader.Post(
                "api/qualifications",
                new
                {
                    personId,
                    kind,
                    tier = "middle",
                    title,
                    number = $"DEMO-{deviceKind ?? "GW"}-{turn + 100}",
                    issuer = "演示省生态环境厅",
                    validFrom = today.AddDays(-ago),
                    validUntil = deviceKind is null ? (DateOnly?)null : today.AddDays(deviceKind == "B08" ? 45 : 775),
                    deviceKind,
                },
                ct
            );
    }

    private async Task Pair(Person leader, string mentorId, string learnerId, CancellationToken ct)
    {
        string[] goals = ["独立制作现场检查笔录", "规范采样并完成交接", "主办一起一般程序案件"];
        var pair = await leader.Post(
            "api/mentorings",
            new
            {
                mentorId,
                learnerId,
                goals = string.Join('\n', goals),
                until = today.AddDays(180),
            },
            ct
        );
        var mentor = await signIn("zhifa1", ct);
        await mentor.Post(
            $"api/mentorings/{pair.Text("id")}/reach",
            new
            {
                version = 1,
                goal = goals[0],
                shown = "水泥厂日常检查的笔录由她独立完成。",
            },
            ct
        );
    }
}
