using System.Web;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>What a gateway reports of one message.</summary>
/// <param name="Names">All values in the report; one of them identifies the message.</param>
/// <param name="Arrived">Whether the telephone got it.</param>
/// <param name="Says">The gateway's own status text.</param>
internal sealed record DeliveryReport(IReadOnlyList<string> Names, bool Arrived, string Says)
{
    // Shorter values are counts and codes, which appear in many responses.
    private const int ShortestReference = 6;

    /// <summary>Whether the report is about this message: matched by our id, or by the telephone number and the gateway's reference.</summary>
    public bool IsAbout(OutsideMessage message)
    {
        if (Names.Contains(message.Id))
            return true;
        var telephone = message.Address.TrimStart('+');
        return message.Reference is { } reference
            && Names.Any(IsTelephone)
            && Names.Any(name => IsReference(name) && !IsTelephone(name) && reference.Contains(name, StringComparison.Ordinal));

        // Matches with or without the country code.
        bool IsTelephone(string name) =>
            name.Length >= ShortestReference && (telephone.EndsWith(name, StringComparison.Ordinal) || name.EndsWith(telephone, StringComparison.Ordinal));
    }

    // Words and times cannot be references, because they are the same in the responses to many messages.
    private static bool IsReference(string name) =>
        name.Length >= ShortestReference && name.Any(char.IsAsciiDigit) && !DateTime.TryParse(name, CultureInfo.InvariantCulture, out _);

    /// <summary>Parses the reports in a call: a JSON list, one JSON object, or a form. Returns none if the gateway's word for delivery is not
    /// configured.</summary>
    /// <param name="body">The request body as received.</param>
    /// <param name="kind">Kind of the channel.</param>
    /// <param name="deliveredMarker">Words that only a report of arrival holds; the two services with templates have their own.</param>
    public static IReadOnlyList<DeliveryReport> Read(string body, ChannelKind kind, string deliveredMarker)
    {
        if (kind == ChannelKind.Sms && deliveredMarker.Length == 0)
            return [];
        try
        {
            using var json = JsonDocument.Parse(body);
            return [.. ListItems(json.RootElement).Select(item => ParseReport(item, kind, deliveredMarker))];
        }
        catch (JsonException)
        {
            if (deliveredMarker.Length == 0)
                return [];
            var form = HttpUtility.ParseQueryString(body);
            var values = form.AllKeys.SelectMany(key => form.GetValues(key) ?? []).ToList();
            var reportText = string.Join(' ', values);
            return [new(values, reportText.Contains(deliveredMarker, StringComparison.Ordinal), reportText)];
        }
    }

    private static DeliveryReport ParseReport(JsonElement item, ChannelKind kind, string deliveredMarker)
    {
        var names = FlattenValues(item).ToList();
        return kind switch
        {
            ChannelKind.AliyunSms => new(names, Field(item, "success") == "True", $"{Field(item, "err_msg")}（{Field(item, "err_code")}）"),
            ChannelKind.TencentSms => new(names, Field(item, "report_status") == "SUCCESS", $"{Field(item, "description")}（{Field(item, "errmsg")}）"),
            _ => new(names, names.Any(name => name.Contains(deliveredMarker, StringComparison.Ordinal)), string.Join(' ', names)),
        };
    }

    private static string Field(JsonElement item, string name) =>
        item.ValueKind == JsonValueKind.Object && item.TryGetProperty(name, out var value) ? value.ToString() : "";

    // Some gateways put the list into a field of an object.
    private static IEnumerable<JsonElement> ListItems(JsonElement root) =>
        root.ValueKind switch
        {
            JsonValueKind.Array => root.EnumerateArray(),
            JsonValueKind.Object
                when root.EnumerateObject().FirstOrDefault(field => field.Value.ValueKind == JsonValueKind.Array).Value
                    is { ValueKind: JsonValueKind.Array } list => list.EnumerateArray(),
            _ => [root],
        };

    private static IEnumerable<string> FlattenValues(JsonElement item) =>
        item.ValueKind switch
        {
            JsonValueKind.Object => item.EnumerateObject().SelectMany(field => FlattenValues(field.Value)),
            JsonValueKind.Array => item.EnumerateArray().SelectMany(FlattenValues),
            _ => [item.ToString()],
        };
}
