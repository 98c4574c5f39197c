namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Raw packets that have yet to be forwarded to a platform are retained beyond their retention period.</summary>
internal sealed class AwaitedPackets(IServiceScopeFactory scopes, PacketScan scan)
{
    /// <summary>The instant before which packets may be dropped: the requested one, or an earlier one.</summary>
    public async Task<DateTimeOffset> LimitDropTime(DateTimeOffset wishedCutoff, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MonitoringDb>();
        var activeRelayIds = db.Set<Relay>().Where(relay => relay.State != RelayState.Ended).Select(relay => relay.Id);
        var cursor = await db.Set<RelayProgress>().Where(row => activeRelayIds.Contains(row.RelayId)).MinAsync(row => (long?)row.Position, ct);
        var firstSetAside = await db.Set<RelayPacket>().Where(row => activeRelayIds.Contains(row.RelayId)).MinAsync(row => (long?)row.Packet, ct);
        return (firstSetAside <= cursor ? firstSetAside - 1 : cursor) is { } position && scan.ArrivalAfter(position) is { } arrival && arrival < wishedCutoff
            ? arrival
            : wishedCutoff;
    }
}
