using System.Net.Http.Headers;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Supply;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Supply;

[Drives(typeof(KeepSuppliers), typeof(TakeSupply))]
public abstract class SupplyTests(HostFixture host)
{
    [Fact]
    public async Task Another_platform_brings_what_its_key_allows_and_its_word_bears_its_origin()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var id = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("接入一厂", code)).Done()).Id();
        using var administrator = await host.As(Role.SystemAdministrator, "611000");
        var form = new
        {
            name = "排污许可平台",
            division = "611000",
            origin = "permit",
            kinds = new[] { "permit" },
            days = 365,
        };
        var made = await administrator.PostAsJsonAsync("/api/suppliers", form).Done();
        using var platform = host.Anonymous();
        (await platform.PostAsJsonAsync("/api/supply/entries", new[] { Permit(code, "2028-06-30") }).Refused()).Status.ShouldBe(401);
        platform.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", made.Text("key"));

        object[] sent =
        [
            Permit(code, "2028年6月30日"),
            Permit("91611002MA0000000X", "2028-06-30"),
            new
            {
                creditCode = code,
                kind = "boiler",
                answers = new { },
            },
        ];
        (await Outcomes(platform, sent)).ShouldBe(["added", "refused", "refused"]);
        (await Outcomes(platform, [Permit(code, "2028-06-30")])).ShouldBe(["same"]);
        object issued = new
        {
            creditCode = code,
            kind = "permit",
            from = "2023-07-01",
            answers = new { number = $"{code}001P", level = "重点管理" },
        };
        (await Outcomes(platform, [issued])).ShouldBe(["changed"]);
        // What is not sent stays.
        (await Outcomes(platform, [Permit(code, "2031-06-30")])).ShouldBe(["changed"]);
        var entry = (await engineer.GetAsync($"/api/sources/{id}/entries").Done()).EnumerateArray().ShouldHaveSingleItem();
        (entry.Text("origin"), entry.Text("by"), entry.Text("from"), entry.GetProperty("answers").Text("valid_to")).ShouldBe(
            ("排污许可平台", "排污许可平台", "2023-07-01", "2031-06-30")
        );
        (await platform.GetAsync($"/api/supply/sources/{code}").Done()).GetProperty("entries").GetArrayLength().ShouldBe(1);
        (await platform.GetAsync("/api/sources").Refused()).Status.ShouldBe(401);

        await administrator.PostAsJsonAsync($"/api/suppliers/{made.Id()}/end", new { }).Done();
        (await platform.GetAsync($"/api/supply/sources/{code}").Refused()).Status.ShouldBe(401);
        (await administrator.GetAsync("/api/suppliers").Done())
            .EnumerateArray()
            .Single(row => row.Id() == made.Id())
            .GetProperty("brought")
            .GetInt32()
            .ShouldBe(3);
    }

    [Fact]
    public async Task A_platform_names_one_of_several_plants_by_its_permit_or_is_told_which_there_are()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var list = $"企业名称,排污许可证编号,区划代码,行业代码\n接入东厂,{code}001P,611002,3011\n接入西厂,{code}002P,611002,3011\n";
        await Imports.Lists.TakeIn(engineer, await Imports.Lists.Upload(engineer, "enterprises", list));
        using var administrator = await host.As(Role.SystemAdministrator, "611000");
        var form = new
        {
            name = "许可平台二",
            division = "611000",
            origin = "permit",
            kinds = new[] { "permit" },
            days = 365,
        };
        using var platform = host.Anonymous();
        platform.DefaultRequestHeaders.Authorization = new("Bearer", (await administrator.PostAsJsonAsync("/api/suppliers", form).Done()).Text("key"));

        object west = new
        {
            creditCode = code,
            permitNo = $"{code}002P",
            kind = "permit",
            answers = new { number = $"{code}002P", level = "重点管理" },
        };
        (await Outcomes(platform, [Permit(code, "2028-06-30"), west])).ShouldBe(["refused", "added"]);

        (await platform.GetAsync($"/api/supply/sources/{code}").Refused()).Problem.Text("title").ShouldContain("“接入东厂”");
        (await platform.Read($"/api/supply/sources/{code}?plant=接入西厂")).GetProperty("entries").GetArrayLength().ShouldBe(1);
        (await platform.Read($"/api/supply/sources/{code}?permitNo={code}001P")).GetProperty("entries").GetArrayLength().ShouldBe(0);
    }

    private static object Permit(string code, string until) =>
        new
        {
            creditCode = code,
            kind = "permit",
            answers = new
            {
                number = $"{code}001P",
                level = "重点管理",
                valid_to = until,
            },
        };

    private static async Task<IEnumerable<string>> Outcomes(HttpClient platform, object[] sent) =>
        (await platform.PostAsJsonAsync("/api/supply/entries", sent).Done()).EnumerateArray().Select(one => one.Text("outcome")).ToList();
}

[Trait("run", "quick")]
public sealed class SupplyOnSqlite(SqliteHost host) : SupplyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SupplyOnPostgres(PostgresHost host) : SupplyTests(host), IClassFixture<PostgresHost>;
