using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Entries;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Entries;

[Drives(typeof(EntryActions), typeof(ReadEntries))]
public abstract class EntryTests(HostFixture host)
{
    [Fact]
    public async Task A_facility_against_noise_has_its_code_of_hj_608()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("有隔声罩的水泥厂");
        await engineer.Enter(id, "treatment", new { code = "TN001", name = "风机隔声罩" });
        (await engineer.GetStringAsync($"/api/sources/{id}/entries")).ShouldContain("TN001");
    }

    [Fact]
    public async Task What_two_origins_say_of_a_permit_stands_side_by_side_and_the_permit_platform_counts()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var id = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("双来源水泥厂", code)).Done()).Id();
        await engineer.Enter(
            id,
            "permit",
            new
            {
                number = $"{code.ToLowerInvariant()}001p",
                level = "重点管理",
                valid_to = "2028年6月30日",
            }
        );
        await engineer.Enter(
            id,
            "permit",
            new
            {
                number = $"{code}001P",
                level = "简化管理",
                valid_to = "2028-06-30",
            },
            "permit"
        );

        var said = (await engineer.GetAsync($"/api/sources/{id}/entries").Done()).EnumerateArray().ToList();
        said.Select(one => (one.Text("origin"), one.GetProperty("counts").GetBoolean())).ShouldBe([("排污许可平台", true), ("本局登记", false)]);
        said[1].GetProperty("differs").EnumerateArray().Select(field => field.GetString()).ShouldBe(["level"]);
        // 排污许可管理条例第十四条: applied for 60 days before the last day.
        said[0].Text("renewBy").ShouldBe("2028-05-01");
        (await engineer.PostAsJsonAsync($"/api/sources/{id}/entries", Form("permit", new { number = $"{code}001P", level = "重点管理" })).Refused())
            .Problem.GetProperty("errors")
            .GetProperty("number")[0]
            .GetString()!
            .ShouldContain("已在档案中");
    }

    [Fact]
    public async Task An_enterprise_enters_its_own_word_and_leaves_that_of_the_bureau()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("自述厂");
        object Boiler(string fuel, long version) =>
            Form(
                "boiler",
                new
                {
                    code = "MF0101",
                    output = "10",
                    fuel,
                },
                version: version
            );
        var theirs = (await engineer.PostAsJsonAsync($"/api/sources/{id}/entries", Boiler("煤", 0)).Done()).Id();
        using var firm = await host.As(Role.Enterprise, "611002", id);
        var own = (await firm.PostAsJsonAsync($"/api/sources/{id}/entries/own", Boiler("煤", 0)).Done()).Id();
        await firm.PutAsJsonAsync($"/api/entries/{own}/own", Boiler("天然气", 1)).Done();
        (await firm.PutAsJsonAsync($"/api/entries/{theirs}/own", Boiler("天然气", 1)).Refused()).Problem.Text("code").ShouldBe("entry-of-others");
        (await engineer.GetAsync($"/api/sources/{id}/entries").Done()).EnumerateArray().Count().ShouldBe(2);
    }

    [Fact]
    public async Task A_past_day_shows_the_file_as_the_house_knew_it_then()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("昨日厂");
        var boiler = await engineer.Enter(
            id,
            "boiler",
            new
            {
                code = "MF0101",
                output = "10",
                fuel = "煤",
            }
        );
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        await Limit(engineer, outlet, 30, "2026-09-01", 1);

        host.Clock.SetBeijing(2026, 9, 20);
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("今日厂", version: 1))!.AsObject();
        await engineer.PutAsJsonAsync($"/api/sources/{id}", form).Done();
        await engineer
            .PutAsJsonAsync(
                $"/api/entries/{boiler}",
                Form(
                    "boiler",
                    new
                    {
                        code = "MF0101",
                        output = "10",
                        fuel = "天然气",
                    },
                    version: 1
                )
            )
            .Done();
        await Limit(engineer, outlet, 20, "2026-09-20", 2);

        var then = await engineer.GetAsync($"/api/sources/{id}?on=2026-09-10").Done();
        then.Text("name").ShouldBe("昨日厂");
        then.GetProperty("outlets")[0].GetProperty("limits")[0].GetProperty("upper").GetDecimal().ShouldBe(30);
        (await Fuel("?on=2026-09-10")).ShouldBe("煤");
        (await Fuel("")).ShouldBe("天然气");
        (await engineer.GetAsync($"/api/sources/{id}").Done())
            .GetProperty("outlets")[0]
            .GetProperty("limits")[0]
            .GetProperty("upper")
            .GetDecimal()
            .ShouldBe(20);
        (await engineer.GetAsync($"/api/sources/{id}/history?on=2026-09-10").Done()).GetArrayLength().ShouldBe(4);
        var (status, why) = await engineer.GetAsync($"/api/sources/{id}?on=2026-08-31").Refused();
        (status, why.Text("title")).ShouldBe((422, "2026年8月31日尚未登记，请选择较晚的日期。"));

        async Task<string> Fuel(string on) =>
            (await engineer.GetAsync($"/api/sources/{id}/entries{on}").Done()).EnumerateArray().Single().GetProperty("answers").Text("fuel");
    }

    [Fact]
    public async Task The_whole_file_moves_with_its_enterprise_and_its_past_too()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var city = await host.Engineer();
        var id = await city.NewEnterprise("搬迁厂");
        await city.Enter(id, "boiler", new { code = "MF0101", fuel = "煤" });
        host.Clock.SetBeijing(2026, 9, 20);
        await city.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("搬迁厂", division: "611021", version: 1)).Done();

        using var county = await host.Engineer("611021");
        (await county.GetAsync($"/api/sources/{id}/entries").Done()).GetArrayLength().ShouldBe(1);
        (await county.GetAsync($"/api/sources/{id}?on=2026-09-10").Done()).Text("division").ShouldBe("611002");
        (await county.GetAsync($"/api/sources/{id}/entries?on=2026-09-10").Done()).GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task What_is_typed_is_read_or_refused_beside_its_field()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("填错厂");
        var (_, problem) = await engineer
            .PostAsJsonAsync(
                $"/api/sources/{id}/entries",
                Form(
                    "boiler",
                    new
                    {
                        code = "1号",
                        output = "十吨",
                        fuel = "柴",
                    }
                )
            )
            .Refused();
        var errors = problem.GetProperty("errors");
        errors.GetProperty("code")[0].GetString().ShouldBe("设施编号“1号”不符合格式，应像MF0101。");
        errors.GetProperty("output")[0].GetString().ShouldBe("“十吨”不是数字。");
        errors.GetProperty("fuel")[0].GetString()!.ShouldStartWith("燃料“柴”不在选项中");
    }

    [Fact]
    public async Task A_telephone_number_is_hidden_and_survives_an_edit_that_sends_it_back_hidden()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("号码厂");
        var entry = await engineer.Enter(
            id,
            "contact",
            new
            {
                name = "李青",
                role = "环保负责人",
                phone = "13900000052",
            }
        );
        (await Phone()).ShouldBe("139****0052");
        var saved = await engineer
            .PutAsJsonAsync(
                $"/api/entries/{entry}",
                Form(
                    "contact",
                    new
                    {
                        name = "李青",
                        role = "环保专员",
                        phone = "139****0052",
                    },
                    version: 1
                )
            )
            .Done();
        (await engineer.GetAsync($"/api/sources/{id}/history").Done())[0].Text("title").ShouldBe("更改联系人“环保负责人 李青”：职责由环保负责人改为环保专员");
        (await engineer.PostAsJsonAsync($"/api/entries/{entry}/contact", new { reason = "" }).Refused()).Status.ShouldBe(422);
        (await engineer.PostAsJsonAsync($"/api/entries/{entry}/contact", new { reason = "联系检查" }).Done()).Text("phone").ShouldBe("13900000052");
        (
            await engineer.PostAsJsonAsync($"/api/entries/{entry}/remove", new { reason = "重复登记", version = saved.GetProperty("version").GetInt64() })
        ).EnsureSuccessStatusCode();
        (await engineer.GetAsync($"/api/sources/{id}/entries").Done()).GetArrayLength().ShouldBe(0);

        async Task<string> Phone() => (await engineer.GetAsync($"/api/sources/{id}/entries").Done())[0].GetProperty("answers").Text("phone");
    }

    [Fact]
    public async Task A_list_of_wastes_is_taken_in_and_an_export_edited_comes_back_as_changes()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("危废清单厂");
        var batch = await Lists.AsPage(
            engineer,
            "entry-hazardous-waste",
            "企业名称,废物代码,废物名称,年产生量（t）,来源\n危废清单厂,772-002-18,飞灰,1200,固体废物平台\n危废清单厂,7720018,飞灰,1,\n"
        );
        Lists.Faults(batch).ShouldBe(["行3 废物代码：废物代码“7720018”不符合格式，应像772-002-18。"]);
        (await engineer.TakeIn(batch)).GetProperty("taken").GetInt32().ShouldBe(1);

        var changed = await Lists.AsPage(
            engineer,
            "entry-hazardous-waste",
            "企业,废物代码,废物名称,年产生量（t）,来源\n危废清单厂,772-002-18,飞灰,1500,固体废物平台\n",
            changes: true
        );
        var change = changed.GetProperty("rows")[0].GetProperty("changes").EnumerateArray().Single();
        (change.Text("from"), change.Text("to")).ShouldBe(("1200", "1500"));
        await engineer.TakeIn(changed);
        var row = (await engineer.GetAsync($"/api/entries?kind=hazardous-waste&enterpriseId={id}").Done()).GetProperty("items").EnumerateArray().Single();
        row.Text("summary").ShouldBe("废物名称飞灰，年产生量1500t");
    }

    [Fact]
    public async Task A_list_in_other_units_is_converted_and_one_heading_over_two_is_asked_about()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("单位清单厂");
        await engineer.TakeIn(await Lists.AsPage(engineer, "entry-hazardous-waste", "企业,废物代码,废物名称,年产生量（kg）\n单位清单厂,772-002-18,飞灰,500\n"));
        (await engineer.GetAsync($"/api/entries?kind=hazardous-waste&enterpriseId={id}").Done())
            .GetProperty("items")[0]
            .Text("summary")
            .ShouldBe("废物名称飞灰，年产生量0.5t");

        const string twoYears = "企业,废物代码,废物名称,年产生量,\n,,,2025年,2026年\n单位清单厂,900-249-08,废机油,3.5,4.2\n";
        var seen = await engineer
            .PostAsync("/api/imports/entry-hazardous-waste/columns", Lists.Form(System.Text.Encoding.UTF8.GetBytes(twoYears), "表.csv"))
            .Done();
        seen.GetProperty("headings")
            .EnumerateArray()
            .Select(heading => heading.Text("title"))
            .ShouldBe(["企业", "废物代码", "废物名称", "年产生量2025年", "年产生量2026年"]);
        seen.GetProperty("fits").GetBoolean().ShouldBeFalse();
    }

    [Fact]
    public async Task An_exported_list_brought_back_leaves_hidden_telephones_as_they_are()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("联系清单厂");
        var entry = await engineer.Enter(
            id,
            "contact",
            new
            {
                name = "李青",
                role = "环保专员",
                phone = "13900000052",
            }
        );
        var back = await Lists.AsPage(engineer, "entry-contact", "企业,姓名,职责,电话\n联系清单厂,李青,环保专员,139****0052\n", changes: true);
        back.GetProperty("rows")[0].GetProperty("changes").GetArrayLength().ShouldBe(0, back.ToString());
        await engineer.TakeIn(back);
        (await engineer.PostAsJsonAsync($"/api/entries/{entry}/contact", new { reason = "核对" }).Done()).Text("phone").ShouldBe("13900000052");
        Lists
            .Faults(await Lists.AsPage(engineer, "entry-contact", "企业,姓名,职责,电话\n联系清单厂,王宁,值班,139****0001\n"))
            .ShouldHaveSingleItem()
            .ShouldContain("格式不正确");
    }

    [Fact]
    public async Task What_runs_out_soon_stands_under_a_tab_of_its_own()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("到期厂");
        await engineer.Enter(id, "emergency-plan", new { number = "611002-2023-001", review_by = "2026-10-15" });
        await engineer.Enter(id, "emergency-plan", new { number = "611002-2025-002", review_by = "2028-10-15" });
        // What the bureau noted does not count beside the permit platform, and cannot be due.
        var permit = $"{(await engineer.GetAsync($"/api/sources/{id}").Done()).Text("creditCode")}001P";
        await engineer.Enter(
            id,
            "permit",
            new
            {
                number = permit,
                level = "重点管理",
                valid_to = "2026-11-15",
            }
        );
        (await Due()).ShouldBe([permit, "611002-2023-001"], ignoreOrder: true);
        await engineer.Enter(
            id,
            "permit",
            new
            {
                number = permit,
                level = "重点管理",
                valid_to = "2028-06-30",
            },
            "permit"
        );
        (await Due()).ShouldBe(["611002-2023-001"]);
        (await engineer.GetAsync($"/api/sources/{id}/entries").Done())
            .EnumerateArray()
            .Where(one => one.Text("name") == permit)
            .Select(one => one.TryGetProperty("renewBy", out var day) ? day.GetString() : null)
            .ShouldBe(["2028-05-01", null]);

        async Task<List<string>> Due() =>
            [
                .. (await engineer.GetAsync($"/api/entries?state=renew&enterpriseId={id}").Done())
                    .GetProperty("items")
                    .EnumerateArray()
                    .Select(one => one.Text("name")),
            ];
    }

    private static object Form(string kind, object answers, string? origin = null, long version = 0) =>
        new
        {
            kind,
            answers,
            origin,
            version,
        };

    private static async Task Limit(HttpClient engineer, string outlet, int upper, string from, long version) =>
        await engineer
            .PutAsJsonAsync(
                $"/api/outlets/{outlet}/duties",
                new
                {
                    factors = new[]
                    {
                        new
                        {
                            code = "a34013",
                            unit = "mg/m3",
                            decimals = 1,
                        },
                    },
                    standards = Array.Empty<object>(),
                    limits = new[]
                    {
                        new
                        {
                            code = "a34013",
                            period = "hour",
                            upper,
                            unit = "mg/m3",
                            basis = "permit",
                            reference = "排污许可证",
                            from,
                        },
                    },
                    version,
                }
            )
            .Done();
}

internal static class Entering
{
    public static async Task<string> Enter(this HttpClient engineer, string source, string kind, object answers, string? origin = null) =>
        (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{source}/entries",
                    new
                    {
                        kind,
                        answers,
                        origin,
                    }
                )
                .Done()
        ).Id();
}

[Trait("run", "quick")]
public sealed class EntryOnSqlite(SqliteHost host) : EntryTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EntryOnPostgres(PostgresHost host) : EntryTests(host), IClassFixture<PostgresHost>;
