using System.Net;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

internal enum Delivery
{
    Done,
    Unanswered,
    Unreachable,
}

/// <summary>The connections to one platform: one for all monitors or one for each, opened when a packet needs it.</summary>
internal sealed class Uplinks(Relay relay, IPEndPoint endpoint, int maxConnections, Action<string> noteFault, CancellationToken ct) : IDisposable
{
    private readonly Dictionary<string, Task<Uplink?>> links = [];
    private volatile bool perMonitor = relay.PerMonitor;

    public bool IsStopped => ct.IsCancellationRequested;

    /// <summary>Sends a packet up to so many times.</summary>
    public async Task<Delivery> Send(Outbound packet, int tries = 1)
    {
        for (; tries > 0; tries--)
        {
            if (ct.IsCancellationRequested || await GetOrOpenLink(perMonitor ? packet.Raw.Mn : "") is not { } link)
                return Delivery.Unreachable;
            if (await link.Send(packet, relay.AnswerTimeout(), ct))
                return Delivery.Done;
            if (ct.IsCancellationRequested)
                return Delivery.Unreachable;
            if (link.IsAmbiguous)
            {
                // With such a platform, only a connection per monitor shows whose packet is answered. This attempt proves nothing and is not counted.
                perMonitor = true;
                return await Send(packet, tries);
            }
            noteFault($"{packet.Raw.Mn} 的报文（CN={packet.Head.Command}）{(link.IsOpen ? "未应答" : "尚未应答，连接已断开")}");
            // A connection that has died silently looks exactly like this, so it is closed.
            if (link.Silence > relay.AnswerTimeout() * (relay.Resends + 3))
                link.Dispose();
        }
        return Delivery.Unanswered;
    }

    private Task<Uplink?> GetOrOpenLink(string key)
    {
        lock (links)
        {
            if (links.TryGetValue(key, out var known) && (!known.IsCompleted || LinkIfOpen(known) is not null))
                return known;
            if (known is null && links.Count >= maxConnections)
            {
                var (unused, link) = links.MinBy(each => each.Value.IsCompleted ? LinkIfOpen(each.Value)?.UsedAt ?? 0 : long.MaxValue);
                LinkIfOpen(link)?.Dispose();
                links.Remove(unused);
            }
            return links[key] = Uplink.Open(endpoint, relay.AnswerTimeout(), noteFault, ct);
        }
    }

    private static Uplink? LinkIfOpen(Task<Uplink?> link) => link is { IsCompletedSuccessfully: true, Result: { IsOpen: true } open } ? open : null;

    /// <summary>Called when nothing is being sent.</summary>
    public void Dispose()
    {
        foreach (var link in links.Values)
            LinkIfOpen(link)?.Dispose();
    }
}
