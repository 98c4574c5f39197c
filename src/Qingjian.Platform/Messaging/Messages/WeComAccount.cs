namespace Qingjian.Platform.Messaging.Messages;

/// <summary>账号 of a member in the bureau's WeCom (userid).</summary>
public static partial class WeComAccount
{
    /// <summary>The message for an invalid account.</summary>
    public const string InvalidMessage = "请填写企业微信账号：字母、数字和 - _ . @，不超过64个。不是姓名和手机号，可向本局的企业微信管理员询问。";

    /// <summary>The account in its stored form; null if the text is not a valid account.</summary>
    public static string? Parse(string? text) => text?.Trim() is { } account && Account().IsMatch(account) ? account : null;

    // "@all" would write to everybody.
    [GeneratedRegex(@"^[0-9A-Za-z][0-9A-Za-z_.@-]{0,63}$")]
    private static partial Regex Account();
}
