using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Reads the key ring again when another program added to it. By itself Data Protection looks once a day.</summary>
internal sealed class FollowRing(ClusterNotifications notifications, SharedRing ring, IKeyManager keys, SecretBox box) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => notifications.Follow(SharedRing.Topic, Reload, stoppingToken);

    private Task Reload(CancellationToken ct)
    {
        if (!ring.HasGrown)
            return Task.CompletedTask;
        // Only a change through the key manager clears its cache; this revocation names no key and is not stored.
        keys.RevokeKey(SharedRing.NoKey);
        // The next use reloads the ring.
        box.LoadRing();
        return Task.CompletedTask;
    }
}
