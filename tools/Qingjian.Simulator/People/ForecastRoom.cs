namespace Qingjian.Simulator.People;

/// <summary>The forecaster of the demo city: today's forecasts with some re-forecasts behind them, the plan for heavy pollution, the warning that the plants
/// know of, and one that waits for the leader.</summary>
internal sealed class ForecastRoom(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private const int DaysBack = 11;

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

    public async Task<bool> Work(CancellationToken stop)
    {
        var forecaster = await signIn("jiankong", stop);
        if (await Total(forecaster, $"api/forecasts?from={today:O}", stop) == 0)
            await forecaster.Post("api/forecasts", new { from = today, to = today }, stop);
        if ((await forecaster.Get("api/forecasts/outlook", stop)).GetArrayLength() == 0)
            await EnterOfficial(forecaster, stop);
        if (await Total(forecaster, "api/emission-cuts", stop) == 0)
            await Enter(forecaster, stop);
        if (await Total(forecaster, "api/episodes", stop) == 0)
            await Warn(forecaster, stop);
        return true;
    }

    /// <summary>The server issues today's forecasts by itself, but never those of past days.</summary>
    public async Task Reforecast(CancellationToken stop)
    {
        var forecaster = await signIn("jiankong", stop);
        if (await Total(forecaster, "api/forecasts?reforecast=true", stop) == 0)
            await forecaster.Post("api/forecasts", new { from = today.AddDays(-DaysBack), to = today.AddDays(-1) }, stop);
    }

    private static async Task<int> Total(Person person, string list, CancellationToken stop) => (await person.Get(list, stop)).GetProperty("total").GetInt32();

    private async Task EnterOfficial(Person forecaster, CancellationToken stop)
    {
        (string Range, string Words)[] outlook =
        [
            ("60-90", "扩散条件一般。"),
            ("80-110", "风力减弱，湿度上升。"),
            ("115-145", "河谷逆温，扩散条件较差。"),
            ("45-75", "冷空气过境。"),
        ];
        var days = outlook.Select(
            (each, later) =>
                new
                {
                    day = today.AddDays(later),
                    range = each.Range,
                    primary = "PM2.5",
                    words = each.Words,
                }
        );
        await forecaster.Post(
            "api/official-forecasts",
            new
            {
                division = "611000",
                issuer = "演示市环境监测站、气象台",
                issuedAt = Start(today).AddHours(-8),
                days,
            },
            stop
        );
    }

    private static async Task Enter(Person forecaster, CancellationToken stop)
    {
        foreach (var (name, yellow, orange, red, size) in Plan)
        foreach (var plant in (await forecaster.Get($"api/sources?q={name}", stop)).GetProperty("items").EnumerateArray())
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
                stop
            );
    }

    private async Task Warn(Person forecaster, CancellationToken stop)
    {
        // The four days of ten on which the simulated plants are under an order.
        var first = DateOnly.FromDayNumber((today.DayNumber - 1) / 10 * 10);
        var known = await forecaster.Post(
            "api/episodes",
            new
            {
                fromAt = Start(first),
                untilAt = Start(first.AddDays(4)),
                level = "orange",
                recorded = true,
                reason = "按市重污染天气应急指挥部的通知补录：区域污染过程，实行应急联动。",
            },
            stop
        );
        var leader = await signIn("juzhang", stop);
        await leader.Take($"api/episodes/{known.GetProperty("id").GetString()}", "approve", new { }, stop);
        // No county proposes for days on which the city's warning holds.
        var next = today.AddDays(1) > first.AddDays(4) ? today.AddDays(1) : first.AddDays(4);
        await forecaster.Post(
            "api/episodes",
            new
            {
                fromAt = Start(next),
                untilAt = Start(next.AddDays(2)),
                level = "yellow",
                division = "611021",
                reason = "与市气象台会商：届时河谷逆温、风力微弱。统计预报看不到这次天气变化，建议提前启动。",
            },
            stop
        );
    }

    private static DateTimeOffset Start(DateOnly day) => new(day, TimeOnly.MinValue, TimeSpan.FromHours(8));
}
