using System.Text.Json;
using Qingjian.Cases.Ordinary.Labels;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Labels;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Labels of cases, and labels of sources that choose what belongs to them.</summary>
[Drives(typeof(CaseLabelActions), typeof(LabelActions), typeof(RegisterForLabel))]
public abstract class CaseLabelTests(HostFixture host)
{
    [Fact]
    public async Task A_case_bears_the_labels_it_was_given_and_those_whose_condition_it_meets()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        await lead.PutAsJsonAsync($"/api/cases/{story.Case}/labels", new { labels = new[] { "市长督办", "复杂" } }).Done();
        await lead.PutAsJsonAsync($"/api/cases/{story.Case}/labels", new { labels = new[] { "市长督办" } }).Done();
        (await lead.PutAsJsonAsync($"/api/cases/{story.Case}/labels", new { labels = new[] { "甲,乙" } }).Refused()).Status.ShouldBe(422);
        var rule = new { state = "investigating", label = "市长督办" };
        var made = (await lead.PostAsJsonAsync("/api/case-labels", new { name = "督办在查", rule }).Done()).Id();
        (await lead.PostAsJsonAsync("/api/case-labels", new { name = "督办在查", rule }).Refused()).Status.ShouldBe(422);
        (await lead.PostAsJsonAsync("/api/case-labels", new { name = "全部", rule = new { } }).Refused()).Status.ShouldBe(422);

        (await Labels()).ShouldBe([("市长督办", true), ("督办在查", false)], ignoreOrder: true);
        (await Bearing("督办在查,市长督办")).ShouldBe([story.Case]);
        (await Bearing("复杂")).ShouldBeEmpty();
        var sheet = await lead.GetStringAsync($"/api/cases/export?format=csv&columns=title,labels&label={Uri.EscapeDataString("督办在查")}");
        sheet.ShouldContain("督办在查");
        (await lead.GetAsync("/api/case-labels").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(row => row.Id() == made)
            .GetProperty("cases")
            .GetInt32()
            .ShouldBe(1);
        (await lead.GetAsync("/api/case-labels/names").Done()).EnumerateArray().Select(name => name.GetString()).ShouldContain("督办在查");

        await lead.DeleteAsync($"/api/case-labels/{made}").Done();
        (await Labels()).ShouldBe([("市长督办", true)]);
        using var reviewer = await host.As(Role.CaseReviewer, "611000");
        (await reviewer.PutAsJsonAsync($"/api/cases/{story.Case}/labels", new { labels = Array.Empty<string>() }).Refused()).Status.ShouldBe(403);

        async Task<List<(string, bool)>> Labels() =>
            [
                .. (await lead.GetAsync($"/api/cases/{story.Case}").Done())
                    .GetProperty("labels")
                    .EnumerateArray()
                    .Select(label => (label.Text("name"), label.GetProperty("byHand").GetBoolean())),
            ];

        async Task<IEnumerable<string>> Bearing(string label) =>
            (await lead.GetAsync($"/api/cases?label={Uri.EscapeDataString(label)}").Done()).GetProperty("items").EnumerateArray().Select(row => row.Id());
    }

    [Fact]
    public async Task A_label_of_sources_chooses_in_lists_and_sums_and_makes_clues()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var engineer = await host.Engineer();
        await engineer.NewEnterprise("演示汉江食品厂");
        var label = (await engineer.PostAsJsonAsync("/api/labels", new { name = "汉江沿岸", rule = new { q = "演示汉江" } }).Done()).Id();
        var river = await engineer.PostAsJsonAsync("/api/labels", new { name = "丹江", rule = new { q = "演示丹江" } }).Done();
        using var lead = await host.As(Role.EnforcementLead, "611000");

        // A label of cases follows the label of sources that it chooses by.
        var along = (await lead.PostAsJsonAsync("/api/case-labels", new { name = "沿江案件", rule = new { segment = "丹江" } }).Done()).Id();
        await engineer
            .PutAsJsonAsync(
                $"/api/labels/{river.Id()}",
                new
                {
                    name = "丹江沿岸",
                    rule = new { q = "演示丹江" },
                    version = river.GetProperty("version").GetInt64(),
                }
            )
            .Done();
        await host.DeliverEvents();
        var followed = (await lead.GetAsync("/api/case-labels").Done()).GetProperty("items").EnumerateArray().Single(row => row.Id() == along);
        followed.GetProperty("rule").Text("segment").ShouldBe("丹江沿岸");
        followed.GetProperty("cases").GetInt32().ShouldBeGreaterThan(0);
        await lead.DeleteAsync($"/api/case-labels/{along}").Done();

        foreach (var list in new[] { "orders", "cases", "clues", "sources", "disclosures", "self-monitoring" })
        {
            var all = await Total($"/api/{list}?size=1");
            (await Total($"/api/{list}?size=1&segment={Uri.EscapeDataString("没有这个标签")}")).ShouldBe(0, list);
            (await Total($"/api/{list}?size=1&segment={Uri.EscapeDataString("丹江沿岸")}")).ShouldBeLessThanOrEqualTo(all, list);
        }
        (await Total($"/api/cases?segment={Uri.EscapeDataString("丹江沿岸")}")).ShouldBeGreaterThan(0);
        (await Total($"/api/cases?segment={Uri.EscapeDataString("汉江沿岸")}")).ShouldBe(0);
        (await Issued("丹江沿岸")).ShouldBeGreaterThan(0);
        (await Issued("汉江沿岸")).ShouldBe(0);

        var request = new
        {
            label = "汉江沿岸",
            sourceCode = "routine_inspection",
            foundAt = host.Clock.GetUtcNow(),
            element = "water",
            content = "汉江沿岸专项检查",
        };
        (await lead.PostAsJsonAsync("/api/clues/for-label", request).Done()).GetProperty("made").GetInt32().ShouldBe(1);
        (await Total($"/api/clues?segment={Uri.EscapeDataString("汉江沿岸")}")).ShouldBe(1);
        await engineer.DeleteAsync($"/api/labels/{label}").Done();
        (await lead.PostAsJsonAsync("/api/clues/for-label", request).Refused()).Status.ShouldBe(422);

        async Task<int> Total(string path) => (await lead.GetAsync(path).Done()).GetProperty("total").GetInt32();

        async Task<int> Issued(string segment) =>
            (await lead.GetFromJsonAsync<JsonElement>($"/api/orders/statistics?segment={Uri.EscapeDataString(segment)}"))
                .GetProperty("sum")
                .GetProperty("issued")
                .GetInt32();
    }
}

[Trait("run", "full")]
public sealed class CaseLabelsOnSqlite(SqliteHost host) : CaseLabelTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CaseLabelsOnPostgres(PostgresHost host) : CaseLabelTests(host), IClassFixture<PostgresHost>;
