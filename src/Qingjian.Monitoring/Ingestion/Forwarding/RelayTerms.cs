using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Where an upper platform listens and what it wants.</summary>
/// <param name="Address">Its IP address, within <c>Forwarding:Networks</c>.</param>
/// <param name="Commands">CN of the packets that it gets.</param>
/// <param name="Area">Division code; the whole area of the post when null.</param>
/// <param name="Only">MNs, where it gets just these.</param>
/// <param name="Except">MNs that it does not get.</param>
/// <param name="PerMonitor">A connection for each MN instead of one for all.</param>
/// <param name="AnswerSeconds">How long an answer is waited for.</param>
/// <param name="Resends">How often an unanswered packet is sent again.</param>
/// <param name="Version">The version of the platform, when it is being changed.</param>
internal sealed record RelayTerms(
    string Name,
    string Address,
    int Port,
    IReadOnlyList<int> Commands,
    string? Area = null,
    IReadOnlyList<string>? Only = null,
    IReadOnlyList<string>? Except = null,
    bool PerMonitor = false,
    int AnswerSeconds = 10,
    int Resends = 3,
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
        if (name.Length is 0 or > 50)
            return Refusal.OfField("relay-terms", "name", "请填写平台名称，不超过50个字。");
        if (terms.Port is < 1 or > 65535)
            return Refusal.OfField("relay-terms", "port", "请填写1至65535之间的端口。");
        if (!destinations.Find(address, terms.Port).Try(out var endpoint, out var why))
            return why;
        if (area != relay.Division && (divisions.Find(area) is null || !area.StartsWith(DivisionScope.Prefix(relay.Division), StringComparison.Ordinal)))
            return Refusal.OfField("relay-terms", "area", "请选择管辖范围内的地区。");
        if (terms.Commands.Count == 0 || terms.Commands.Except(PacketChoice.Uploads).Any())
            return Refusal.OfField("relay-terms", "commands", $"请至少选择一种数据；可以转发的命令是 {string.Join('、', PacketChoice.Uploads)}。");
        if (terms.AnswerSeconds is < 1 or > 120)
            return Refusal.OfField("relay-terms", "answerSeconds", "等待应答的时间请填1至120秒。");
        if (terms.Resends is < 1 or > 10)
            return Refusal.OfField("relay-terms", "resends", "重发次数请填1至10。");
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
            ? Refusal.OfField("relay-mn", field, $"所选地区没有登记这些 MN：{string.Join('、', unknownMns)}。请核对。")
            : null;
}
