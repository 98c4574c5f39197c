using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Recordings;
using Qingjian.Platform.Files;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Recordings;

/// <summary>A visit from 09:00 to 10:40: a minute is a percent.</summary>
public sealed class CoverageTests
{
    private static readonly DateTimeOffset Nine = BeijingTime.InstantOf(new DateTime(2026, 3, 12, 9, 0, 0));
    private static readonly RecordingRule Rule = new(5, 5, 2, 24, 2000);

    [Theory]
    [InlineData(new[] { -10, 110 }, 100, "")]
    [InlineData(new[] { 5, 40, 42, 95 }, 88, "")]
    [InlineData(new[] { 6, 40, 43, 94 }, 85, "LateStart Gap EarlyEnd")]
    [InlineData(new[] { 0, 100, 10, 20, 50, 60 }, 100, "")]
    [InlineData(new[] { 50, 100, 0, 60 }, 100, "")]
    [InlineData(new[] { 0, 50, 200, 260 }, 50, "EarlyEnd Outside")]
    [InlineData(new[] { -60, -30 }, 0, "Outside")]
    [InlineData(new int[0], null, "")]
    public void All_files_together_are_held_against_the_times_of_the_record(int[] minutes, int? percent, string mismatches)
    {
        var coverage = Coverage.Of(Visit(), minutes.Chunk(2).Select(pair => Film(pair[0], pair[1])), Rule);
        (coverage.Percent, string.Join(' ', coverage.Mismatches.Select(each => each.Kind))).ShouldBe((percent, mismatches));
    }

    [Theory]
    [InlineData(24 * 60, 109.95, "")]
    [InlineData((24 * 60) + 1, 109.95, "StoredLate")]
    [InlineData(0, 109.97, "FarAway")]
    public void A_file_is_stored_in_time_and_made_at_the_site(int storedAfter, double longitude, string mismatches) =>
        string.Join(' ', Coverage.Of(Visit(), [Film(0, 100, storedAfter, longitude)], Rule).Mismatches.Select(each => each.Kind)).ShouldBe(mismatches);

    [Fact]
    public void A_visit_that_goes_on_has_no_early_end_and_no_share()
    {
        var visit = Visit();
        visit.EndedAt = null;
        var coverage = Coverage.Of(visit, [Film(10, 20)], Rule);
        coverage.Percent.ShouldBeNull();
        coverage.Mismatches.ShouldHaveSingleItem().Sentence.ShouldBe("记录从 2026-03-12 09:10 开始，比笔录的开始时间晚 10 分钟。");
    }

    [Theory]
    [InlineData("DSJ-A7_000123_20260312091500.mp4", null, 15, "FileName")]
    [InlineData("2026-03-12 09.15.00.mov", null, 15, "FileName")]
    [InlineData("DJI_20260312091500_0001_D.MP4", 15, 15, "Metadata")]
    [InlineData("20260312_091500.mp4", 15 + 480, 15, "FileName")]
    [InlineData("20260312_091500.mp4", 15 + 10, 15, "FileName")]
    [InlineData("20260312_091500.mp4", 50, 50, "Metadata")]
    [InlineData("FILE0001.MOV", 15 + 480, 15, "MetadataAsBeijing")]
    [InlineData("FILE0001.MOV", 15 + 2000, 2015, "Metadata")]
    [InlineData("20261399000000.mp4", null, null, null)]
    public void The_start_is_read_from_the_file_or_its_name(string name, int? within, int? start, string? from)
    {
        var facts = MediaFacts.None with { Length = TimeSpan.FromMinutes(10), MadeAt = within is { } minute ? Nine.AddMinutes(minute) : null };
        var read = RecorderWords.InferStart(facts, name, Nine, Nine.AddMinutes(100));
        ((int?)(read?.At - Nine)?.TotalMinutes, read?.From.ToString()).ShouldBe((start, from));
    }

    private static Inspection Visit() =>
        new()
        {
            Id = "r",
            Number = "1",
            TaskId = "t",
            ThreadId = "t",
            Target = "水泥厂",
            Division = "611002",
            Crew = [],
            LeadPersonId = "a",
            SecondPersonId = "b",
            StartedAt = Nine,
            EndedAt = Nine.AddMinutes(100),
            Content = new() { Longitude = 109.94, Latitude = 33.87 },
        };

    private static Recording Film(int from, int to, int storedAfter = 0, double? longitude = null) =>
        new()
        {
            Id = "f",
            InspectionId = "r",
            Division = "611002",
            FileId = "f",
            Sha256 = "",
            Name = "a.mp4",
            Type = "video/mp4",
            StartedAt = Nine.AddMinutes(from),
            Milliseconds = (to - from) * 60_000L,
            Longitude = longitude,
            Latitude = 33.87,
            AddedByName = "王执法",
            AddedAt = Nine.AddMinutes(100 + storedAfter),
        };
}
