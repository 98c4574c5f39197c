namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The values for the variables of a template that is stored with a text service. An administrator writes them as <c>kind={类别}，number={编号}</c>, or
/// without names if the service takes them by position.</summary>
internal static class TemplateParameters
{
    private static readonly char[] Separators = [',', '，', ';', '；', '、', '\n'];

    // An instant whose formatted date has the greatest possible length.
    private static readonly DateTimeOffset LongestDate = new(2026, 12, 28, 10, 30, 0, TimeSpan.FromHours(8));

    /// <summary>The values of one message. None is empty: the services refuse that, and Tencent's would move up by one.</summary>
    public static string Fill(string parameters, MessageKind kind, OutsideNotice notice, DateTimeOffset at) =>
        MessageText.Fill(ToLines(parameters), kind, notice.Number.Length == 0 ? notice with { Number = MessageText.NoNumber } : notice, at);

    /// <summary>Says which variable can get longer than the service allows, and what to write instead; null when all fit.</summary>
    public static string? DescribeOverlong(ChannelKind channel, ChannelSettings settings, IEnumerable<MessageKind> kinds)
    {
        if (!MessageChannel.HasTemplate(channel))
            return null;
        var usual = channel == ChannelKind.TencentSms ? TencentSms.LongestVariable : AliyunSms.LongestVariable;
        var max = settings.LongestVariable > 0 ? settings.LongestVariable : usual;
        var overlong = (
            from parameter in Read(ToLines(settings.Parameters))
            let longest = kinds
                .Select(kind => Fill(parameter.Value, kind, MessageText.CreateExample(kind.Code, LongestDate), LongestDate))
                .MaxBy(text => text.Length)
            where longest?.Length > max
            select $"{parameter.Value}可达{longest.Length}个字（{longest}）"
        ).ToList();
        return overlong.Count == 0
            ? null
            : $"{MessageChannel.DescribeKind(channel)}的每个变量最多{max}个字，而{string.Join("，", overlong)}，这样的短信会被拒收。"
                + "请改用{简称}、{序号}、{日期}、{时刻}，每个变量只放一项；如服务方已为本单位放宽，请填写“变量字数上限”。";
    }

    /// <summary>Fills a message again before it is resent, since the corrected channel may have other variables.</summary>
    public static void Refill(OutsideMessage message, MessageChannel channel, IEnumerable<MessageKind> kinds)
    {
        var notice = new OutsideNotice(message.Kind, message.Level, message.Number, message.Division, message.EnterpriseId, []);
        if (MessageChannel.HasTemplate(channel.Kind))
            message.Text = Fill(channel.Settings.Parameters, MessageKind.FindByCode(kinds, message.Kind), notice, message.MadeAt);
    }

    /// <summary>Puts one parameter on each line, the form in which they are filled in and stored with the message; the values contain no line ends.</summary>
    public static string ToLines(string parameters) => string.Join('\n', Split(parameters, Separators));

    /// <summary>Names and values of a filled text; a name is empty where none was written.</summary>
    public static IReadOnlyList<(string Name, string Value)> Read(string filled) =>
        [
            .. Split(filled, ['\n'])
                .Select(line => line.IndexOf('=', StringComparison.Ordinal) is var at and > 0 ? (line[..at].Trim(), line[(at + 1)..].Trim()) : ("", line)),
        ];

    /// <summary>Validates the parameters; null when they are valid.</summary>
    /// <param name="parameters">As the administrator wrote them.</param>
    /// <param name="named">Whether the service asks for names.</param>
    public static Refusal? Validate(string parameters, bool named)
    {
        var unknown = MessageText.FindUnknownPlaceholders(parameters);
        if (unknown.Count > 0)
            return Refusal.OfField(
                "channel-parameters",
                "settings.parameters",
                $"模板参数中只能用{MessageText.KnownPlaceholders}，无法识别{string.Join("、", unknown)}。"
            );
        return named && Read(ToLines(parameters)).Any(each => each.Name.Length == 0)
            ? Refusal.OfField("channel-parameters", "settings.parameters", "每个模板参数都要填写变量名，例如 kind={简称}，number={序号}。")
            : null;
    }

    private static string[] Split(string text, char[] at) => text.Split(at, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
