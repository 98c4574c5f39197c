using System.Text.Json.Nodes;
using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Checking.Feedback;
using Qingjian.Tests.Judgement;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Checking.Checks;

/// <summary>Thresholds are known by their names in the law file, where a new version may rename them or bring a new model.</summary>
public sealed class OwnThresholdsTests
{
    [Fact]
    public void Every_model_but_those_that_the_manual_names_can_be_tuned_from_a_value_within_its_range()
    {
        var models = Law.Book.PatternVersions[^1].Patterns.Values.Where(check => check.Code.StartsWith('P')).ToList();
        models
            .Where(model => !OwnThresholds.ListThresholds(model).Any())
            .Select(model => model.Code)
            .Order()
            .ShouldBe(["P12", "P16", "P17", "P18", "P19", "P21"]);
        models.SelectMany(OwnThresholds.ListThresholds).Select(own => own.Threshold).ShouldAllBe(own => own.Value >= own.Least && own.Value <= own.Most);
    }

    [Fact]
    public void Each_shipped_version_has_an_origin_of_its_own_by_which_a_tuned_copy_is_traced_to_it() =>
        Law.Book.PatternVersions.Select(version => version.Rule.Origin).ShouldBeUnique();

    [Theory]
    [InlineData("2026-12-28")]
    [InlineData("2026-12-31")]
    [InlineData("2027-01-10")]
    public void A_bureau_that_tuned_an_older_version_keeps_its_numbers_and_gets_all_else_of_the_new_one(string from)
    {
        var files = LawFolder.Read(LawFolder.Shipped).Where(file => file.Path.StartsWith("patterns/", StringComparison.Ordinal)).ToList();
        var own = JsonNode.Parse(files.Single(file => file.Path == "patterns/2026-12-26.json").Bytes.Span)!;
        var constant = own["patterns"]!.AsArray().Single(check => (string?)check!["code"] == "P02")!;
        (own["issuer"], own["in_force_from"], own["clue_from"]) = ("本单位设定", from, "0.77");
        (constant["weight"], constant["hours_air"]) = ("0.11", 17);
        var (book, faults) = Rulebook.Load([.. files, Law.File($"local/patterns/patterns/{from}.json", own.ToJsonString())]);
        faults.ShouldBeEmpty();

        var (applied, shipped) = (book.PatternsOn(new(2027, 1, 10))!, Law.Book.PatternsOn(new(2027, 1, 10))!);
        (applied.ClueFrom, applied.Patterns["P02"].Weight, applied.CauseOf("P02").Code).ShouldBe((0.77m, 0.11m, "standstill"));
        applied.Patterns.Keys.ShouldBe(shipped.Patterns.Keys);
        OwnThresholds.ListChanged(shipped, applied).Select(change => (change.Was.Key, change.Now)).ShouldBe([("P02.hours_air", 17m)]);
        book.PatternsOn(new(2026, 12, 27))!.ClueFrom.ShouldBe(0.6m);
    }

    [Fact]
    public void A_draft_that_is_older_than_a_model_changes_none_of_its_thresholds() =>
        OwnThresholds.ListChanged(Law.Book.PatternVersions[^1], Law.Book.PatternVersions[0]).ShouldNotContain(change => change.Check.Code == "P29");
}
