namespace Qingjian.Simulator.People;

/// <summary>The enterprises with accounts answer two supervision orders. One answer is accepted, and the other waits for its check.</summary>
internal sealed class OrderDesk(Func<string, CancellationToken, Task<Person>> signIn)
{
    private static readonly string[] Accounts = ["qiye3", "qiye2", "qiye1"];

    // By the order's trigger. Exceedances are left for whoever looks at the demo.
    private static readonly Dictionary<string, (string Cause, string Text, string Measures)> Answers = new()
    {
        ["unmarked_gap"] = ("communication", "数采仪通讯中断，值班人员没有及时标记。", "已恢复通讯，今后每班核对一次数据。"),
        ["power_abnormal"] = ("data-error", "电表的互感器接线松动，治理设施当时正常运行。", "已紧固接线，并列入每周巡检。"),
        ["implausible_mark"] = ("other", "值班人员填错了标记的时段。", "已核对生产记录，今后标记由两人核对。"),
        ["flow_in_stop"] = ("other", "检修推迟，值班人员仍按原计划标记了停运。", "已核对生产记录，今后标记由两人核对。"),
        ["constant_value"] = ("cems-fault", "分析仪死机，输出的数值没有变化。", "已重启并校准分析仪。"),
    };

    /// <summary>Answers false until the server has issued two such orders.</summary>
    public async Task<bool> Work(CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        if (!await officer.SeesAny("api/orders?state=accepted", ct))
        {
            if (await Answered(officer, ct) is not { } order)
                return false;
            await officer.Take(order, "accept", new { reason = "已核对企业的运行记录，情况属实。", acceptMarks = false }, ct);
        }
        return await Answered(officer, ct) is not null;
    }

    public static Task Answer(Person firm, string order, (string Cause, string Text, string Measures) said, CancellationToken ct)
    {
        var answer = new
        {
            cause = said.Cause,
            text = said.Text,
            measures = said.Measures,
            marks = Array.Empty<object>(),
            fileIds = Array.Empty<string>(),
        };
        return firm.Take(order, "answer", answer, ct);
    }

    // The path of an order that waits for its check. If none does, an enterprise answers one.
    private async Task<string?> Answered(Person officer, CancellationToken ct)
    {
        if (await Orders(officer, "answered", ct) is [var waiting, ..])
            return waiting.Path;
        foreach (var account in Accounts)
        {
            var firm = await signIn(account, ct);
            if (await Orders(firm, "issued", ct) is not [.., var oldest])
                continue;
            await Answer(firm, oldest.Path, Answers[oldest.Trigger], ct);
            return oldest.Path;
        }
        return null;
    }

    private static async Task<List<(string Path, string Trigger)>> Orders(Person who, string state, CancellationToken ct) =>
        (await who.Rows($"api/orders?state={state}&size=200", ct))
            .FindAll(order => Answers.ContainsKey(order.Text("trigger")))
            .ConvertAll(order => ($"api/orders/{order.Text("id")}", order.Text("trigger")));
}
