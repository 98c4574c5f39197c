namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The text of an outside message. It can state only kind, level, number and time: there is no placeholder for anything else.</summary>
internal static partial class MessageText
{
    /// <summary>Longest template, so that it stays within three text messages.</summary>
    public const int MaxTemplateLength = 160;

    /// <summary>Most characters of 简称, 序号, 日期 and 时刻.</summary>
    public const int MaxShortLength = 6;

    /// <summary>Stands for a number where a matter has none and the text needs one.</summary>
    public const string NoNumber = "无";

    public const string DefaultTemplate = "【清鉴】{类别}（{级别}）{编号}，{时间}。请登录平台查看办理。";

    private static readonly string[] Placeholders = ["类别", "级别", "编号", "时间", "简称", "序号", "日期", "时刻"];

    public static string Fill(string template, MessageKind kind, OutsideNotice notice, DateTimeOffset at) =>
        Place()
            .Replace(template, place => place.Groups[1].Value switch
                {
                    "类别" => kind.Name,
                    "简称" => kind.ShortNameOf(notice),
                    "序号" => ToSerial(notice.Number),
                    "日期" => BeijingTime.ClockOf(at).ToString("M月d日", CultureInfo.InvariantCulture),
                    "时刻" => BeijingTime.ClockOf(at).ToString("HH:mm", CultureInfo.InvariantCulture),
                    "级别" => MessageLevel.Describe(notice.Level),
                    "编号" => notice.Number,
                    "时间" => BeijingTime.ClockOf(at).ToString("M月d日HH:mm", CultureInfo.InvariantCulture),
                    _ => place.Value,
                });

    /// <summary>The end of a number, by which the search finds the matter: 00023 of 督〔2026〕00023号. A number that does not end in digits is used whole if it is
    /// short.</summary>
    public static string ToSerial(string number) =>
        Ending().Match(number) is { Success: true } ending ? (ending.Groups[1].Length > 1 ? ending.Groups[1].Value : ending.Value)
        : number.Length is > 0 and <= MaxShortLength ? number
        : NoNumber;

    /// <summary>An example notice, with a number in the form that orders have.</summary>
    public static OutsideNotice CreateExample(string kind, DateTimeOffset at) =>
        new(kind, "yellow", $"督〔{BeijingTime.DayOf(at).Year}〕00001号", "", EnterpriseId: null, []);

    /// <summary>Builds what a channel sends: the text with the channel's signature, or the values for its template.</summary>
    public static string BuildForChannel(MessageChannel channel, string template, MessageKind kind, OutsideNotice notice, DateTimeOffset at) =>
        MessageChannel.HasTemplate(channel.Kind)
            ? TemplateParameters.Fill(channel.Settings.Parameters, kind, notice, at)
            : Sign(Fill(template, kind, notice, at), channel.Settings.Signature);

    /// <summary>Replaces the default signature with the channel's. Carriers deliver only texts that begin with a registered signature.</summary>
    public static string Sign(string text, string signature) => signature.Length == 0 ? text : $"【{signature}】{Signature().Replace(text, "", 1)}";

    /// <summary>The valid placeholders, as users write them.</summary>
    public static string KnownPlaceholders => string.Join("、", Placeholders.Select(place => $"{{{place}}}"));

    /// <summary>Lists the placeholders in a text that are not valid.</summary>
    public static IReadOnlyList<string> FindUnknownPlaceholders(string text) =>
        [.. Place().Matches(text).Where(place => !Placeholders.Contains(place.Groups[1].Value)).Select(place => place.Value).Distinct()];

    /// <summary>What is wrong with a template, or the template trimmed.</summary>
    public static Outcome<string> Check(string text)
    {
        var trimmed = text.Trim();
        if (trimmed.Length is 0 or > MaxTemplateLength)
            return Refusal.OfField("template-length", "text", $"模板须为1到{MaxTemplateLength}个字。");
        var unknown = FindUnknownPlaceholders(trimmed);
        if (unknown.Count > 0)
            return Refusal.OfField(
                "template-place",
                "text",
                $"模板中只能用{KnownPlaceholders}；无法识别{string.Join("、", unknown)}。外发消息不带案情、" + $"企业名称和数值。"
            );
        if (!trimmed.Contains("登录", StringComparison.Ordinal))
            return Refusal.OfField("template-sign-in", "text", "模板须请收件人登录平台查看，例如“请登录平台查看办理”。");
        return trimmed;
    }

    [GeneratedRegex("([0-9]{1,6})号?$")]
    private static partial Regex Ending();

    [GeneratedRegex("^【[^】]*】")]
    private static partial Regex Signature();

    [GeneratedRegex(@"\{([^{}]*)\}")]
    private static partial Regex Place();
}
