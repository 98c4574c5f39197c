using System.Net.Mail;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>消息订阅: each person chooses for the post in force what is sent where; an administrator lets the robot of a work group watch an area.</summary>
internal static partial class SubscriptionActions
{
    /// <param name="Address">Mail address or number; not asked of a robot.</param>
    /// <param name="LeastLevel">The lowest level that is sent: blue, yellow, orange, red; empty for all.</param>
    /// <param name="Group">Name of the work group; only an administrator may name one.</param>
    /// <param name="Division">Area that the group watches.</param>
    internal sealed record Request(
        [FormField("通道", Code = "channel-unknown")] string ChannelId,
        [FormField("收件地址", Optional = true)] string? Address,
        [FormField("类别", Optional = true, Hint = "不选表示全部。", Example = "全部类别")] IReadOnlyList<string> Kinds,
        [FormField("级别", Optional = true, Example = "全部级别")] string LeastLevel,
        [FormField("工作群名称", Optional = true, MaxLength = 50, Example = "例如：全市监控工作群")] string? Group = null,
        [FormField("关注的区域", Optional = true)] string? Division = null
    );

    internal sealed record View(
        string Id,
        string ChannelId,
        string ChannelName,
        string ChannelKind,
        bool ChannelEnabled,
        string Level,
        string LevelWord,
        string Contact,
        string Address,
        string Area,
        IReadOnlyList<string> Kinds,
        string LeastLevel,
        DateTimeOffset MadeAt,
        bool Mine
    );

    internal sealed record Choices(IReadOnlyList<Choice> Channels, IReadOnlyList<MessageKind> Kinds, IReadOnlyList<View> Subscriptions);

    internal sealed record Choice(string Id, string Name, ChannelKind Kind, string KindWord, bool Enabled, bool Robot);

    public static void Map(RouteGroupBuilder subscriptions)
    {
        subscriptions.MapGet("/", List).Requires(Permission.SignedIn).WithSummary("消息订阅及可选的通道和种类");
        subscriptions.MapPost("/", Create).Requires(Permission.SignedIn).WithSummary("订阅消息");
        subscriptions.MapDelete("/{id}", Remove).Requires(Permission.SignedIn).WithSummary("取消消息订阅");
    }

    private static async Task<Ok<Choices>> List(PlatformDb db, IEnumerable<MessageKind> kinds, CancellationToken ct)
    {
        var channels = await db.Channels.AsNoTracking().OrderBy(c => c.Name).ToListAsync(ct);
        var found = (await db.Subscriptions.AsNoTracking().OrderBy(s => s.MadeAt).ToListAsync(ct)).Where(s => IsVisibleTo(s, db.Caller));
        return TypedResults.Ok(
            new Choices(
                [.. channels.Select(c => new Choice(c.Id, c.Name, c.Kind, MessageChannel.DescribeKind(c.Kind), c.Enabled, c.IsRobot))],
                [.. kinds.Where(kind => kind.IsFor(db.Caller))],
                [
                    .. found
                        .Select(s => (Row: s, Channel: channels.Find(c => c.Id == s.ChannelId)))
                        .Where(s => s.Channel is not null)
                        .Select(s => new View(
                            s.Row.Id,
                            s.Row.ChannelId,
                            s.Channel!.Name,
                            MessageChannel.DescribeKind(s.Channel.Kind),
                            s.Channel.Enabled,
                            s.Row.Level,
                            DescribeLevel(s.Row.Level),
                            s.Row.Contact,
                            IsOwnedBy(s.Row, db.Caller) ? s.Row.Address : MessageRecords.MaskAddress(s.Row.Address),
                            s.Row.Division,
                            s.Row.Kinds,
                            s.Row.LeastLevel,
                            s.Row.MadeAt,
                            IsOwnedBy(s.Row, db.Caller)
                        )),
                ]
            )
        );
    }

    private static async Task<Outcome<ChannelActions.Changed>> Create(
        [Validated] Request request,
        PlatformDb db,
        IEnumerable<MessageKind> kinds,
        CancellationToken ct
    )
    {
        if (db.Caller.CombinedPosts.Count > 0)
            return Problems.ChooseEnterprise;
        if (db.Caller.IsOutside)
            return Refusal.Of("subscription-outside", "消息订阅只供生态环境部门和企业使用；移送给您的案件在“待办”中查看。");
        if (await db.Channels.AsNoTracking().FirstOrDefaultAsync(c => c.Id == request.ChannelId, ct) is not { } channel)
            return Refusal.OfField("channel-unknown", "channelId", "请选择消息通道。");
        if (request.Kinds.Except(kinds.Where(kind => kind.IsFor(db.Caller)).Select(kind => kind.Code)).Any())
            return Refusal.OfField("kind-unknown", "kinds", "请从列表中选择消息类别。");
        if (request.LeastLevel.Length > 0 && MessageLevel.Rank(request.LeastLevel) == 0)
            return Refusal.OfField("level-unknown", "leastLevel", "请从列表中选择级别。");
        if (ParseAddress(channel.Kind, request.Address) is not { } address)
            return RefuseAddress(channel.Kind);
        var caller = db.Caller;
        var group = request.Group?.Trim() is { Length: > 0 } named ? named : null;
        if (group is null && channel.IsRobot)
            return Refusal.OfField("robot-needs-group", "channelId", "群机器人的消息全群可见，由系统管理员为工作群订阅；个人请选择邮件或短信。");
        if (group is not null && !caller.May(Permission.ManageSettings))
            return Refusal.OfField("group-by-administrator", "group", "工作群由系统管理员订阅。");
        var area = group is null ? caller.Division : DivisionScope.Prefix(request.Division ?? "");
        if (!area.StartsWith(caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("area-outside", "division", "只能订阅本岗位管辖范围内的消息。");
        var subscription = new MessageSubscription
        {
            Id = NewId.Make(),
            ChannelId = channel.Id,
            Level = group is null ? MessageSubscription.LevelOf(caller.Division, caller.EnterpriseId) : "group",
            Division = area,
            EnterpriseId = group is null ? caller.EnterpriseId : null,
            PostId = group is null ? caller.PostId : null,
            PersonId = caller.PersonId,
            Contact = group ?? $"{caller.Name}（{caller.PostTitle}）",
            Address = address,
            Kinds = [.. request.Kinds.Distinct()],
            LeastLevel = request.LeastLevel,
            MadeAt = db.Now,
        };
        db.Subscriptions.Add(subscription);
        await db.Commit(new AuditRecord("message.subscribe", "message-subscription", subscription.Id, $"订阅消息：{subscription.Contact}，{channel.Name}"), ct);
        return new ChannelActions.Changed(subscription.Id, 1);
    }

    private static async Task<Refusal?> Remove(string id, PlatformDb db, CancellationToken ct)
    {
        if (await db.Subscriptions.FirstOrDefaultAsync(s => s.Id == id, ct) is not { } found || !IsVisibleTo(found, db.Caller))
            return Refusal.NotFound;
        db.Subscriptions.Remove(found);
        await db.Commit(new AuditRecord("message.unsubscribe", "message-subscription", id, $"取消消息订阅：{found.Contact}"), ct);
        return null;
    }

    /// <summary>The address as it will be used; empty for a robot, null when it is missing or wrong.</summary>
    public static string? ParseAddress(ChannelKind kind, string? address)
    {
        var text = (address ?? "").Trim();
        return kind switch
        {
            ChannelKind.Email => MailAddress.TryCreate(text, out var mail) && mail.Address == text ? text : null,
            ChannelKind.WeComApp => WeComAccount.Parse(text),
            _ when MessageChannel.IsText(kind) => string.Concat(UserInput.ToHalfWidth(text).Split(' ', '-')) is var number && Phone().IsMatch(number)
                ? number
                : null,
            _ => "",
        };
    }

    public static Refusal RefuseAddress(ChannelKind kind) =>
        Refusal.OfField(
            "address-wrong",
            "address",
            kind switch
            {
                ChannelKind.Email => "请填写邮箱，例如 zhiban@example.gov.cn。",
                ChannelKind.WeComApp => WeComAccount.InvalidMessage,
                _ => "请填写手机号码，只含数字。",
            }
        );

    public static string DescribeLevel(string level) =>
        level switch
        {
            "enterprise" => "企业",
            "county" => "县（区）",
            "city" => "市",
            "province" => "省",
            "ministry" => "部",
            _ => "工作群",
        };

    private static bool IsOwnedBy(MessageSubscription subscription, Caller caller) =>
        subscription.PostId is { Length: > 0 } post && post == caller.PostId && caller.Is(subscription.PersonId);

    private static bool IsVisibleTo(MessageSubscription subscription, Caller caller) =>
        IsOwnedBy(subscription, caller) || caller.May(Permission.ManageSettings);

    [GeneratedRegex(@"^\+?[0-9]{6,20}$")]
    private static partial Regex Phone();
}
