using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The demo city has its plan of the year approved, and draws a fifth of the sources of some trades. The public value is invented.</summary>
internal sealed class PlanningOffice(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const string ValueName = "公证处摇号的号码（演示）";

    // Mines are left out: the one of the guided tour has no second task.
    private static readonly string[] Industries = ["4411", "4430", "4620", "3011", "3120", "2221", "1713", "3360"];

    private DateTime Now => clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime;

    public async Task Prepare(CancellationToken stop)
    {
        var lead = await signIn("zhidui", stop);
        var leader = await signIn("juzhang", stop);
        var today = DateOnly.FromDateTime(Now);
        if (!(await lead.Rows("api/year-plans", stop)).Exists(plan => plan.GetProperty("year").GetInt32() == today.Year))
            await leader.Take($"api/year-plans/{(await lead.Post("api/year-plans", new { year = today.Year }, stop)).Text("id")}", "approve", new { }, stop);

        if (!(await lead.Rows("api/draws?size=100", stop)).Exists(IsOwn))
            await Seal(lead, today, stop);
    }

    /// <summary>Waits for the public value, draws and sends the inspectors.</summary>
    public async Task Draw(CancellationToken stop)
    {
        var (lead, leader) = (await signIn("zhidui", stop), await signIn("juzhang", stop));
        var draw = (await lead.Rows("api/draws?size=100", stop)).First(IsOwn);
        if (draw.Text("state") != "sealed")
            return;
        while (draw.GetProperty("valueAt").GetDateTimeOffset() > clock.GetUtcNow())
            await Task.Delay(TimeSpan.FromSeconds(1), clock, stop);
        var path = $"api/draws/{draw.Text("id")}";
        await lead.Take(path, "enter", new { value = "07 19 33" }, stop);
        await leader.Take(path, "draw", new { value = "07 19 33" }, stop);
        await lead.Post($"{path}/send", new { visitOn = (await lead.Get($"{path}/progress", stop)).Text("nextWorkday"), spread = true }, stop);
    }

    private static bool IsOwn(JsonElement draw) => draw.Text("valueName") == ValueName;

    private async Task Seal(Person lead, DateOnly today, CancellationToken stop)
    {
        var visitBy = today.AddDays(60);
        var scope = string.Concat(Industries.Select(code => $"&industries={code}"));
        var quotas = (await lead.Get($"api/draws/proposal?visitBy={visitBy:O}{scope}", stop)).GetProperty("quotas").EnumerateArray();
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
        await lead.Post("api/draws", wish, stop);
    }
}
