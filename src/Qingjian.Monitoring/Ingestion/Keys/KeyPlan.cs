using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Keys;

/// <summary>Decides when the key of a logger is to be changed, and what prevents the change.</summary>
internal sealed class KeyPlan(IServiceScopeFactory scopes)
{
    /// <summary>The obstacle for a logger whose key sharing has not been stated.</summary>
    public const string SharingUnstated = "尚未确认密钥是否与其他平台共用；确认为“仅本平台使用”后才会更换";

    private const int HourlyTries = 3,
        KeyDays = 90;

    /// <summary>When the key becomes too old; null when its age is unknown.</summary>
    public static DateTimeOffset? DueAt(Station station) => station.KeySince?.AddDays(KeyDays);

    public static bool IsWanted(Station station, DateTimeOffset now) => station.KeyWantedBy is not null || DueAt(station) <= now;

    /// <summary>The end of the pause after the last attempt; null when there is none. A logger that keeps asking gets one key an hour.</summary>
    public static DateTimeOffset? EarliestRetryAt(Station station) =>
        station is { KeyTries: 0, KeyWantedBy: not ChangeKeys.ByLogger } ? null : station.KeySentAt?.AddHours(station.KeyTries < HourlyTries ? 1 : 24);

    /// <summary>The Chinese warning that the link shows for a stuck key change, or null. A key sent by hand has one attempt only.</summary>
    public static string? DescribeWarning(Station station, DateTimeOffset now) =>
        !station.KeyNext.IsEmpty && (station.KeyTries > 1 || station.KeySentAt?.AddHours(1) <= now) ? "更换密钥没有得到确认"
        : station.State == MonitorState.Active && DueAt(station)?.AddDays(1) <= now ? "密钥到期后未能更换，原因见“加密密钥”"
        : null;

    /// <summary>Reads the upper platforms and returns a function that says in Chinese why the platform may not generate a key for a logger, or returns
    /// null.</summary>
    public async Task<Func<Station, string?>> LoadObstacleCheck(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var relays = await scope
            .ServiceProvider.GetRequiredService<MonitoringDb>()
            .Set<Relay>()
            .AsNoTracking()
            .Where(relay => relay.State != RelayState.Ended)
            .ToListAsync(ct);
        var forwarded = relays.ConvertAll(relay => relay.Choice.BuildMonitorFilter());
        return station =>
            station switch
            {
                { KeyLost: true } or { PasswordLost: true } => "平台的密封密钥丢失，请系统管理员按“系统健康”的提示放回",
                { HasKey: false } => "未登记密钥；首个密钥请在现场设置，并填入数采仪档案",
                { State: not MonitorState.Active } => "数采仪不在用",
                _ when forwarded.Exists(gets => gets(station)) =>
                    "报文原样转发上级平台，自动换钥后对方无法解密；请与对方约定新密钥，在“下发命令”中用 1014 下发",
                { KeyShared: true } => "密钥与其他平台共用，自动换钥后对方无法解密；请与对方约定新密钥，在“下发命令”中用 1014 下发",
                { KeyShared: null } => SharingUnstated,
                _ => null,
            };
    }
}
