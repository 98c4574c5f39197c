using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Webhooks;

internal enum WebhookDeliveryState
{
    [Label("待发送", Tone.Blue)]
    Waiting,

    [Label("已送达", Tone.Good)]
    Delivered,

    [Label("未送达", Tone.Bad)]
    Failed,
}

/// <summary>One event for one subscription, stored exactly as it is sent.</summary>
internal sealed class WebhookDelivery
{
    /// <summary>Kind of what the test button sends.</summary>
    public const string TestKind = "webhook";

    /// <summary>The order in which deliveries are sent.</summary>
    public long Position { get; init; }

    /// <summary>Sent as <c>webhook-id</c>. Made of subscription and event, so that an event that is read twice is queued once.</summary>
    public required string Id { get; init; }
    public required string WebhookId { get; init; }
    public required string Kind { get; init; }
    public required string ObjectId { get; init; }
    public required string Body { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public WebhookDeliveryState State { get; set; }
    public int Attempts { get; set; }

    /// <summary>The earliest time of the next attempt; during an attempt, when another program may take it over. Null means at once, or that the delivery is
    /// finished.</summary>
    public DateTimeOffset? NextAt { get; set; }
    public DateTimeOffset? TriedAt { get; set; }

    /// <summary>The result of the last attempt, in this program's own words.</summary>
    public string? Outcome { get; set; }

    /// <summary>Puts the delivery back into the queue with its attempts reset.</summary>
    public void Requeue() => (State, Attempts, NextAt) = (WebhookDeliveryState.Waiting, 0, null);

    /// <param name="site">Scheme and host of the installation; null where the operator named none.</param>
    public static WebhookDelivery Of(Webhook hook, WebhookEvent happened, string? site, DateTimeOffset now)
    {
        var body = new
        {
            Type = $"{happened.Kind}.{happened.Act}".Replace('-', '_'),
            Timestamp = happened.At.ToOffset(BeijingTime.Offset),
            Data = new
            {
                happened.Kind,
                happened.Id,
                happened.State,
                happened.FormerState,
                happened.Division,
                happened.OutletId,
                Link = site?.TrimEnd('/') + happened.Path,
            },
        };
        return new()
        {
            Id = "msg_" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{hook.Id} {body.Type} {happened.Occasion}")), 0, 16),
            WebhookId = hook.Id,
            Kind = happened.Kind,
            ObjectId = happened.Id,
            Body = JsonSerializer.Serialize(body, JsonSerializerOptions.Web),
            MadeAt = now,
        };
    }
}
