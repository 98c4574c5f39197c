namespace Qingjian.Exchange.Series;

/// <summary>The time from one instant until before another.</summary>
internal readonly record struct Stretch(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>The finest time resolution of the stores.</summary>
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    /// <summary>Wide enough for any measurement, and far enough from the limits of the calendar for safe arithmetic.</summary>
    public static readonly Stretch Always = new(BeijingTime.StartOf(new(1900, 1, 1)), BeijingTime.StartOf(new(2200, 1, 1)));

    public bool IsEmpty => From >= Until;

    /// <summary>Beijing days, both included; open where one is missing.</summary>
    public static Stretch OfDays(DateOnly? first, DateOnly? last) =>
        new(
            first is { Year: >= 1900 } from ? BeijingTime.StartOf(from) : Always.From,
            last is { Year: < 2200 } to ? BeijingTime.StartOf(to.AddDays(1)) : Always.Until
        );

    public static Stretch Since(DateTimeOffset at) => Always with { From = ClampInstant(at) };

    /// <summary>Up to and including an instant.</summary>
    public static Stretch UpTo(DateTimeOffset at) => Always with { Until = ClampInstant(at) + Tick };

    public static Stretch At(DateTimeOffset at) => Since(at).Intersect(UpTo(at));

    public bool Contains(DateTimeOffset at) => at >= From && at < Until;

    public Stretch Intersect(Stretch other) => new(From > other.From ? From : other.From, Until < other.Until ? Until : other.Until);

    /// <summary>The smallest stretch that covers both.</summary>
    public Stretch SpanWith(Stretch other) => new(From < other.From ? From : other.From, Until > other.Until ? Until : other.Until);

    /// <summary>The part that is left to read after reaching the given instant.</summary>
    public Stretch RemainingAfter(DateTimeOffset at, bool newestFirst) => newestFirst ? this with { Until = at } : this with { From = at + Tick };

    private static DateTimeOffset ClampInstant(DateTimeOffset at) =>
        at < Always.From ? Always.From
        : at > Always.Until ? Always.Until
        : at.ToUniversalTime();
}
