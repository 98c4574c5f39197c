namespace Qingjian.Platform.Messaging.Messages;

/// <summary>静默时段: messages wait for its end, none is lost. The hours are Beijing time; a stretch over midnight is meant as it reads (22:00 to 07:00).</summary>
internal static class QuietHours
{
    /// <summary>When a message may be sent: the given instant itself if it is outside the quiet hours or the level is exempt.</summary>
    public static DateTimeOffset GetSendTime(DateTimeOffset at, MessageChannel channel, string level)
    {
        if (ParseTime(channel.QuietFrom) is not { } from || ParseTime(channel.QuietTo) is not { } to || from == to)
            return at;
        if (channel.QuietPasses != "none" && MessageLevel.Rank(level) >= MessageLevel.Rank(channel.QuietPasses))
            return at;
        var clock = BeijingTime.ClockOf(at);
        var time = TimeOnly.FromDateTime(clock);
        if (!time.IsBetween(from, to))
            return at;
        var day = DateOnly.FromDateTime(clock);
        return BeijingTime.InstantOf((to > time ? day : day.AddDays(1)).ToDateTime(to));
    }

    /// <summary>HH:mm, or null.</summary>
    public static TimeOnly? ParseTime(string? text) =>
        TimeOnly.TryParseExact(text, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;
}
