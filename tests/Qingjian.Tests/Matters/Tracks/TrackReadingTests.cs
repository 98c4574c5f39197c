using Qingjian.Matters.Tracks;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Tracks;

public sealed class TrackReadingTests
{
    private static readonly TrackRules Rules = new(90, 30, 20, 120, 50, 150, 3, 300, 100, 5000);
    private static readonly DateTimeOffset Start = new(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8));
    private static readonly Fence Plant = new(109.94, 33.87, 300, false);

    // A degree of latitude is 111,195 m on the sphere that the program uses.
    private static TrackPoint At(int seconds, double metresNorth, double accuracy = 10, bool resumed = false) =>
        new(Start.AddSeconds(seconds), Plant.Longitude, Plant.Latitude + metresNorth / 111_195, accuracy, resumed);

    [Fact]
    public void A_gap_parts_the_line_and_adds_no_length()
    {
        var track = Track.Of([At(751, 5100), At(0, 0), At(30, 100), At(30, 100), At(150, 200), At(721, 5000), At(781, 5200, resumed: true)], Rules);
        track.Lines.Select(line => line.Count).ShouldBe([3, 2, 1]);
        track.Gaps.ShouldBe([new(Start.AddSeconds(150), Start.AddSeconds(721)), new(Start.AddSeconds(751), Start.AddSeconds(781))]);
        track.Metres().ShouldBe(300, 1);
    }

    [Theory]
    [InlineData(1260, 10, null)]
    [InlineData(1280, 10, "Jump")]
    [InlineData(100, 50, null)]
    [InlineData(100, 51, "Vague")]
    [InlineData(2000, 900, "Vague")]
    public void What_150_kmh_and_the_accuracies_do_not_explain_is_a_jump(double metres, double accuracy, string? why) =>
        (Track.Of([At(0, 0), At(30, metres, accuracy)], Rules).Doubted.SingleOrDefault()?.Why.ToString()).ShouldBe(why);

    [Fact]
    public void A_doubted_point_is_in_no_line_and_hides_no_gap()
    {
        Track.Of([At(0, 0), At(30, 90_000), At(60, 50)], Rules).Lines.Single().Count.ShouldBe(2);
        Track.Of([At(0, 0), At(30, 20, 400, resumed: true), At(60, 50)], Rules).Gaps.Count.ShouldBe(1);
    }

    [Fact]
    public void A_false_first_fix_is_left_out_and_spoils_no_other()
    {
        var track = Track.Of([At(0, 52_000), At(30, 0), At(60, 100), At(90, 200)], Rules);
        track.Doubted.ShouldHaveSingleItem().Point.At.ShouldBe(Start);
        track.Metres().ShouldBe(200, 1);
    }

    [Fact]
    public void The_stay_leaves_out_time_seen_outside_and_says_how_much_was_not_seen()
    {
        var track = Track.Of([At(0, 900), At(60, 250), At(120, 0), At(1920, 0), At(1980, 400), At(2040, 100), At(2100, 0, 200), At(2160, 800)], Rules);
        Stay.Of(track, Plant, Rules).ShouldBe(new(Start.AddSeconds(60), Start.AddSeconds(2100), true, 32, 30));
    }

    [Fact]
    public void A_vague_point_across_the_fence_is_neither_arrival_nor_leaving()
    {
        Stay.Of(Track.Of([At(0, 900), At(60, 250, 200)], Rules), Plant, Rules).ShouldBeNull();
        Stay.Of(Track.Of([At(0, 0), At(60, 350, 200)], Rules), Plant, Rules)!.Left.ShouldBeFalse();
    }
}
