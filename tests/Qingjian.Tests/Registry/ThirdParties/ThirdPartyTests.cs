using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.ThirdParties;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.ThirdParties;

[Drives(typeof(RegisterThirdParty), typeof(EditThirdParty), typeof(BarThirdParty), typeof(ListCustomers), typeof(ShowContact))]
public abstract class ThirdPartyTests(HostFixture host)
{
    [Fact]
    public async Task The_number_of_a_body_is_masked_until_somebody_says_why_and_outlives_an_edit()
    {
        using var engineer = await host.Engineer();
        var body = new Body("号码检测公司", "环境监测", "13912345678");
        var id = (await engineer.PostAsJsonAsync("/api/third-parties", body).Done()).Id();
        await engineer.PostAsJsonAsync($"/api/third-parties/{id}/edit", body with { Phone = "139****5678", Version = 1 }).Done();
        (await engineer.GetAsync($"/api/third-parties/{id}").Done()).GetProperty("thing").Text("phone").ShouldBe("139****5678");
        (await engineer.PostAsJsonAsync($"/api/third-parties/{id}/contact", new { reason = "联系整改" }).Done()).Text("phone").ShouldBe("13912345678");
    }

    private sealed record Body(string Name, string Services, string Phone)
    {
        [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingDefault)]
        public long Version { get; init; }
    }

    [Fact]
    public async Task A_barred_body_can_be_named_nowhere_until_its_time_is_over()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var plant = await engineer.NewEnterprise("委托监测厂");
        var id = (await engineer.PostAsJsonAsync("/api/third-parties", new { name = "清源检测（陕西）有限公司", services = "环境监测" }).Done()).Id();
        (await engineer.PostAsJsonAsync("/api/third-parties", new { name = "清源检测(陕西)有限公司", services = "环评" }).Refused()).Status.ShouldBe(422);
        await Entrust(engineer, plant, "清源检测（陕西）有限公司", "自动监控运维").Done();
        (await engineer.GetAsync($"/api/third-parties/{id}/customers").Done()).EnumerateArray().ShouldHaveSingleItem().Text("service").ShouldBe("自动监控运维");

        (
            await lead.PostAsJsonAsync(
                    $"/api/third-parties/{id}/bar",
                    new
                    {
                        version = 1,
                        reason = "伪造原始记录",
                        until = "2026-11-01",
                    }
                )
                .Refused()
        ).Status.ShouldBe(422);
        await engineer
            .PostAsJsonAsync(
                $"/api/third-parties/{id}/edit",
                new
                {
                    version = 1,
                    name = "清源检测（陕西）有限公司",
                    services = "环境监测、运维",
                }
            )
            .Done();
        await Bar(lead, id, 2, "登记错误", "2026-12-31");
        await lead.PostAsJsonAsync($"/api/third-parties/{id}/readmit", new { version = 3, reason = "核实后撤销" }).Done();
        await Bar(lead, id, 4, "伪造原始记录", "2027-11-17");
        var (_, refused) = await Entrust(engineer, await engineer.NewEnterprise("另一委托厂"), "清源检测(陕西)有限公司", "环境监测").Refused();
        refused.GetProperty("errors").GetProperty("name")[0].GetString()!.ShouldContain("禁入至2027年11月17日");
        // Another legal form and a branch are the same body; a registered one with a like name is not.
        foreach (
            var alike in new[]
            {
                "清源检测（陕西）公司",
                "清源检测(陕西)有限责任公司",
                "清源检测（陕西）有限公司（商州分公司）",
                "清源检测（陕西）有限公司丹凤分公司",
            }
        )
            (await Entrust(engineer, plant, alike, "环境监测").Refused()).Status.ShouldBe(422, alike);
        await engineer.PostAsJsonAsync("/api/third-parties", new { name = "清源检测（陕西）集团", services = "环境监测" }).Done();
        await Entrust(engineer, plant, "清源检测（陕西）集团", "环境监测").Done();
        await Entrust(engineer, plant, "清源检测（甘肃）有限公司", "环境监测").Done();
        using var nobody = host.Anonymous();
        (await nobody.GetAsync("/api/public/barred").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => row.Text("barredFor"))
            .ShouldContain("伪造原始记录");

        host.Clock.SetBeijing(2027, 11, 18, 10);
        await host.InScope(async services =>
        {
            await services.GetRequiredService<Barred>().Run(default);
            return true;
        });
        using var later = await host.Engineer();
        (await later.GetAsync($"/api/third-parties/{id}").Done()).GetProperty("thing").Text("state").ShouldBe("registered");
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task Customers_with_something_on_record_come_first()
    {
        // An exceedance that an officer found to be true on the ninth of September.
        var story = await CaseStory.Begin(host);
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var clean = await engineer.NewEnterprise("一个没有记录的厂");
        var id = (await engineer.PostAsJsonAsync("/api/third-parties", new { name = "先看检测有限公司", services = "环境监测" }).Done()).Id();
        foreach (var plant in new[] { clean, story.EnterpriseId })
            await Entrust(engineer, plant, "先看检测有限公司", "环境监测").Done();
        (await engineer.GetAsync($"/api/third-parties/{id}/customers").Done())
            .EnumerateArray()
            .Select(row => (row.Id(), row.GetProperty("deeds").EnumerateArray().Select(deed => deed.Text("path")).SingleOrDefault()))
            .ShouldBe([(story.EnterpriseId, $"/orders/{story.OrderId}"), (clean, null)]);
    }

    [Fact]
    public async Task Forms_offer_registered_bodies_take_others_and_stay_linked_when_a_body_is_registered_or_renamed()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var plant = await engineer.NewEnterprise("挂接厂");
        await Entrust(engineer, plant, "蓝河检测有限公司", "环境监测").Done();
        (await Linked()).ShouldBeNull();
        var id = (await engineer.PostAsJsonAsync("/api/third-parties", new { name = "蓝河检测有限公司", services = "环境监测" }).Done()).Id();
        (await Linked()).ShouldBe(id);
        var renamed = new
        {
            version = 1,
            name = "蓝河生态科技有限公司",
            services = "环境监测",
        };
        await engineer.PostAsJsonAsync($"/api/third-parties/{id}/edit", renamed).Done();
        (await Linked()).ShouldBe(id);
        (await engineer.GetAsync($"/api/third-parties/{id}/customers").Done()).EnumerateArray().Select(row => row.Id()).ShouldBe([plant]);

        (await engineer.GetAsync("/api/third-parties/offers").Done()).EnumerateArray().Select(body => body.Text("name")).ShouldContain("蓝河生态科技有限公司");
        foreach (var (kind, title) in new[] { ("entry-third-party", "机构名称"), ("results", "监测单位") })
        {
            var seen = await engineer.PostAsync($"/api/imports/{kind}/columns", Lists.Form("企业代码或名称,备注\n挂接厂,无\n"u8.ToArray(), "表.csv")).Done();
            var column = seen.GetProperty("columns").EnumerateArray().Single(each => each.Text("title") == title);
            column.GetProperty("choices").GetArrayLength().ShouldBe(0);
            column.GetProperty("offers").EnumerateArray().Select(name => name.GetString()).ShouldContain("蓝河生态科技有限公司");
        }

        async Task<string?> Linked() =>
            (await engineer.GetAsync($"/api/sources/{plant}/entries").Done())
                .EnumerateArray()
                .Single()
                .GetProperty("bodies")
                .TryGetProperty("name", out var body)
                ? body.GetString()
                : null;
    }

    private static Task<JsonElement> Bar(HttpClient lead, string id, int version, string reason, string until) =>
        lead.PostAsJsonAsync(
                $"/api/third-parties/{id}/bar",
                new
                {
                    version,
                    reason,
                    until,
                }
            )
            .Done();

    private static Task<HttpResponseMessage> Entrust(HttpClient engineer, string source, string name, string service) =>
        engineer.PostAsJsonAsync($"/api/sources/{source}/entries", new { kind = "third-party", answers = new { name, service } });
}

[Trait("run", "quick")]
public sealed class ThirdPartyOnSqlite(SqliteHost host) : ThirdPartyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ThirdPartyOnPostgres(PostgresHost host) : ThirdPartyTests(host), IClassFixture<PostgresHost>;
