using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Discretion;

[Trait("run", "quick")]
public sealed class FineTrialTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_fine_is_tried_by_the_law_of_today_and_rises_with_its_grades()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var mildest = await Try(officer, "V003", []).Done();
        mildest.Each("tiers", "value").ShouldAllBe(key => key!.StartsWith("V003/code"));
        mildest.Text("tableId").ShouldBe("NR-EXCEED-WATER");
        var gravest = mildest.GetProperty("factors").EnumerateArray().ToDictionary(each => each.Id(), each => each.Each("options", "id").Last());
        var grave = await Try(officer, "V003", gravest).Done();
        grave.GetProperty("final").GetDecimal().ShouldBeGreaterThan(mildest.GetProperty("final").GetDecimal());
    }

    [Fact]
    public async Task A_trial_says_what_it_lacks()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        const string cause = "V127";
        var baseless = await Try(officer, cause, []).Done();
        (baseless.GetProperty("final").ValueKind, baseless.Text("said")).ShouldBe((JsonValueKind.Null, "请填写所收费用（元）。"));
        (await Try(officer, cause, [], 300_000).Done()).GetProperty("final").GetDecimal().ShouldBe(300_000, "once the fee is the least");
        (await Try(officer, cause, [], -1).Code()).ShouldBe("fine-base");
        (await Try(officer, "V999", []).Code()).ShouldBe("no-fine");
    }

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
