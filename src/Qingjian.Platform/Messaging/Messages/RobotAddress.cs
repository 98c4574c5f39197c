namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Providers issue a robot's address with its key inside, and whoever has it can write to the group. So the key is cut out and sealed.</summary>
internal static partial class RobotAddress
{
    private const string KeyPlaceholder = "{密钥}";

    /// <summary>Returns the address with a placeholder for the key, and the key; the key is null if the address contains none.</summary>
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
            ? (string.Concat(url.AsSpan(0, key.Index), KeyPlaceholder, url.AsSpan(key.Index + key.Length)), Uri.UnescapeDataString(key.Value))
            : (url, null);
    }

    /// <summary>Whether a provider's address lacks both the key and a placeholder for it.</summary>
    public static bool LacksKey(ChannelKind kind, string url) =>
        ProviderAddress().IsMatch(url) && !url.Contains(KeyPlaceholder, StringComparison.Ordinal) && Split(kind, url).Key is null;

    [GeneratedRegex("(?<=[?&]key=)[^&{}]+")]
    private static partial Regex WeCom();

    [GeneratedRegex("(?<=[?&]access_token=)[^&{}]+")]
    private static partial Regex DingTalk();

    [GeneratedRegex("(?<=/hook/)[^/?{}]+")]
    private static partial Regex Feishu();

    [GeneratedRegex("^https://(?:qyapi\\.weixin\\.qq\\.com|oapi\\.dingtalk\\.com|open\\.feishu\\.cn)/")]
    private static partial Regex ProviderAddress();
}
