namespace Qingjian.Matters.Tracks;

/// <summary>Converts the times of a phone into server time.</summary>
/// <param name="SentAt">What the phone's clock said when it sent; null for a page that relies on the server's clock.</param>
/// <param name="Now">What the server's clock said on receipt.</param>
internal readonly record struct PhoneClock(DateTimeOffset? SentAt, DateTimeOffset Now)
{
    /// <summary>A smaller difference between the clocks is treated as network delay.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(60);

    /// <summary>The instant by the server's clock; null for an instant that lies after the sending, or over a year before it.</summary>
    public DateTimeOffset? ToServerTime(DateTimeOffset onPhone)
    {
        var sent = SentAt ?? Now;
        var age = sent - onPhone;
        return age < -Slack || age.TotalDays > 366 ? null
            : (Now - sent).Duration() > Slack ? Now - age
            : onPhone;
    }
}
