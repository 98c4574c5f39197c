using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Looks at the certificates of receivers before a message needs them: an alarm in the night is no time to learn that one has ended.</summary>
[Job("检查消息通道的证书", InEach = NodeRoles.Web)]
internal sealed class WatchReceivers(PlatformDb db, MessageSender sender, ILogger<WatchReceivers> log) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromHours(6);

    public async Task Run(CancellationToken ct)
    {
        foreach (var channel in await db.Channels.AsNoTracking().Where(channel => channel.Enabled).ToListAsync(ct))
            try
            {
                await sender.Look(channel, ct);
            }
            // Whoever cannot be reached now is told of when a message fails.
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogDebug(fault, "{Host} could not be looked at.", channel.Host);
            }
    }
}
