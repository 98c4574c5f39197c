namespace Qingjian.Registry.Cameras;

internal enum PictureKind
{
    [Label("正常")]
    Normal,

    [Label("画面全黑")]
    Dark,

    [Label("画面遮挡")]
    Blank,

    [Label("画面静止")]
    Frozen,
}

/// <summary>Decides from pictures taken over time whether a camera is dark, covered or frozen. The thresholds are the project's own.</summary>
internal static class PictureCheck
{
    public const int Width = 96,
        Height = 54;
    private const int BlackLevel = 24,
        MinContrast = 8,
        MinChange = 3;
    private static readonly TimeSpan MinFaultDuration = TimeSpan.FromHours(2);

    public static byte[]? ToThumbnail(byte[] picture) => GreyThumbnail.Create(picture, Width, Height);

    /// <summary>Whether the sun is up in every season: 9 to 15 o'clock solar time. Without a longitude, the hours in which it is up all over China.</summary>
    public static bool IsDaylight(DateTimeOffset now, double? longitude) =>
        longitude is { } east ? now.UtcDateTime.AddHours(east / 15).Hour is >= 9 and < 15 : BeijingTime.ClockOf(now).TimeOfDay.TotalHours is >= 11 and < 14.5;

    /// <summary>Takes a further picture into account. Only daylight raises a fault, and only a good picture ends one.</summary>
    public static void ApplyPicture(CameraHealth health, byte[] thumbnail, DateTimeOffset now, bool daylight)
    {
        var kind = Classify(thumbnail, health.Thumbnail is { } before ? Convert.FromBase64String(before) : null);
        if (kind != PictureKind.Frozen && (daylight || kind == PictureKind.Normal))
            health.Thumbnail = Convert.ToBase64String(thumbnail);
        if (kind == PictureKind.Normal || (!daylight && !health.Confirmed))
            Clear(health);
        else if (daylight)
        {
            if (health.Seen == PictureKind.Normal)
                health.SeenSince = now;
            (health.Seen, health.Confirmed) = (kind, now - health.SeenSince >= MinFaultDuration);
        }
    }

    public static void Clear(CameraHealth health) => (health.Seen, health.Confirmed) = (PictureKind.Normal, false);

    private static PictureKind Classify(byte[] thumbnail, byte[]? before)
    {
        // The brightest and darkest twentieth are left out: a camera writes its clock and name even on a black picture.
        var sorted = thumbnail.Order().ToArray();
        var (low, high) = (sorted[sorted.Length / 20], sorted[^(sorted.Length / 20)]);
        return high < BlackLevel ? PictureKind.Dark
            : high - low < MinContrast ? PictureKind.Blank
            : before is not null && thumbnail.Zip(before).All(cell => Math.Abs(cell.First - cell.Second) < MinChange) ? PictureKind.Frozen
            : PictureKind.Normal;
    }
}
