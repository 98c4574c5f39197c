using System.Web;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>What a gateway reports of one message.</summary>
/// <param name="Names">All that stands in it; among it is what names the message.</param>
/// <param name="Arrived">Whether the telephone got it.</param>
/// <param name="Says">In the words of the gateway.</param>
internal sealed record DeliveryReport(IReadOnlyList<string> Names, bool Arrived, string Says)
{
    // Shorter ones are counts and codes, which stand in many answers.
    private const int ShortestReference = 6;

    /// <summary>Whether it speaks of this message: by the number we gave it, or by the telephone and the number that the gateway gave it.</summary>
    public bool IsAbout(OutsideMessage message)
    {
        if (Names.Contains(message.Id))
            return true;
        var telephone = message.Address.TrimStart('+');
        return message.Reference is { } reference
            && Names.Any(IsTelephone)
            && Names.Any(name => IsReference(name) && !IsTelephone(name) && reference.Contains(name, StringComparison.Ordinal));

        // With or without the number of the country.
        bool IsTelephone(string name) =>
            name.Length >= ShortestReference && (telephone.EndsWith(name, StringComparison.Ordinal) || name.EndsWith(telephone, StringComparison.Ordinal));
    }

    // Words and times are the same in the answers to many messages.
    private static bool IsReference(string name) =>
        name.Length >= ShortestReference && name.Any(char.IsAsciiDigit) && !DateTime.TryParse(name, CultureInfo.InvariantCulture, out _);

    /// <summary>The reports in a call: a JSON list, one JSON object, or a form. None where the gateway's word for arrival is not known.</summary>
    /// <param name="body">As it came.</param>
    /// <param name="kind">Kind of the channel.</param>
    /// <param name="delivered">Words that only a report of arrival holds; the two services with templates have their own.</param>
    public static IReadOnlyList<DeliveryReport> Read(string body, ChannelKind kind, string delivered)
    {
        if (kind == ChannelKind.Sms && delivered.Length == 0)
            return [];
        try
        {
            using var json = JsonDocument.Parse(body);
            return [.. Items(json.RootElement).Select(item => Of(item, kind, delivered))];
        }
        catch (JsonException)
        {
            var form = HttpUtility.ParseQueryString(body);
            var values = form.AllKeys.SelectMany(key => form.GetValues(key) ?? []).ToList();
            var says = string.Join(' ', values);
            return [new(values, says.Contains(delivered, StringComparison.Ordinal), says)];
        }
    }

    private static DeliveryReport Of(JsonElement item, ChannelKind kind, string delivered)
    {
        var names = Values(item).ToList();
        return kind switch
        {
            ChannelKind.AliyunSms => new(names, Field(item, "success") == "True", $"{Field(item, "err_msg")}（{Field(item, "err_code")}）"),
            ChannelKind.TencentSms => new(names, Field(item, "report_status") == "SUCCESS", $"{Field(item, "description")}（{Field(item, "errmsg")}）"),
            _ => new(names, names.Any(name => name.Contains(delivered, StringComparison.Ordinal)), string.Join(' ', names)),
        };
    }

    private static string Field(JsonElement item, string name) =>
        item.ValueKind == JsonValueKind.Object && item.TryGetProperty(name, out var value) ? value.ToString() : "";

    // Some put the list into a field of an object.
    private static IEnumerable<JsonElement> Items(JsonElement root) =>
        root.ValueKind switch
        {
            JsonValueKind.Array => root.EnumerateArray(),
            JsonValueKind.Object
                when root.EnumerateObject().FirstOrDefault(field => field.Value.ValueKind == JsonValueKind.Array).Value
                    is { ValueKind: JsonValueKind.Array } list => list.EnumerateArray(),
            _ => [root],
        };

    private static IEnumerable<string> Values(JsonElement item) =>
        item.ValueKind switch
        {
            JsonValueKind.Object => item.EnumerateObject().SelectMany(field => Values(field.Value)),
            JsonValueKind.Array => item.EnumerateArray().SelectMany(Values),
            _ => [item.ToString()],
        };
}
