using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Keys;

/// <summary>更换密钥: each gateway sends new keys to the loggers connected to it, and registers a key whose 9012 was lost when a packet encrypted with that key
/// arrives. Requests and sent keys are stored in the registry, so any program can continue where another stopped.</summary>
internal sealed class ChangeKeys(
    IServiceScopeFactory scopes,
    IStations stations,
    LinkBoard links,
    KnownAddresses addresses,
    Conversations conversations,
    KeyPlan plan,
    Node node,
    TimeProvider clock,
    ILogger<ChangeKeys> log
) : ClusterLoop(node.HasAnyRole(NodeRoles.Gateway), TimeSpan.FromSeconds(2), log)
{
    public const string ByLogger = "数采仪请求",
        ByAge = "系统到期更换";

    // Packets under the key before may still be on their way for this long.
    private static readonly TimeSpan ChangingOver = TimeSpan.FromMinutes(5);

    protected override async Task Step(CancellationToken ct)
    {
        Func<Station, string?>? obstacles = null;
        foreach (var listedStation in stations.All)
        {
            if (!listedStation.HasKey || links.Find(listedStation.Mn) is not { Key: { } usedKey } link)
                continue;
            if (usedKey.Is(listedStation.KeyNext))
                await Record(Caller.System, keys => keys.Confirm(listedStation, listedStation.KeyNext, ct));
            if (link.AskedUnder is not null)
                await NoteRequest(link, ct);
            var now = clock.GetUtcNow();
            if (
                !listedStation.KeyBefore.IsEmpty
                && !(now - listedStation.KeySince < ChangingOver)
                && link.FindSession(each => each.Key?.Is(listedStation.Key) == true) is not null
            )
                await Record(Caller.System, keys => keys.RetireKeyBefore(listedStation, ct));
            if (stations.Find(listedStation.Mn) is not { } station || !KeyPlan.IsWanted(station, now) || now < KeyPlan.EarliestRetryAt(station))
                continue;
            // Only to a connection that has shown the present key: 9012 is plain, and anybody who knows the password could forge it.
            if (link.FindSession(each => each.Key?.Is(station.Key) == true && addresses.MaySendTo(station, each.Peer)) is not { } session)
                continue;
            obstacles ??= await plan.LoadObstacleCheck(ct);
            if (obstacles(station) is null)
                await conversations.Send(
                    station.Mn,
                    KeyCommand.Number,
                    KeyCommand.BuildFields(station, now),
                    CreateCaller(station.KeyWantedBy ?? ByAge),
                    session,
                    ct
                );
        }
    }

    // Records a logger's request for a new key. A request encrypted with the previous key crossed our answer in transit and is ignored.
    private async Task NoteRequest(Link link, CancellationToken ct)
    {
        if (
            stations.Find(link.Mn) is not { KeyWantedBy: null } station
            || link.AskedUnder?.Is(station.Key) != true
            || await Record(CreateCaller(ByLogger), keys => keys.RequestChange(station, atOnce: false, ct))
        )
            link.AskedUnder = null;
    }

    private static Caller CreateCaller(string name) => Caller.System with { Name = name };

    private async Task<bool> Record(Caller caller, Func<IMonitorKeys, Task<bool>> step)
    {
        await using var scope = scopes.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = caller;
        return await step(scope.ServiceProvider.GetRequiredService<IMonitorKeys>());
    }
}
