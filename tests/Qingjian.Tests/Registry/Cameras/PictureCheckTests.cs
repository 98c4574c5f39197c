using Qingjian.Registry.Cameras;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

public sealed class PictureCheckTests
{
    [Theory]
    [InlineData(134.3, 7, 15)] // 抚远 in December, in Beijing time
    [InlineData(109.9, 8, 17)]
    [InlineData(76.0, 11, 19)] // 喀什
    [InlineData(null, 11, 15)]
    public void Dark_nights_and_a_still_scene_with_a_running_clock_raise_nothing(double? longitude, int sunrise, int sunset) =>
        Faults(longitude, (cell, at) => cell < 4 ? 100 + 3 * at.Minute
                : at.Hour >= sunrise && at.Hour < sunset ? cell % 200
                : 5)
            .ShouldBeEmpty();

    [Fact]
    public void A_fault_is_raised_once_and_lasts_through_the_nights()
    {
        Faults(109.9, (cell, at) => cell < 100 ? 100 + 3 * at.Minute : 5).ShouldBe([PictureKind.Dark]);
        Faults(109.9, (cell, at) => 100 + at.Minute + cell % 4).ShouldBe([PictureKind.Blank]);
        Faults(109.9, (cell, at) => cell % 200 + at.Hour % 2).ShouldBe([PictureKind.Frozen]);
    }

    [Fact]
    public void An_hour_of_steam_before_the_lens_is_no_fault() => Faults(109.9, (cell, at) => at.Hour == 12 ? 220 : cell % 200 + at.Minute).ShouldBeEmpty();

    // The faults that begin in three days with a picture every half hour.
    private static List<PictureKind> Faults(double? longitude, Func<int, DateTimeOffset, int> brightness)
    {
        var (health, raised) = (new CameraHealth { Id = "1", Division = "611002" }, new List<PictureKind>());
        for (var at = new DateTimeOffset(2026, 12, 20, 0, 0, 0, TimeSpan.FromHours(8)); at.Day < 23; at = at.AddMinutes(30))
        {
            var before = health.Confirmed;
            byte[] grey = [.. Enumerable.Range(0, PictureCheck.Width * PictureCheck.Height).Select(cell => (byte)brightness(cell, at))];
            PictureCheck.ApplyPicture(health, grey, at, PictureCheck.IsDaylight(at, longitude));
            if (health.Confirmed && !before)
                raised.Add(health.Seen);
        }
        return raised;
    }
}
