using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The demo city has its plan of the year approved, and draws a fifth of the sources of some trades. The public value is invented.</summary>
internal sealed class PlanningOffice(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const string ValueName = "公证处摇号的号码（演示）";

    // Mines are left out: the one of the guided tour has no second task.
    private static readonly string[] Industries = ["4411", "4430", "4620", "3011", "3120", "2221", "1713", "3360"];

    private DateTime Now => clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime;

    public async Task Prepare(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        var leader = await signIn("juzhang", ct);
        var today = DateOnly.FromDateTime(Now);
        if (!(await lead.Rows("api/year-plans", ct)).Exists(plan => plan.GetProperty("year").GetInt32() == today.Year))
            await leader.Take($"api/year-plans/{(await lead.Post("api/year-plans", new { year = today.Year }, ct)).Text("id")}", "approve", new { }, ct);

        if (!(await lead.Rows("api/draws?size=100", ct)).Exists(IsOwn))
            await Seal(lead, today, ct);
    }

    /// <summary>Waits for the public value, draws and sends the inspectors.</summary>
    public async Task Draw(CancellationToken ct)
    {
        var (lead, leader) = (await signIn("zhidui", ct), await signIn("juzhang", ct));
        var draw = (await lead.Rows("api/draws?size=100", ct)).First(IsOwn);
        if (draw.Text("state") != "sealed")
            return;
        while (draw.GetProperty("valueAt").GetDateTimeOffset() > clock.GetUtcNow())
            await Task.Delay(TimeSpan.FromSeconds(1), clock, ct);
        var path = $"api/draws/{draw.Text("id")}";
        await lead.Take(path, "enter", new { value = "07 19 33" }, ct);
        await leader.Take(path, "draw", new { value = "07 19 33" }, ct);
        await lead.Post($"{path}/send", new { visitOn = (await lead.Get($"{path}/progress", ct)).Text("nextWorkday"), spread = true }, ct);
    }

    private static bool IsOwn(JsonElement draw) => draw.Text("valueName") == ValueName;

    private async Task Seal(Person lead, DateOnly today, CancellationToken ct)
    {
        var visitBy = today.AddDays(60);
        var scope = string.Concat(Industries.Select(code => $"&industries={code}"));
        var quotas = (await lead.Get($"api/draws/proposal?visitBy={visitBy:O}{scope}", ct)).GetProperty("quotas").EnumerateArray();
        // The value must still be unknown when the server reads the request.
        var known = Now.AddSeconds(20);
        var wish = new
        {
            industries = Industries,
            valueName = ValueName,
            valueOn = DateOnly.FromDateTime(known),
            valueTime = new TimeOnly(known.Hour, known.Minute, known.Second),
            visitBy,
            publishBy = visitBy.AddDays(7),
            counts = quotas.ToDictionary(
                quota => quota.Text("code"),
                quota => Math.Max(quota.GetProperty("least").GetInt32(), quota.GetProperty("objects").GetInt32() / 5)
            ),
        };
        await lead.Post("api/draws", wish, ct);
    }
}
