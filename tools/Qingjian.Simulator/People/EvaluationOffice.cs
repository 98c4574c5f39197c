using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The demo city has a plan with targets, evaluates its year so far, assigns an improvement and holds a drill.
/// Targets and scores are invented.</summary>
internal sealed class EvaluationOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private const string Quiz = "知识竞赛";

    public async Task Work(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        await Evaluate(lead, ct);
        await Drill(lead, ct);
        await SetTargets(lead, ct);
    }

    private async Task SetTargets(Person lead, CancellationToken ct)
    {
        if ((await lead.Get("api/indicators", ct)).GetProperty("plans").GetArrayLength() > 0)
            return;
        var table = $"""
            文号,规划名称,发布机关,施行日期,规划期末年份,指标名称,目标值,属性
            演环发〔{today.Year - 1}〕1号,演示市生态环境执法能力建设规划,演示市生态环境局,{today.Year - 1}-01-01,{today.Year + 3},执法人员持证上岗率,95,约束性
            ,,,,,重点监管对象自动监控覆盖率,100,约束性
            ,,,,,污染源自动监控数据传输有效率,95,约束性
            ,,,,,执法装备标准化建设完成率,80,预期性
            ,,,,,企业用电用能工况监控和水质自动留样建设家数,30,预期性
            ,,,,,执法岗位培训人次,100,预期性
            """;
        var draft = (await lead.Import("plan-targets", "规划指标", table, ct)).Text("madePath");
        await (await signIn("juzhang", ct)).Post($"api{draft}/enact", new { version = 1, reason = "逐项核对，与规划原文一致" }, ct);
    }

    private async Task Evaluate(Person lead, CancellationToken ct)
    {
        var asked = new { title = $"{today.Year}年执法效能评估（演示）", conclusion = "督办单反馈情况需要持续跟踪，应建立每周通报制度。" };
        var path = await Once(lead, "api/evaluations", asked.title, asked, ct);
        var file = await lead.Get(path, ct);
        if (file.GetProperty("thing").GetProperty("state").GetString() != "concluded")
            return;
        var owners = (await lead.Get("api/improvements/owners", ct)).EnumerateArray();
        var item = new
        {
            version = file.GetProperty("version").GetInt64(),
            title = "督办单反馈情况的跟踪通报",
            demand = "在反馈期限届满前逐家提醒企业，每周通报一次。",
            gauge = "orders.in-time-rate",
            ownerId = Id(owners.First(one => one.GetProperty("name").GetString() == "秦雪峰")),
            dueOn = today.AddDays(30),
            target = 90,
        };
        await lead.Post($"{path}/assign", item, ct);
    }

    private async Task Drill(Person lead, CancellationToken ct)
    {
        var plan = new
        {
            title = $"{today.Year}年执法大练兵（演示）",
            fromDay = new DateOnly(today.Year, 1, 1),
            toDay = new DateOnly(today.Year, 12, 31),
            items = new object[]
            {
                new
                {
                    title = "现场检查",
                    measure = "inspections.count",
                    points = 0.5,
                    most = 60,
                },
                new
                {
                    title = "发现问题",
                    measure = "inspections.found",
                    points = 2,
                },
                new
                {
                    title = "办理案件",
                    measure = "decisions.count",
                    points = 5,
                },
                new
                {
                    title = Quiz,
                    points = 0.3,
                    most = 100,
                },
            },
            personIds = Array.Empty<string>(),
        };
        var path = await Once(lead, "api/drills", plan.title, plan, ct);
        foreach (var (at, one) in (await lead.Get($"{path}/ranks", ct)).GetProperty("officers").EnumerateArray().Index())
        {
            var (file, person) = (await lead.Get(path, ct), one.GetProperty("person"));
            // Nobody enters his own score.
            var own = person.GetProperty("name").GetString() == file.GetProperty("steps").EnumerateArray().Last().GetProperty("personName").GetString();
            var entered = one.GetProperty("marks").EnumerateArray().Last().GetProperty("value").ValueKind != JsonValueKind.Null;
            if (own || entered || file.GetProperty("thing").GetProperty("state").GetString() != "running")
                continue;
            var score = new
            {
                version = file.GetProperty("version").GetInt64(),
                personId = Id(person),
                item = Quiz,
                score = 62 + (at * 17 % 37),
            };
            await lead.Post($"{path}/score", score, ct);
        }
    }

    private static async Task<string> Once(Person lead, string list, string title, object begun, CancellationToken ct) =>
        (await lead.Get($"{list}?q={Uri.EscapeDataString(title)}", ct)).GetProperty("items").EnumerateArray().ToList() is [var found, ..]
            ? $"{list}/{Id(found)}"
            : $"{list}/{Id(await lead.Post(list, begun, ct))}";

    private static string Id(JsonElement thing) => thing.GetProperty("id").GetString()!;
}
