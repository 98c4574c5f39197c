using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Notifies the system administrator of certificates that expire soon or are refused.</summary>
internal sealed class ReceiverInbox(PlatformDb db, Certificates certificates, TimeProvider clock) : IInboxSource
{
    public IReadOnlyList<string> Kinds { get; } = ["系统"];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ManageSettings))
            return InboxSlice.Empty;
        var lines = (await db.Channels.AsNoTracking().Where(channel => channel.Enabled).ToListAsync(ct))
            .Select(channel => (Channel: channel, Warning: certificates.DescribeWarning(channel.Host)))
            .Where(each => each.Warning is not null)
            .DistinctBy(each => each.Channel.Host)
            .Select(each => new InboxItem(
                "系统",
                each.Channel.Id,
                each.Warning!,
                "更换证书或地址",
                each.Channel.Name,
                clock.GetUtcNow(),
                certificates.Find(each.Channel.Host)!.Until,
                "待处理",
                "/messages/channels"
            ))
            .ToList();
        return new(lines.Take(max).ToList(), lines.Count);
    }
}
