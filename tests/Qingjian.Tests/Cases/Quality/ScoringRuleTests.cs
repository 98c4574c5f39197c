using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Cases.Quality.Scoring;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Judgement.Rules;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Quality;

/// <summary>The arithmetic of quality scores, without an installation.</summary>
public sealed class ScoringRuleTests
{
    private static readonly StorageOptions House = new() { LawFolder = LawFolder.Shipped };
    private static readonly ScoringRules Rules = new ScoringLaw(Options.Create(House)).On(new(2026, 11, 1)).Body;

    [Fact]
    public void The_worked_examples_of_the_rules_hold()
    {
        var examples = JsonNode.Parse(File.ReadAllText(Path.Combine(LawFolder.Shipped, "file-review", "2024-05-31.json")))!["examples"]!.AsArray();
        examples[0]!["score"]!.GetValue<decimal>().ShouldBe(93);
        foreach (var each in examples)
        {
            decimal Of(string name) => each![name]!.GetValue<decimal>();
            Rules.CalculateScore(Of("got"), Of("standard"), Of("deducted"), each!["fatal"]!.GetValue<bool>()).ShouldBe(Of("score"));
        }
    }

    [Fact]
    public void The_sheets_add_up_as_the_rules_say()
    {
        Enum.GetValues<DossierKind>()
            .Select(kind => Rules.SheetOf(kind).Items.Where(item => !item.Bonus).Sum(item => item.Worth))
            .ShouldBe([100, 100, 120, 100, 100, 100]);
        Rules.SheetOf(DossierKind.Penalty).Items.Select(item => item.Worth).ShouldBe([2, 10, 10, 5, 8, 8, 10, 10, 4, 8, 15, 2, 5, 3]);
        Rules.Sheets.SelectMany(sheet => sheet.Items).ShouldAllBe(item => item.Criteria.Sum(each => each.Worth) == item.Worth);
        Rules.Deductions.GroupBy(each => each.Group).Select(group => group.Sum(each => each.Worth)).ShouldBe([10, 10]);
        Rules.Defects.Select(each => each.Ordinal).ShouldBe(Enumerable.Range(1, 25));
    }

    [Theory]
    [InlineData(new int[0], null, null)]
    [InlineData(new[] { 7 }, 7.0, 7)]
    [InlineData(new[] { 4, 1 }, 2.5, 4)]
    [InlineData(new[] { 1, 1, 1, 2, 2, 3, 3, 3, 9, 80 }, 2.5, 9)]
    [InlineData(new[] { 1, 1, 1, 2, 2, 3, 3, 3, 9, 80, 81 }, 3.0, 80)]
    public void Median_and_ninth_decile_follow_from_the_counts(int[] days, double? median, int? p90)
    {
        var spread = new DaySpread(days.CountBy(each => each).Select(each => (each.Key, each.Value)));
        (spread.Median, spread.P90).ShouldBe((median?.ToDecimal(), p90));
    }

    [Theory]
    [InlineData(11, 109.901, false)]
    [InlineData(11, 109.95, true)]
    [InlineData(9, 109.95, false)]
    public void A_track_disagrees_only_where_it_lies_elsewhere_in_the_time_of_the_record(int hour, double longitude, bool absent)
    {
        var rules = new LawTable<TrackRules>(House, "track-rules").On(new(2026, 11, 1)).Body;
        var record = new Inspection
        {
            Id = "",
            Number = "",
            TaskId = "",
            ThreadId = "",
            Target = "",
            Division = CaseStory.County,
            Crew = [],
            LeadPersonId = "",
            SecondPersonId = "",
            Content = new(),
            StartedAt = CaseStory.Beijing(2026, 9, 9, 10),
            EndedAt = CaseStory.Beijing(2026, 9, 9, 12),
        };
        VisitReader.WasAbsent(record, [new(CaseStory.Beijing(2026, 9, 9, hour), longitude, 33.9, 10)], new(109.9, 33.9, 500, false), rules).ShouldBe(absent);
    }
}
