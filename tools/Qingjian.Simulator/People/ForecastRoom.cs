using Qingjian.Simulator.Sites;

namespace Qingjian.Simulator.People;

/// <summary>The forecaster of the demo city: the official forecasts, the plan for heavy pollution, the warning that the plants
/// know of, and one that waits for the leader.</summary>
internal sealed class ForecastRoom(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private const string City = "611000";

    /// <summary>By a part of the name: percent cut at yellow, orange and red, and a scale of its daily emissions.</summary>
    private static readonly (string Name, int Yellow, int Orange, int Red, int Size)[] Plan =
    [
        ("凌云水泥", 50, 100, 100, 9),
        ("紫阳水泥", 50, 100, 100, 7),
        ("望江水泥", 0, 40, 100, 8),
        ("枫林水泥", 30, 50, 100, 5),
        ("泽惠钢铁", 20, 30, 50, 14),
        ("松涧钢铁", 20, 30, 50, 11),
        ("远航危险废物", 0, 0, 30, 1),
    ];

    public async Task<bool> Work(CancellationToken ct)
    {
        var forecaster = await signIn("jiankong", ct);
        var haze = await Haze.Find(forecaster, today, ct);
        if ((await forecaster.Get("api/forecasts/outlook", ct)).GetArrayLength() == 0)
            await EnterOfficial(forecaster, City, today, Outlook(haze, today), ct);
        if (await Total(forecaster, "api/emission-cuts", ct) == 0)
            await Enter(forecaster, ct);
        if (await Total(forecaster, "api/episodes", ct) == 0)
            await Warn(forecaster, haze, ct);
        return true;
    }

    private static async Task<int> Total(Person person, string list, CancellationToken ct) => (await person.Get(list, ct)).GetProperty("total").GetInt32();

    private static IEnumerable<(DateOnly, int)> Outlook(Haze haze, DateOnly first) =>
        Enumerable.Range(0, Haze.Days).Select(first.AddDays).Select(day => (day, Math.Max(55, haze.Index(day) / 5 * 5)));

    /// <param name="issuedFor">It was issued on the afternoon before this day.</param>
    private static async Task EnterOfficial(
        Person forecaster,
        string division,
        DateOnly issuedFor,
        IEnumerable<(DateOnly Day, int Index)> outlook,
        CancellationToken ct
    )
    {
        var days = outlook.Select(each => new
        {
            day = each.Day,
            range = $"{each.Index - 15}-{each.Index + 15}",
            primary = "PM2.5",
            words = each.Index switch
            {
                > 150 => "静稳逆温，扩散条件差。",
                > 75 => "风力较弱，扩散条件一般。",
                _ => "扩散条件较好。",
            },
        });
        var forecast = new
        {
            division,
            issuer = "演示市环境监测站、气象台",
            issuedAt = Start(issuedFor).AddHours(-8),
            days,
        };
        await forecaster.Post("api/official-forecasts", forecast, ct);
    }

    private static async Task Enter(Person forecaster, CancellationToken ct)
    {
        foreach (var (name, yellow, orange, red, size) in Plan)
        foreach (var plant in (await forecaster.Get($"api/sources?q={name}", ct)).GetProperty("items").EnumerateArray())
            await forecaster.Post(
                "api/emission-cuts",
                new
                {
                    enterpriseId = plant.GetProperty("id").GetString(),
                    yellow,
                    orange,
                    red,
                    dust = 8 * size,
                    sulphur = 21 * size,
                    nitrogen = 95 * size,
                },
                ct
            );
    }

    private async Task Warn(Person forecaster, Haze haze, CancellationToken ct)
    {
        var (first, after) = (haze.First, haze.First.AddDays(Haze.Days));
        await EnterOfficial(forecaster, City, first, Outlook(haze, first), ct);
        var known = await forecaster.Post(
            "api/episodes",
            new
            {
                fromAt = Start(first),
                untilAt = Start(after),
                level = "orange",
                recorded = true,
                reason = "按市重污染天气应急指挥部的通知补录：区域污染过程，实行应急联动。",
            },
            ct
        );
        var leader = await signIn("juzhang", ct);
        await leader.Take($"api/episodes/{known.GetProperty("id").GetString()}", "approve", new { }, ct);
        // No county proposes for days on which the city's warning holds.
        var next = today.AddDays(1) > after ? today.AddDays(1) : after;
        await EnterOfficial(forecaster, "611021", today, [(next, 170), (next.AddDays(1), 175)], ct);
        await forecaster.Post(
            "api/episodes",
            new
            {
                fromAt = Start(next),
                untilAt = Start(next.AddDays(2)),
                level = "yellow",
                division = "611021",
                reason = "与市气象台会商：届时洛南河谷逆温、风力微弱，建议提前启动。",
            },
            ct
        );
    }

    private static DateTimeOffset Start(DateOnly day) => new(day, TimeOnly.MinValue, TimeSpan.FromHours(8));
}
