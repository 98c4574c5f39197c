using System.Text.Json;
using Qingjian.Cases.Discretion;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Discretion;

[Trait("run", "quick")]
[Drives(typeof(TryFine))]
public sealed class FineTrialTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_fine_is_tried_by_the_law_of_today_and_rises_with_its_grades()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var open = await Try(officer, "V003", []).Done();
        open.Each("tiers", "value").ShouldAllBe(key => key!.StartsWith("V003/code"));
        open.Text("tableId").ShouldBe("NR-EXCEED-WATER");
        open.GetProperty("final").ValueKind.ShouldBe(JsonValueKind.Null);
        open.Text("said").ShouldStartWith("请选择：");
        var mildest = await Try(officer, "V003", Choose(open, 0)).Done();
        var grave = await Try(officer, "V003", Choose(open, ^1)).Done();
        grave.GetProperty("final").GetDecimal().ShouldBeGreaterThan(mildest.GetProperty("final").GetDecimal());
    }

    [Fact]
    public async Task A_trial_says_what_it_lacks()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        const string cause = "V127";
        var baseless = await Try(officer, cause, []).Done();
        (baseless.GetProperty("final").ValueKind, baseless.Text("said")).ShouldBe((JsonValueKind.Null, "请填写所收费用（元）。"));
        var mildest = await Try(officer, cause, Choose(baseless, 0), 300_000).Done();
        mildest.GetProperty("final").GetDecimal().ShouldBe(300_000, "once the fee is the least");
        (await Try(officer, cause, [], -1).Code()).ShouldBe("fine-base");
        (await Try(officer, "V999", []).Code()).ShouldBe("no-fine");
    }

    [Theory]
    [InlineData("V024", "报告书", 3)]
    [InlineData("V025", "报告表", 2)]
    public async Task Only_the_grades_of_the_document_that_the_cause_names_are_offered(string cause, string document, int count)
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var grades = (await Try(officer, cause, []).Done()).GetProperty("factors")[0].Each("options", "text");
        grades.Count.ShouldBe(count);
        grades.ShouldAllBe(text => text!.StartsWith(document));
    }

    private static Dictionary<string, string?> Choose(JsonElement trial, Index grade) =>
        trial.GetProperty("factors").EnumerateArray().ToDictionary(each => each.Id(), string? (each) => each.Each("options", "id")[grade]);

    private static Task<HttpResponseMessage> Try(HttpClient who, string code, Dictionary<string, string?> choices, decimal? counted = null) =>
        who.PostAsJsonAsync(
            "/api/discretion-tables/try",
            new
            {
                code,
                choices,
                counted,
            }
        );
}
