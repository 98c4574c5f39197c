namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Makers hand out the address of a robot as a whole, with its key inside; whoever has it can write to the group. So the key is cut out and
/// sealed.</summary>
internal static partial class RobotAddress
{
    private const string Place = "{密钥}";

    /// <summary>The address with a place for the key, and the key; null when it holds none.</summary>
    public static (string Url, string? Key) Split(ChannelKind kind, string url)
    {
        var pattern = kind switch
        {
            ChannelKind.WeCom => WeCom(),
            ChannelKind.DingTalk => DingTalk(),
            ChannelKind.Feishu => Feishu(),
            _ => null,
        };
        return pattern?.Match(url) is { Success: true } key
            ? (string.Concat(url.AsSpan(0, key.Index), Place, url.AsSpan(key.Index + key.Length)), Uri.UnescapeDataString(key.Value))
            : (url, null);
    }

    /// <summary>Whether an address of the makers lacks the key and a place for it.</summary>
    public static bool LacksKey(ChannelKind kind, string url) =>
        Makers().IsMatch(url) && !url.Contains(Place, StringComparison.Ordinal) && Split(kind, url).Key is null;

    [GeneratedRegex("(?<=[?&]key=)[^&{}]+")]
    private static partial Regex WeCom();

    [GeneratedRegex("(?<=[?&]access_token=)[^&{}]+")]
    private static partial Regex DingTalk();

    [GeneratedRegex("(?<=/hook/)[^/?{}]+")]
    private static partial Regex Feishu();

    [GeneratedRegex("^https://(?:qyapi\\.weixin\\.qq\\.com|oapi\\.dingtalk\\.com|open\\.feishu\\.cn)/")]
    private static partial Regex Makers();
}
