using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>Somebody reminded the colleagues whose turn it is.</summary>
internal sealed class Reminder
{
    /// <summary>Names the entity and the Beijing day, so that the store refuses a second reminder on that day.</summary>
    public required string Id { get; init; }

    [UnderSeal, NamesVisit]
    public required string ObjectId { get; init; }
    public required string Step { get; init; }

    /// <summary>Ids of those who were reminded, between bars.</summary>
    public required string People { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }

    public static string IdOf(string objectId, DateOnly day) => $"{objectId}:{day.DayNumber}";
}
