using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The city looks at its branches: two oversights whose findings stand at every step, a model unit, and a branch that wants to be one. All that is
/// found is invented.</summary>
internal sealed class Inspectorate(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    /// <param name="Steps">How far it has come: 1 has an owner, 2 is reported, 3 is accepted.</param>
    private sealed record Fault(string Sort, string Facts, string Basis, string Demand, int Steps);

    private sealed record Score(string? Code, int Points, string Note);

    // The first is accepted; the second waits for whoever looks.
    private static readonly string[] Applicants = ["shanyang", "shangzhou"];

    private static readonly Fault[] Shangzhou =
    [
        new("papers", "抽看的执法记录仪中有两台的录像没有按时导出保存", "《中华人民共和国行政处罚法》第四十七条", "补存录像，明确专人每日导出", 3),
        new("procedure", "夜间巡查有一次只有一名持证人员到场", "《中华人民共和国行政处罚法》第四十二条", "调整值班安排，保证两名持证人员同时到场", 2),
        new("papers", "询问室的录音录像设备故障一个月没有修复", "《中华人民共和国行政处罚法》第四十七条", "修复设备，建立每周检查记录", 1),
    ];

    private static readonly Fault[] Luonan =
    [
        new("omission", "群众反映的砂石厂扬尘问题没有登记为线索", "本局信访举报办理制度", "补登线索并到现场核查，向举报人反馈", 0),
        new("papers", "装备借用没有登记，两台快检仪去向不清", "本局执法装备管理制度", "清点装备，借还一律扫码登记", 1),
    ];

    public async Task<bool> Inspect(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        var leader = await signIn("juzhang", ct);
        foreach (
            var (account, unit, subject, faults) in new[]
            {
                ("shangzhou", "商州分局", "执法全过程记录制度的执行情况", Shangzhou),
                ("luonan", "洛南分局", "群众反映的举报办理问题", Luonan),
            }
        )
        {
            var head = await signIn(account, ct);
            if (await IsEmpty(head, "api/oversights", ct))
                await Mend(await Oversee(lead, leader, unit, subject, faults, ct), faults, head, lead, ct);
        }
        foreach (var account in Applicants)
        {
            var head = await signIn(account, ct);
            if (await IsEmpty(head, "api/model-units", ct))
                await Apply(head, account == Applicants[0] ? (lead, leader) : null, ct);
        }
        return true;
    }

    private async Task<string> Oversee(Person lead, Person leader, string unit, string subject, Fault[] faults, CancellationToken ct)
    {
        var choices = await lead.Get("api/oversights/choices", ct);
        var plan = new
        {
            kind = "directed",
            organisationId = Named(choices, "agencies", unit),
            subject,
            periodFrom = Day(-90),
            periodTo = Day(-1),
            memberId = Named(choices, "people", "许思远"),
            finishBy = Day(20),
        };
        var round = $"api/oversights/{(await lead.Post("api/oversights", plan, ct)).GetProperty("id")}";
        foreach (var (sort, facts, basis, demand, _) in faults)
            await Take(
                lead,
                round,
                "find",
                version => new
                {
                    version,
                    sort,
                    facts,
                    basis,
                    demand,
                },
                ct
            );
        await Take(
            lead,
            round,
            "conclude",
            version => new
            {
                version,
                opinion = "执法工作总体规范，制度基本健全，个别环节执行不到位。",
                mendBy = Day(30),
            },
            ct
        );
        await Take(leader, round, "issue", version => new { version }, ct);
        return round;
    }

    private async Task Mend(string round, Fault[] faults, Person head, Person lead, CancellationToken ct)
    {
        var ownerId = (await head.Get("api/oversights/choices", ct)).GetProperty("people")[0].GetProperty("id").GetString();
        foreach (var (row, fault) in (await lead.Get($"{round}/samples", ct)).GetProperty("findings").EnumerateArray().Zip(faults))
        {
            var finding = $"api/oversight-findings/{row.GetProperty("id")}";
            if (fault.Steps >= 1)
                await Take(
                    head,
                    finding,
                    "assign",
                    version => new
                    {
                        version,
                        ownerId,
                        measures = fault.Demand,
                        dueOn = Day(10),
                    },
                    ct
                );
            if (fault.Steps >= 2)
                await Take(head, finding, "report", version => new { version, report = "已按要求完成，并在全队会议上通报。" }, ct);
            if (fault.Steps >= 3)
                await Take(lead, finding, "accept", version => new { version, reason = "现场复核，整改到位。" }, ct);
        }
    }

    private static async Task Apply(Person head, (Person Lead, Person Leader)? city, CancellationToken ct)
    {
        var marks = (await head.Get("api/model-units/sheet", ct)).GetProperty("lines").EnumerateArray().Select(Mark).ToList();
        var applied = await head.Post("api/model-units", new { statement = "已完成业务用房改造，修订了内部管理制度。", marks }, ct);
        if (city is not var (lead, leader))
            return;
        var review = $"api/model-units/{applied.GetProperty("id")}";
        await Take(lead, review, "score", version => new { version, marks }, ct);
        await Take(leader, review, "accept", version => new { version }, ct);
    }

    // As the program suggests, except for equipment that is on its way.
    private static Score Mark(JsonElement line)
    {
        var (item, reading) = (line.GetProperty("item"), line.GetProperty("reading"));
        var (code, worth) = (item.GetProperty("code").GetString(), item.GetProperty("worth").GetInt32());
        var (points, note) =
            code == "C1" ? (worth - 3, "所缺装备已签订采购合同，下月到货")
            : reading.ValueKind == JsonValueKind.Object && reading.GetProperty("suggested") is { ValueKind: JsonValueKind.Number } suggested
                ? (suggested.GetInt32(), suggested.GetInt32() < worth ? $"{reading.GetProperty("words")}" : "")
            : (worth, "");
        return new(code, points, note);
    }

    private static async Task Take(Person who, string thing, string act, Func<long, object> body, CancellationToken ct) =>
        await who.Post($"{thing}/{act}", body((await who.Get(thing, ct)).GetProperty("version").GetInt64()), ct);

    private static async Task<bool> IsEmpty(Person who, string list, CancellationToken ct) => (await who.Get(list, ct)).GetProperty("total").GetInt32() == 0;

    private static string? Named(JsonElement choices, string list, string name) =>
        choices
            .GetProperty(list)
            .EnumerateArray()
            .Where(each => each.GetProperty("name").GetString()!.StartsWith(name, StringComparison.Ordinal))
            .Select(each => each.GetProperty("id").GetString())
            .FirstOrDefault();

    private DateOnly Day(int later) => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime).AddDays(later);
}
