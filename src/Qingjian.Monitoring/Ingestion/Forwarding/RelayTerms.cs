using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Where an upper platform listens and what it wants.</summary>
/// <param name="Address">Its IP address, within <c>Forwarding:Networks</c>.</param>
/// <param name="Commands">CN of the packets that it gets.</param>
/// <param name="Version">The version of the platform, when it is being changed.</param>
internal sealed record RelayTerms(
    [FormField("平台名称", MaxLength = 50, Code = "relay-terms")] string Name,
    [FormField("IP 地址", Code = "relay-terms")] string Address,
    [FormField("端口", Min = 1, Max = 65535, Code = "relay-terms", Hint = "平台接收 HJ 212 报文的端口")] int Port,
    [FormField("转发的数据", Code = "relay-terms")] IReadOnlyList<int> Commands,
    [FormField("地区", Optional = true, Hint = "不选表示整个辖区")] string? Area = null,
    [FormField("只转发这些 MN", Optional = true, Hint = "一行一个；不填默认为地区内的全部")] IReadOnlyList<string>? Only = null,
    [FormField("不转发这些 MN", Optional = true, Hint = "其待发的报文也不再发出")] IReadOnlyList<string>? Except = null,
    [FormField("每个 MN 单独连接", Optional = true, Hint = "如平台按连接识别设备，或应答不带 MN，请开启")] bool PerMonitor = false,
    [FormField("等待应答（秒）", Optional = true, Min = 1, Max = 120, Code = "relay-terms")] int AnswerSeconds = 10,
    [FormField("重发次数", Optional = true, Min = 1, Max = 10, Code = "relay-terms")] int Resends = 3,
    long Version = 0
) : IRequest;

/// <summary>Writes terms into a relay, or says what is wrong with them.</summary>
internal sealed class CheckTerms(Destinations destinations, VisibleStations stations, IDivisions divisions)
{
    public Refusal? Apply(RelayTerms terms, Relay relay)
    {
        var (name, address, area) = (
            UserInput.Line(terms.Name),
            UserInput.ToHalfWidth(terms.Address),
            terms.Area is { Length: > 0 } named ? named : relay.Division
        );
        var (only, except) = (NormaliseMns(terms.Only), NormaliseMns(terms.Except));
        if (!destinations.Find(address, terms.Port).Try(out var endpoint, out var why))
            return why;
        if (area != relay.Division && (divisions.Find(area) is null || !area.StartsWith(DivisionScope.Prefix(relay.Division), StringComparison.Ordinal)))
            return Refusal.OfField("relay-terms", "area", "请选择管辖范围内的地区。");
        if (terms.Commands.Except(PacketChoice.Uploads).Any())
            return Refusal.OfField("relay-terms", "commands", $"可以转发的命令是 {string.Join('、', PacketChoice.Uploads)}，请从中选择。");
        if ((CheckMnsKnown("only", only.Except(relay.Choice.Only), area) ?? CheckMnsKnown("except", except.Except(relay.Choice.Except), area)) is { } unknown)
            return unknown;
        (relay.Name, relay.Address, relay.Port, relay.PerMonitor) = (name, endpoint.Address.ToString(), endpoint.Port, terms.PerMonitor);
        (relay.AnswerSeconds, relay.Resends, relay.Choice) = (terms.AnswerSeconds, terms.Resends, new(area, only, except, [.. terms.Commands.Distinct()]));
        return null;
    }

    private static List<string> NormaliseMns(IReadOnlyList<string>? typed) =>
        [.. (typed ?? []).Select(UserInput.NameKey).Where(mn => mn.Length > 0).Distinct()];

    private Refusal? CheckMnsKnown(string field, IEnumerable<string> mns, string area) =>
        mns.Where(mn => stations.FindByMn(mn)?.Division.StartsWith(DivisionScope.Prefix(area), StringComparison.Ordinal) != true).Take(5).ToList()
            is [_, ..] unknownMns
            ? Refusal.OfField("relay-mn", field, $"所选地区未登记这些 MN：{string.Join('、', unknownMns)}。请核对。")
            : null;
}
