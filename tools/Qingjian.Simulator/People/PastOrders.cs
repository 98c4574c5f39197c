using System.Net;
using System.Runtime.CompilerServices;
using Qingjian.Simulator.Loggers;
using Qingjian.Simulator.Past;
using Qingjian.Simulator.Plants;

namespace Qingjian.Simulator.People;

/// <summary>Supervision orders of the past weeks. The server issues none for data that come days late, so on some mornings two loggers send in time. Their
/// enterprises answer, and an officer checks the answers.</summary>
internal sealed class PastOrders(Func<string, CancellationToken, Task<Person>> signIn, IReadOnlyList<Plant> plants, DnsEndPoint gateway, TimeProvider clock)
{
    private const int DaysOfHistory = 30;

    // Both exceed in the small hours of these mornings (Script).
    private static readonly (int Place, string Account)[] Firms = [(4, "qiye2"), (9, "qiye3")];

    private static readonly (string Text, string Measures)[] Faults =
    [
        ("脱硝系统的喷枪堵塞，还原剂喷入量不足。", "已清理喷枪，并增加夜间巡检。"),
        ("还原剂输送泵跳闸，备用泵未能自动启动。", "已手动启动备用泵，并检修联锁装置。"),
        ("喷氨调节阀卡涩，负荷变化时未能及时调节。", "已更换调节阀。"),
        ("还原剂管路过滤器堵塞，流量下降。", "已清洗过滤器，并安排脱硝系统全面检修。"),
        ("压缩空气压力不足，还原剂雾化不良。", "已检修空压机，恢复雾化压力。"),
        ("夜间气温低，还原剂管路结晶。", "已疏通管路，并修复伴热带。"),
        ("还原剂流量计故障，实际喷入量偏小。", "已更换流量计。"),
        ("新到的一批还原剂浓度偏低。", "已调换还原剂，今后每批进厂检验。"),
    ];

    // The check of an answer takes until the next working day, which has to be past too.
    public IEnumerable<Matter> Matters(Workdays workdays, DateOnly today, CancellationToken ct) =>
        Enumerable
            .Range(2, DaysOfHistory)
            .Select(age => (Age: age, Day: workdays.After(today, -age)))
            .Where(each => each.Day >= today.AddDays(-DaysOfHistory) && Script.IsTooLateForOrder(each.Day, today) && Script.HasPastOrders(each.Day))
            .Select((each, at) => new Matter("PastOrders", each.Age, Steps(at, ct)));

    /// <summary>Sends the hours since the midnight so many days ago. Just before the present, this keeps the server from finding the loggers silent.</summary>
    public async Task Send(int days, CancellationToken ct)
    {
        foreach (var (place, _) in Firms)
            await new Logger(plants[place], place, gateway.Host, gateway.Port, clock, new()).SendHours(days, ct);
    }

    private async IAsyncEnumerable<Pause> Steps(int morning, [EnumeratorCancellation] CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        await Send(days: 0, ct);
        // The server judges in the background.
        for (var tries = 0; tries < 2000 && (await officer.Rows("api/orders?state=issued", ct)).Count < Firms.Length; tries++)
            await Task.Delay(TimeSpan.FromSeconds(0.03), clock, ct);
        yield return new(Minutes: 110);
        foreach (var (at, (_, account)) in Firms.Index())
        {
            var (text, measures) = Faults[(morning + at * Faults.Length / Firms.Length) % Faults.Length];
            var firm = await signIn(account, ct);
            foreach (var order in await firm.Rows("api/orders?state=issued", ct))
                await OrderDesk.Answer(firm, $"api/orders/{order.Text("id")}", ("treatment-fault", text, measures), ct);
        }
        yield return new(Workdays: 1);
        foreach (var order in await officer.Rows("api/orders?state=answered", ct))
            await officer.Take($"api/orders/{order.Text("id")}", "accept", new { reason = "已核对检修记录，故障属实，已经排除。", acceptMarks = false }, ct);
    }
}
