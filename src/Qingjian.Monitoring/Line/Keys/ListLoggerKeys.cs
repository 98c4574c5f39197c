using Qingjian.Monitoring.Line.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Line.Keys;

internal enum LoggerKeyState
{
    [Says("正常", Tone.Good)]
    Current,

    [Says("等待更换", Tone.Blue)]
    Waiting,

    [Says("下发未确认", Tone.Near)]
    Unconfirmed,

    [Says("需人工处理", Tone.Bad)]
    Blocked,

    [Says("收到明文", Tone.Bad)]
    Unencrypted,

    [Says("启用时间不详", Tone.Paused)]
    AgeUnknown,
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
        DateTimeOffset? UnencryptedAt
    );

    private static readonly Register<Row, Row> Register = new("加密密钥", Duty.ReadReadings, ("logger-key.export", "list", "logger-keys"), Rows)
    {
        Topic = "links",
        Ticks = true,
        Numbers = [row => row.Mn],
        Texts = [row => row.Name, row => row.EnterpriseName],
        Sort = "dueAt",
        Tabs = new Tabs<Row, LoggerKeyState>(row => row.State),
        ["name"] = new("数采仪", 20),
        ["enterpriseName"] = new("企业", 26),
        ["state"] = new("状态"),
        ["note"] = new("说明", 36) { None = "无" },
        ["since"] = new("启用时间") { None = "不详" },
        ["dueAt"] = new("到期时间") { None = "不自动更换" },
        ["unencryptedAt"] = new("最近未加密报文") { None = "没有" },
        ["wantedBy"] = new("要求更换", 14) { None = "无", Hidden = true },
        ["mn"] = new("MN", 31) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder keys) => Register.Map<Filter>(keys);

    private static async Task<List<Row>> Rows(
        Filter filter,
        VisibleStations stations,
        LinkBoard links,
        KeyPlan plan,
        TimeProvider clock,
        CancellationToken stop
    )
    {
        var (now, obstacles) = (clock.GetUtcNow(), await plan.Obstacles(stop));
        var rows =
            from station in stations.All
            where
                (station.HasKey || station.KeyLost) && (filter.Monitor is { Length: > 0 } one ? station.MonitorId == one : station.State == MonitorState.Active)
            let link = links.Find(station.Mn)?.Look(station, now)
            let standing = StandingOf(station, plan.IsWanted(station, now), obstacles(station), link?.UnencryptedWarning(now), now)
            select new Row(
                station.MonitorId,
                station.Division,
                station.Name,
                station.EnterpriseName,
                station.Mn,
                standing.State,
                standing.Note,
                station.KeySince,
                plan.DueAt(station),
                station.KeyWantedBy,
                link?.UnencryptedAt
            );
        return [.. rows];
    }

    private static (LoggerKeyState State, string Note) StandingOf(Station station, bool wanted, string? obstacle, string? unencrypted, DateTimeOffset now)
    {
        if (obstacle is not null && (wanted || station.KeyLost))
            return (LoggerKeyState.Blocked, obstacle);
        var next =
            KeyPlan.NotBefore(station) is { } at && at > now
                ? $"{BeijingTime.ClockOf(at):M月d日HH:mm}以后自动下发"
                : "数采仪从可信的地址用现用密钥上报后，自动下发";
        if (!station.KeyNext.IsEmpty)
            return (LoggerKeyState.Unconfirmed, $"新旧密钥都能用，经过见指令记录{(wanted ? $"；{next}" : "")}");
        if (wanted)
            return (LoggerKeyState.Waiting, next);
        if (unencrypted is not null)
            return (LoggerKeyState.Unencrypted, unencrypted);
        return station.KeySince is null ? (LoggerKeyState.AgeUnknown, "更换一次后开始计算期限") : (LoggerKeyState.Current, "");
    }
}
