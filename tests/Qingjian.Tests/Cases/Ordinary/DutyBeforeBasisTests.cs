using System.Text.Json.Nodes;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>An order to rectify may go out before the basis is chosen. It then cites the row that was picked at the filing, else the general one.</summary>
[Trait("run", "quick")]
public sealed class DutyBeforeBasisTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly CaseLaw Catalogue = new(Law.Book);

    public static TheoryData<DateOnly> Days => [new DateOnly(2019, 6, 1), new DateOnly(2025, 6, 1), new DateOnly(2026, 8, 14), new DateOnly(2026, 8, 15)];

    private static Violation Act(string code, DateOnly day) => new(1, code, "", "", "", day, day, day, HarmDone.None);

    private static string? DutyOf(Cause row) => row.LawArticle.Length > 0 ? row.LawArticle : null;

    [Theory]
    [MemberData(nameof(Days))]
    public void Every_row_that_was_picked_gives_its_own_duty(DateOnly day)
    {
        var rows = Law.Book.Causes(day).ListInForce(day);
        rows.Count.ShouldBeGreaterThan(100);
        rows.Where(row => Catalogue.FindViolatedDuty(Act(row.Code, day) with { CauseKey = row.Key }) != DutyOf(row)).Select(row => row.Key).ShouldBeEmpty();
    }

    [Theory]
    [MemberData(nameof(Days))]
    public void Every_cause_without_a_pick_gives_the_duty_of_its_general_row_or_the_one_that_its_items_share(DateOnly day)
    {
        foreach (var rows in Law.Book.Causes(day).ListInForce(day).GroupBy(row => row.Code))
        {
            var general = rows.Where(row => row.Item is null).MinBy(row => row.Rank);
            var ofItems = rows.Where(row => row.Rank == rows.Min(any => any.Rank)).Select(DutyOf).Distinct().ToList();
            var expected =
                general is not null ? DutyOf(general)
                : ofItems is [var shared] ? shared
                : null;
            Catalogue.FindViolatedDuty(Act(rows.Key, day)).ShouldBe(expected, rows.Key);
        }
    }

    [Theory]
    [MemberData(nameof(Days))]
    public void Every_cause_that_had_one_duty_in_format_2_still_has_one(DateOnly day)
    {
        var released = JsonNode.Parse(File.ReadAllText(Path.Combine(HostFixture.Repository, "law/causes/2015-01-01.r3.json")))!["causes"]!.AsArray();
        var had = (
            from row in released
            where !(Day(row!["valid_from"]) > day) && !(Day(row!["valid_to"]) < day)
            group row by (string)row!["code"]! into rows
            let highest = rows.GroupBy(row => (string)row["regime"]! == "regulation").MinBy(same => same.Key)!
            where highest.Select(row => (string?)row["law_article_zh"]).Distinct().ToList() is [{ Length: > 0 }]
            select rows.Key
        ).ToList();
        had.ShouldContain("V003");
        had.Where(code => Catalogue.FindCause(code, day) is not null && Catalogue.FindViolatedDuty(Act(code, day)) is null).ShouldBeEmpty();

        static DateOnly? Day(JsonNode? text) => DateOnly.TryParse((string?)text, out var day) ? day : null;
    }

    [Theory]
    [InlineData(null, "水污染防治法》第十条", "水污染防治法》第八十三条")]
    [InlineData("V003/pre_code/sea", "海洋环境保护法》第四十六条", "海洋环境保护法》第九十三条")]
    public async Task The_order_for_an_exceedance_of_2025_goes_out_before_the_basis(string? causeKey, string duty, string penalty)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var facts = new
        {
            facts = "总排口化学需氧量超过排放标准。",
            place = "总排口",
            actFrom = "2025-06-01",
            actTo = "2025-06-01",
            causeCode = "V003",
            causeKey,
        };
        await story.Act(story.Officer, "facts", facts);
        await story.Act(story.Officer, "order-rectification", new { content = "达标排放", due = "2026-12-31" });
        var text = await story.TextOf("DOC15");
        text.ShouldContain(duty);
        text.ShouldContain(penalty);
    }
}
