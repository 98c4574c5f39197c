using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Collection.Ledger;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Redress;
using Qingjian.Tests.Cases.SpotPenalties;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>Each table and each query of the ledger once, on both stores.</summary>
public abstract class FineTotalsTests(HostFixture host)
{
    [Fact]
    public async Task The_sums_of_an_area_are_those_of_its_lines_on_each_day_and_stay_inside_the_area()
    {
        var story = await MoneyStory.Served(host);
        const string measures = "imposed,paid-rate,outstanding,not-yet-due";
        var early = (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/datasets/fines/table?measures={measures}&from=2026-01-01&to=2026-12-31"))!;
        early["total"]![0]!["value"]!.GetValue<decimal>().ShouldBe(390_000m);
        early["total"]![1]!["value"].ShouldBeNull("nothing is due yet");
        early["total"]!.AsArray().Skip(2).Select(sum => sum!["value"]!.GetValue<decimal>()).ShouldBe([0m, 390_000m]);
        await SummaryTests.Decide(await CaseStory.Begin(host), new { }).Taken();
        story.On("2026-12-03");
        await Lists_in_other_units_and_with_debits_give_no_amount_that_nobody_paid(story);
        var batch = await story.Officer.Upload("缴款日期,金额,票据号,缴款人\n2026-12-02,390000,T1,演示丹江水质净化有限公司");
        await story.Officer.PostAsync($"/api/imports/batches/{batch["id"]}/take", null).Taken();
        await story.Refresh();
        await story.Answer(await story.Contest("begin-review"));
        story.On("2027-01-15");
        await host.InScope(async all =>
        {
            await all.GetRequiredService<CatchUpLedger>().Run(default);
            return 0;
        });

        var months = (await story.Leader.GetFromJsonAsync<JsonNode>("/api/fines/totals"))!["months"]!.AsArray();
        months.TakeLast(6).Select(month => month!["outstanding"]!.GetValue<long>() / 100).ShouldBe([0, 2360, 394000, 639700, 273100, 273100]);
        foreach (var month in months.TakeLast(6))
        {
            var lines = await story.Lines($"on={month!["on"]}");
            foreach (var name in new[] { "imposed", "lateFee", "paid", "outstanding" })
                lines.Sum(line => line[name]!.GetValue<long>()).ShouldBe(month[name]!.GetValue<long>(), $"{name} on {month["on"]}");
        }
        (await story.Lines("state=overdue&sort=-outstanding")).Select(line => line["onTheSpot"]!.GetValue<bool>()).ShouldBe([false, true]);
        (await story.Leader.GetStringAsync("/api/fines/export?format=csv&on=2026-11-30")).ShouldContain("245700");
        (await story.Leader.GetAsync("/api/fines?on=2027-01-16")).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);

        using var stranger = await host.As(Role.BureauLeader, "611021");
        (await stranger.GetFromJsonAsync<JsonNode>("/api/fines/totals"))!["total"]!["count"]!.GetValue<int>().ShouldBe(0);
        (await stranger.GetAsync($"/api/cases/{story.Case}/account")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        using var neighbour = await host.As(Role.Enterprise, CaseStory.County, "another-firm");
        (await neighbour.GetAsync($"/api/my/cases/{story.Case}/account")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    private static async Task Lists_in_other_units_and_with_debits_give_no_amount_that_nobody_paid(CaseStory story)
    {
        var number = (await story.Lines("")).Single(line => !line["onTheSpot"]!.GetValue<bool>())["number"];
        foreach (
            var list in new[]
            {
                $"缴款日期,缴款金额（万元）,票据号,摘要\n2026-12-02,15,W1,{number}",
                $"罚没款缴款明细\n,,,金额单位：人民币万元\n缴款日期,金额,票据号,摘要\n2026-12-02,15,W1,{number}",
                $"填报单位：市财政局\n缴款日期,金额,票据号,摘要\n2026-12-02,\"￥150,000.00\",W1,{number}\n合计,150000,,",
                $"缴款日期,金额,票据号,摘要\n2026-12-02,150000元,W1,{number}",
            }
        )
        {
            var row = (await Lists.AsPage(story.Officer, "payments", list)).GetProperty("rows").EnumerateArray().ShouldHaveSingleItem(list);
            var booked = row.GetProperty("notes").EnumerateArray().Single(note => note.GetProperty("column").GetInt32() < 0).Text("message");
            booked.Replace(",", "", StringComparison.Ordinal).ShouldMatch($"记入{number}.*150000", list);
        }
        var debits = $"交易日期,借贷标志,交易金额,流水号,摘要\n2026-12-02,借,5000,C1,{number}\n2026-12-02,,5000,C2,退{number}\n2026-12-02,贷,5000,C3,{number}";
        var batch = await Lists.AsPage(story.Officer, "payments", $"{debits}\n2026-12-02,冲正,5000,C4,{number}\n2026-12-02,转出,5000,C5,{number}");
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((1, 4));
    }
}

[Trait("run", "full")]
public sealed class FineTotalsOnSqlite(SqliteHost host) : FineTotalsTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class FineTotalsOnPostgres(PostgresHost host) : FineTotalsTests(host), IClassFixture<PostgresHost>;
