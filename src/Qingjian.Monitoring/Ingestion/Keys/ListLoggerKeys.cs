using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Keys;

internal enum LoggerKeyState
{
    [Label("正常", Tone.Good)]
    Current,

    [Label("等待更换", Tone.Blue)]
    Waiting,

    [Label("下发未确认", Tone.Near)]
    Unconfirmed,

    [Label("需人工处理", Tone.Bad)]
    Blocked,

    [Label("收到明文", Tone.Bad)]
    Unencrypted,

    [Label("启用时间不详", Tone.Paused)]
    AgeUnknown,

    [Label("待确认是否共用", Tone.Near)]
    Unstated,
}

/// <summary>加密密钥: the loggers that have a key, with its age and where its change stands. The keys themselves are never shown.</summary>
internal static class ListLoggerKeys
{
    /// <param name="Monitor">One logger.</param>
    internal sealed record Filter(string? Monitor = null);

    internal sealed record Row(
        string Id,
        string Division,
        string Name,
        string EnterpriseName,
        string Mn,
        LoggerKeyState State,
        string Note,
        DateTimeOffset? Since,
        DateTimeOffset? DueAt,
        string? WantedBy,
        DateTimeOffset? UnencryptedAt,
        bool? Shared
    );

    private static readonly ListDefinition<Row, Row> Definition = new(
        "加密密钥",
        Permission.ReadReadings,
        ("logger-key.export", "list", "logger-keys"),
        LoadRows
    )
    {
        Topic = "links",
        IsSelectable = true,
        SearchNumbers = [row => row.Mn],
        SearchTexts = [row => row.Name, row => row.EnterpriseName],
        Sort = "dueAt",
        Tabs = new Tabs<Row, LoggerKeyState>(row => row.State),
        ["name"] = new("数采仪", 20),
        ["enterpriseName"] = new("企业", 26),
        ["state"] = new("状态"),
        ["note"] = new("说明", 36) { EmptyText = "无" },
        ["since"] = new("启用时间") { EmptyText = "不详" },
        ["dueAt"] = new("到期时间") { EmptyText = "不详" },
        ["shared"] = new(
            "密钥用途",
            row =>
                row.Shared switch
                {
                    true => "与其他平台共用",
                    false => "仅本平台使用",
                    null => null,
                },
            16
        )
        {
            EmptyText = "未确认",
        },
        ["unencryptedAt"] = new("最近未加密报文") { EmptyText = "没有" },
        ["wantedBy"] = new("要求更换", 14) { EmptyText = "无", Hidden = true },
        ["mn"] = new("MN", 31) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder keys) => Definition.Map<Filter>(keys);

    public static async Task<List<Row>> LoadRows(
        Filter filter,
        VisibleStations stations,
        LinkBoard links,
        IRawStore raw,
        KeyPlan plan,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var (now, obstacles) = (clock.GetUtcNow(), await plan.LoadObstacleCheck(ct));
        var rows =
            from station in stations.All
            where
                (station.HasKey || station.KeyLost) && (filter.Monitor is { Length: > 0 } one ? station.MonitorId == one : station.State == MonitorState.Active)
            let link = links.Find(station.Mn)?.TakeSnapshot(station, now)
            let plainPackets = link?.UnencryptedAt is null ? 0 : raw.CountQuarantine(QuarantineQuery.HeldUnencrypted(station.Mn))
            let standing = DescribeState(station, KeyPlan.IsWanted(station, now), obstacles(station), plainPackets, now)
            select new Row(
                station.MonitorId,
                station.Division,
                station.Name,
                station.EnterpriseName,
                station.Mn,
                standing.State,
                standing.Note,
                station.KeySince,
                KeyPlan.DueAt(station),
                station.KeyWantedBy,
                link?.UnencryptedAt,
                station.KeyShared
            );
        return [.. rows];
    }

    private static (LoggerKeyState State, string Note) DescribeState(Station station, bool wanted, string? obstacle, int plainPackets, DateTimeOffset now)
    {
        if (plainPackets > 0)
            return (LoggerKeyState.Unencrypted, $"{plainPackets}条未加密的报文在隔离区，未参与判定；请核实来源后放行或忽略");
        if (obstacle == KeyPlan.SharingUnstated)
            return (LoggerKeyState.Unstated, obstacle);
        if (obstacle is not null && (wanted || station.KeyLost))
            return (LoggerKeyState.Blocked, obstacle);
        var next =
            KeyPlan.EarliestRetryAt(station) is { } at && at > now
                ? $"{BeijingTime.ClockOf(at):M月d日HH:mm}以后自动下发"
                : "数采仪从可信的地址用现用密钥上报后，自动下发";
        if (!station.KeyNext.IsEmpty)
            return (LoggerKeyState.Unconfirmed, $"新旧密钥均可使用，经过见指令记录{(wanted ? $"；{next}" : "")}");
        if (wanted)
            return (LoggerKeyState.Waiting, next);
        return station.KeySince is null ? (LoggerKeyState.AgeUnknown, "更换一次后开始计算期限") : (LoggerKeyState.Current, "");
    }
}
