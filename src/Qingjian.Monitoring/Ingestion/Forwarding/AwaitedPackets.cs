namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Raw packets that have yet to be forwarded to a platform are retained beyond their retention period.</summary>
internal sealed class AwaitedPackets(IServiceScopeFactory scopes, PacketScan scan)
{
    /// <summary>The instant before which packets may be dropped: the requested one, or an earlier one.</summary>
    public async Task<DateTimeOffset> Spare(DateTimeOffset wished, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MonitoringDb>();
        var kept = db.Set<Relay>().Where(relay => relay.State != RelayState.Ended).Select(relay => relay.Id);
        var cursor = await db.Set<RelayProgress>().Where(row => kept.Contains(row.RelayId)).MinAsync(row => (long?)row.Position, ct);
        var aside = await db.Set<RelayPacket>().Where(row => kept.Contains(row.RelayId)).MinAsync(row => (long?)row.Packet, ct);
        return (aside <= cursor ? aside - 1 : cursor) is { } position && scan.ArrivalAfter(position) is { } arrival && arrival < wished ? arrival : wished;
    }
}
