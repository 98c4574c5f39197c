using System.Net;
using System.Runtime.CompilerServices;
using Qingjian.Simulator.Loggers;
using Qingjian.Simulator.Plants;

namespace Qingjian.Simulator.People;

/// <summary>Supervision orders of the past weeks. The server issues none for data that come days late, so on some mornings two loggers send in time. Their
/// enterprises answer, and an officer checks the answers.</summary>
internal sealed class PastOrders(Func<string, CancellationToken, Task<Person>> signIn, IReadOnlyList<Plant> plants, DnsEndPoint gateway, TimeProvider clock)
{
    // Both exceed in the small hours of each day (Script).
    private static readonly (int Place, string Account)[] Firms = [(4, "qiye2"), (9, "qiye3")];

    private static readonly (int Age, string Text, string Measures)[] Mornings =
    [
        (19, "脱硝系统的喷枪堵塞，还原剂喷入量不足。", "已清理喷枪，并增加夜间巡检。"),
        (15, "还原剂输送泵跳闸，备用泵未能自动启动。", "已手动启动备用泵，并检修联锁装置。"),
        (11, "喷氨调节阀卡涩，负荷变化时未能及时调节。", "已更换调节阀。"),
        (8, "还原剂管路过滤器堵塞，流量下降。", "已清洗过滤器，并安排脱硝系统全面检修。"),
    ];

    public IEnumerable<Matter> Matters(CancellationToken ct) =>
        Mornings.Select(morning => new Matter("PastOrders", morning.Age, Steps(morning.Text, morning.Measures, ct)));

    /// <summary>Sends the hours since the midnight so many days ago. Just before the present, this keeps the server from finding the loggers silent.</summary>
    public async Task Send(int days, CancellationToken ct)
    {
        foreach (var (place, _) in Firms)
            await new Logger(plants[place], place, gateway.Host, gateway.Port, clock, new()).SendHours(days, ct);
    }

    private async IAsyncEnumerable<Pause> Steps(string text, string measures, [EnumeratorCancellation] CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        await Send(days: 0, ct);
        // The server judges in the background.
        for (var tries = 0; tries < 300 && (await officer.Rows("api/orders?state=issued", ct)).Count < Firms.Length; tries++)
            await Task.Delay(TimeSpan.FromSeconds(0.2), clock, ct);
        yield return new(Minutes: 110);
        foreach (var (_, account) in Firms)
        {
            var firm = await signIn(account, ct);
            foreach (var order in await firm.Rows("api/orders?state=issued", ct))
                await OrderDesk.Answer(firm, $"api/orders/{order.Text("id")}", ("treatment-fault", text, measures), ct);
        }
        yield return new(Workdays: 1);
        foreach (var order in await officer.Rows("api/orders?state=answered", ct))
            await officer.Take($"api/orders/{order.Text("id")}", "accept", new { reason = "已核对检修记录，故障属实，已经排除。", acceptMarks = false }, ct);
    }
}
