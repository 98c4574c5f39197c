using System.Globalization;
using System.Text;
using Qingjian.Ambient.Surveys;
using Qingjian.Registry.Contract;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Surveys;

public sealed class TrackValueTests
{
    [Fact]
    public void Whatever_is_not_taken_as_it_stands_is_counted_and_said()
    {
        string[] cells = ["12", "＞2000", "≥2000 μg/m³", "超量程", "1.5mg/m3", "校准", "3 dB", "-999", "ND", "/"];
        var track = Cleaned(cells.Select((cell, at) => (at * 5, 110 + (at * 0.0004), cell)));
        track.Rows.Select(row => row.Values[0]).ShouldBe([12, 2000, 2000, 2000, 1500, null, null, null, 0, null]);
        track.Notes.ShouldBe([
            "TVOC有3个值超出量程，按至少2000μg/m³计，实际值更高。",
            "TVOC有2个值无法识别，如第7行的“校准”，按未测计。",
            "有1个值低于检出限，按0计。",
            "有1个值是-999之类的无效标记，按未测计。",
        ]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(19)]
    [InlineData(0, 1, 2)]
    [InlineData(4, 9, 10, 11, 15)]
    public void False_fixes_are_left_out_wherever_they_stand(params int[] wrong)
    {
        var track = Cleaned(Enumerable.Range(0, 20).Select(at => (at * 5, wrong.Contains(at) ? 110.6 : 110 + (at * 0.0004), "12")));
        (track.Rows.Count, track.Metres < 710).ShouldBe((20 - wrong.Length, true));
        track.Notes.ShouldHaveSingleItem().ShouldStartWith($"有{wrong.Length}个点位置跳变");
    }

    [Fact]
    public void A_clock_without_seconds_and_a_receiver_that_repeats_itself_make_no_jump()
    {
        Cleaned(Enumerable.Range(0, 12).Select(at => (at / 3 * 60, 110 + (at * 0.005), "12"))).Notes.ShouldBeEmpty();
        Cleaned(Enumerable.Range(0, 90).Select(at => (at, 110 + (at / 30 * 0.006), "12"))).Notes.ShouldBeEmpty();
    }

    [Fact]
    public void Only_a_column_that_names_a_pollutant_or_a_concentration_is_a_factor()
    {
        string[] others = ["Elevation(m)", "Accuracy", "PDOP", "Bearing", "Fix", "Course", "Record", "Zone", "SO2 flag", "信号强度"];
        string[] factors = ["TVOC", "PM2.5", "NO2", "CO", "Benzene", "甲苯", "X17(ppb)"];
        var file = $"NO,Time,Lon,Lat,{string.Join(',', [.. others, .. factors])}\n1,2026-11-18 10:00:05,110.1,33.9{string.Concat(Enumerable.Repeat(",5", 17))}";
        TrackColumns.Read(new MemoryStream(Encoding.UTF8.GetBytes(file)), null).Try(out var table, out _).ShouldBeTrue();
        table.Headings.Where(heading => heading.Use == TrackUse.Factor).Select(heading => heading.Name).ShouldBe([.. factors[..^1], "X17"]);
    }

    private static TrackRows Cleaned(IEnumerable<(int Second, double Longitude, string Value)> points)
    {
        var start = new DateTime(2026, 11, 18, 10, 0, 0);
        var lines = points.Select(one =>
            string.Create(CultureInfo.InvariantCulture, $"{start.AddSeconds(one.Second):yyyy-MM-dd HH:mm:ss},{one.Longitude},33.9,{one.Value}")
        );
        var file = Encoding.UTF8.GetBytes(string.Join('\n', lines.Prepend("时间,经度,纬度,TVOC(μg/m³)")));
        TrackFile.Read(new MemoryStream(file)).Try(out var came, out var why).ShouldBeTrue(why?.Message);
        came.CleanTrack(Datum.Cgcs2000, new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero)).Try(out var track, out why).ShouldBeTrue(why?.Message);
        return track;
    }
}
