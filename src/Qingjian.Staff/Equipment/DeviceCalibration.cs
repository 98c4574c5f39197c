using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment;

internal enum CalibrationStanding
{
    [Label("检定有效", Tone.Good)]
    Holds,

    [Label("即将到期", Tone.Near)]
    Lapsing,

    [Label("检定过期", Tone.Bad)]
    Lapsed,

    [Label("未检定", Tone.Bad)]
    Missing,

    [Label("无需检定")]
    Exempt,
}

/// <summary>检定 or 校准. It is valid from its day to its last day, both included.</summary>
/// <param name="Certificate">Number of the certificate.</param>
/// <param name="Body">Who issued it.</param>
/// <param name="WithdrawnFor">Why the calibration was withdrawn; null while it counts.</param>
internal sealed record DeviceCalibration(DateOnly On, DateOnly Until, string Certificate, string Body, IReadOnlyList<GuideFile> Files, string? WithdrawnFor)
{
    // Longer than any period of verification, so only a mistyped year exceeds it.
    private const int MaxValidYears = 10;

    public static Refusal? CheckDates(DateOnly on, DateOnly until, DateOnly today) =>
        on > today || on.Year < Purchase.FirstYear ? Refusal.OfField("calibration-day", "on", "检定日期在今天以后，或年份不正确，请按证书填写。")
        : until < on || until > on.AddYears(MaxValidYears)
            ? Refusal.OfField("calibration-until", "until", $"有效期应在检定日期之后{MaxValidYears}年以内，请核对年份。")
        : null;
}
