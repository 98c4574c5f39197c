namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Raw packets that a platform is still to get outlive their time.</summary>
internal sealed class AwaitedPackets(IServiceScopeFactory scopes, PacketScan scan)
{
    /// <summary>The instant before which packets may be dropped: the one that is wished, or an earlier one.</summary>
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
