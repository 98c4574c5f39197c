using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Platform.Operations.Health.Alarms;

/// <summary>Stores the outside messages of an alarm together with its action. They do not go through events, since the alarm may be that no events are
/// delivered.</summary>
internal sealed class TellAlarm(PlatformDb db)
{
    public const string Kind = MessageKind.SystemAlarm,
        Word = "系统告警";

    public static readonly MessageKind Message = new(Kind, Word) { Only = Permission.ManageSettings, ShortNameWhenEnded = $"{Word}解除" };

    /// <summary>Lists the subscribers who chose this kind explicitly; "all kinds" covers only the bureau's work.</summary>
    public async Task<List<(MessageSubscription Who, MessageChannel Channel)>> Hearers(CancellationToken ct)
    {
        var channels = await db.Channels.AsNoTracking().Where(channel => channel.Enabled).ToListAsync(ct);
        var all = channels.Count == 0 ? [] : await db.Subscriptions.AsNoTracking().Where(each => each.EnterpriseId == null).ToListAsync(ct);
        return
        [
            .. all.Where(each => each.Kinds.Contains(Kind)).Join(channels, each => each.ChannelId, channel => channel.Id, (who, channel) => (who, channel)),
        ];
    }

    /// <summary>Adds the alarm's messages to the next commit.</summary>
    public Task Add(SystemAlarm alarm, CancellationToken ct) => Add(alarm.Part, alarm.Grave, alarm.EndedAt is not null, ct);

    public async Task Add(string part, bool grave, bool ended, CancellationToken ct)
    {
        var notice = new OutsideNotice(Kind, grave ? "red" : "orange", ended ? part + MessageKind.Ended : part, "", null, []);
        var template = (await db.Templates.AsNoTracking().FirstOrDefaultAsync(each => each.Kind == Kind, ct))?.Text ?? MessageText.Usual;
        var wanting = (await Hearers(ct)).Where(each => MessageLevel.Rank(notice.Level) >= MessageLevel.Rank(each.Who.LeastLevel));
        foreach (var (who, channel) in wanting.DistinctBy(each => (each.Channel.Id, each.Who.Address)))
        {
            var text = MessageText.For(channel, template, Message, notice, db.Now);
            db.Messages.Add(PlaceMessages.New(channel, who.Contact, who.Address, notice with { Division = who.Division }, text, db.Now, who.Id));
        }
    }
}
