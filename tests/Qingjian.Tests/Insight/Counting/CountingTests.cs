using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Insight.Counting;
using Qingjian.Insight.Indicators;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Tests.Released;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Counting;

/// <summary>The data model and the indicators of the plans, on a city that has worked for days and a small one beside it.</summary>
public abstract class CountingTests(ReleasedHost host)
{
    [Fact]
    public async Task Every_number_of_every_dataset_opens_its_rows()
    {
        await SmallCity.Build(host);
        using var reader = await host.As(Role.SuperiorReader, "610000");
        var filled = new List<string>();
        foreach (var dataset in (await reader.GetAsync("/api/datasets").Done()).EnumerateArray())
        {
            var measures = string.Join(',', Keys(dataset, "measures"));
            foreach (var by in Keys(dataset, "dimensions").Chunk(2))
            {
                var table = await reader.GetAsync($"/api/datasets/{dataset.Text("key")}/table?measures={measures}&by={string.Join(',', by)}").Done();
                if (table.GetProperty("groups").EnumerateArray().ToList() is not [.., var last])
                    continue;
                filled.Add(dataset.Text("key"));
                var cell = last.GetProperty("cells").EnumerateArray().MaxBy(each => Number(each, "rows"));
                Number(await reader.GetAsync($"/api{cell.Text("path")}").Done(), "total").ShouldBe(Number(cell, "rows"), cell.Text("path"));
            }
        }
        new[] { "inspections", "clues", "orders", "cases", "decisions", "transmission", "officers" }.ShouldBeSubsetOf(filled);
    }

    [Fact]
    public async Task What_the_database_counts_is_what_the_rows_come_to_one_by_one()
    {
        await SmallCity.Build(host);
        await using var scope = host.Services.AsSystem();
        var shared = scope.ServiceProvider.GetRequiredService<SharedDimensions>();
        var spared = 0;
        foreach (var dataset in scope.ServiceProvider.GetServices<IDataset>().OfType<IStoredDataset>())
        {
            var (model, rows) = (dataset.Model, await dataset.Read(new(), RowFields.All, default));
            var dimensions = shared.ListDimensions(model).DistinctBy(dimension => dimension.Reads).ToList();
            await shared.LoadEnterprises(dimensions, rows, default);
            var questions = dimensions
                .Select(dimension => (Measure: model.Measures[0], By: dimension))
                .Concat(model.Measures.Skip(1).Select(measure => (Measure: measure, By: dimensions[0])));
            foreach (var (measure, by) in questions)
            {
                var (fields, what) = (measure.Reads.Union(by.Reads), $"{model.Key}.{measure.Key} by {by.Key}");
                fields.IsAll.ShouldBeFalse(what);
                var groups = await dataset.Read(new(), fields, default);
                Table(groups).ShouldBe(Table(rows), what);
                spared += rows.Count - groups.Count;

                string Table(IReadOnlyList<CountedRow> counted) =>
                    JsonSerializer.Serialize(new Selection(model, new(), [measure], [by], counted, default).Table().Try(out var table, out _) ? table : null);
            }
        }
        spared.ShouldBePositive();
    }

    [Fact]
    public async Task The_warm_up_gets_an_answer_to_each_of_its_questions_and_writes_nothing()
    {
        var store = host.Services.GetRequiredService<MainDatabase>();
        var before = await Audited();
        using var warmUp = ActivatorUtilities.CreateInstance<WarmUp>(host.Services);
        (await warmUp.RequestAll(default)).ShouldBe(WarmUp.Addresses);
        await Should.ThrowAsync<OperationCanceledException>(() => warmUp.RequestAll(new CancellationToken(canceled: true)));
        (await Audited()).ShouldBe(before);

        Task<List<long>> Audited() => store.Rows("SELECT count(*) FROM platform_audit WHERE person_id = 'warm-up'", row => row.GetInt64(0), default);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Each_indicator_is_what_the_rows_of_a_small_city_come_to_by_hand()
    {
        await SmallCity.Build(host);
        using var leader = await host.As(Role.BureauLeader, SmallCity.Code);
        var all = await Indicators(leader, "");
        var needs = (await leader.GetAsync("/api/equipment-gaps").Done()).GetProperty("all");
        all.ToDictionary(each => each.Key, each => Reading(each.Value))
            .ShouldBe(
                new Dictionary<string, (decimal?, decimal?, string)>
                {
                    ["agency_demo_rate"] = (1, 2, "short"),
                    // Of two cars, the team's three people need one.
                    ["equipment_std_rate"] = (1, Number(needs, "need"), "short"),
                    // On post: 甲, 乙, 丁 and 戊. 丙 is lent, and the certificate of 戊 is over.
                    ["cert_uniform_rate"] = (1, 4, "short"),
                    ["certified_on_post_rate"] = (3, 4, "short"),
                    ["auto_cover_rate"] = (0, 3, "short"),
                    ["auto_valid_rate"] = (24 + 22, 24 + 24, "met"),
                    // The years of the plan that are not on record may hold what the counts lack.
                    ["energy_sampler_count"] = (2, 2, "incomplete"),
                    ["mobile_cover_rate"] = (1, 3, "short"),
                    ["mobile_record_count"] = (2, 2, "incomplete"),
                    ["training_person_times"] = (1, 1, "incomplete"),
                    ["township_cover_rate"] = (1, host.Services.GetRequiredService<IDivisions>().ListChildren("610402").Count, "short"),
                    ["eight_industries_rate"] = (0, 2, "short"),
                    ["city_check_rate"] = (1, 3, "met"),
                    ["county_check_rate"] = (0, 3, "short"),
                    ["risk_filing_rate"] = (1, 2, "short"),
                    ["damage_assessed_rate"] = (1, 2, "short"),
                    ["agency_standard_rate"] = (0, 2, "short"),
                },
                ignoreOrder: true
            );
        Number(all["auto_valid_rate"].GetProperty("cell"), "value").ShouldBe(95.83m);
        // The certificate of 乙 ends on 25 December.
        Number(all["certified_on_post_rate"], "forecast").ShouldBe(50);

        var before = await Indicators(leader, "?year=2025");
        Reading(before["training_person_times"]).ShouldBe((1, 1, "incomplete"));
        Reading(before["auto_valid_rate"]).ShouldBe((0, 24, "short"));
        Reading(before["certified_on_post_rate"]).ShouldBe((null, null, "unknown"));
        (await leader.GetAsync("/api/indicators?year=2027").Refused()).Problem.Text("code").ShouldBe("indicator-year");
        (await leader.GetAsync("/api/indicators?division=500101").Refused()).Problem.Text("code").ShouldBe("analysis-area");
        (await leader.GetStringAsync("/api/indicators/export?format=csv")).ShouldContain("执法人员持证上岗率,约束性,今天的现状,75,100,50,%,未达标");

        using var county = await host.As(Role.EnforcementOfficer, "610402");
        Reading((await Indicators(county, ""))["city_check_rate"]).ShouldBe((1, 3, "met"));
        var missing = await county.GetAsync($"/api{all["risk_filing_rate"].GetProperty("cell").Text("path")}&state=no").Done();
        missing.GetProperty("items").EnumerateArray().Single().Text("title").ShouldBe("造纸厂");
    }

    [Fact]
    public async Task Coverage_and_transmission_of_the_working_city_are_those_of_its_raw_rows()
    {
        using var leader = await host.As(Role.BureauLeader, "611000");
        var all = await Indicators(leader, "");
        var (days, firms, loggers) = await host.InScope(async services =>
            (
                await services.GetRequiredService<MonitoringDb>().DayTransmissions.Where(day => day.Division.StartsWith("6110")).ToListAsync(),
                await services.GetRequiredService<RegistryDb>().Enterprises.Where(firm => firm.Division.StartsWith("6110")).ToListAsync(),
                await services.GetRequiredService<RegistryDb>().Monitors.ToListAsync()
            )
        );
        days.RemoveAll(day => day.SupersededAt is not null);
        firms.RemoveAll(firm => firm.State != EnterpriseState.Operating || !firm.Tags.Contains("重点排污单位"));
        loggers.RemoveAll(one => one.State != MonitorState.Active || host.Services.GetRequiredService<LinkBoard>().Find(one.Mn)?.LastPacketAt is null);
        var (valid, covered) = (Reading(all["auto_valid_rate"]), Reading(all["auto_cover_rate"]));
        (valid.Part, valid.Whole).ShouldBe((days.Sum(day => day.Valid), days.Sum(day => day.Due)));
        (covered.Part, covered.Whole).ShouldBe((firms.Count(firm => loggers.Exists(one => one.EnterpriseId == firm.Id)), firms.Count));
        (valid.Whole * covered.Part).ShouldNotBe(0);
    }

    [Fact]
    public async Task A_table_has_every_month_and_nothing_of_another_area()
    {
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var stranger = await host.As(Role.BureauLeader, "610100");
        const string months = "/api/datasets/orders/table?measures=count,closed-rate&by=month&from=2026-09-15&to=2027-06-30&division=611000";
        var table = await leader.GetAsync(months).Done();
        var groups = table.GetProperty("groups").EnumerateArray().ToList();
        groups.Select(group => group.GetProperty("members")[0].Text("name")).ShouldBe(["2026年9月", "2026年10月", "2026年11月", "2026年12月"]);
        groups[0].GetProperty("cells").EnumerateArray().Select(cell => Number(cell, "value")).ShouldBe([null, null], "the records begin later");
        var issued = Number((await leader.GetAsync("/api/orders/statistics").Done()).GetProperty("sum"), "issued");
        Number(table.GetProperty("total")[0], "value").ShouldBe(issued);
        (await stranger.GetAsync(months).Refused()).Problem.Text("code").ShouldBe("analysis-area");
        Number((await stranger.GetAsync("/api/datasets/orders/table").Done()).GetProperty("total")[0], "value").ShouldBe(0);
        (await leader.GetStringAsync("/api/datasets/orders/rows/export?measure=closed-rate&format=csv")).ShouldContain("电子督办处理率");

        foreach (
            var (asked, code) in new[]
            {
                ("none/table", "dataset-unknown"),
                ("orders/table?measures=fines", "dataset-field"),
                ("orders/rows?where=officer:1", "dataset-field"),
                ("orders/table?by=day,day", "dataset-by"),
                ("orders/table?from=2026-02-01&to=2026-01-01", "dataset-days"),
                ("orders/table?by=day&from=1990-01-01", "dataset-groups"),
            }
        )
            (await leader.GetAsync($"/api/datasets/{asked}").Refused()).Problem.Text("code").ShouldBe(code);
    }

    // The shipped plans hold in another province, so the bureau takes over all their targets that can be counted.
    private async Task<Dictionary<string, JsonElement>> Indicators(HttpClient reader, string query)
    {
        var law = host.Services.GetRequiredService<IndicatorLaw>();
        if (!law.HasOwn)
        {
            using var lead = await host.As(Role.EnforcementLead, "611000");
            using var leader = await host.As(Role.BureauLeader, "611000");
            var rows = law.Countable.Select(each => $"{each.Name},{each.Target},{(each.Binding ? "约束性" : "预期性")}");
            var sheet = "文号,规划名称,发布机关,施行日期,规划期末年份,指标名称,目标值,属性\n某环发1号,某市执法规划,某市生态环境局,2021-01-01,2025,";
            var draft = (await lead.TakeIn(await Lists.Upload(lead, "plan-targets", sheet + string.Join("\n,,,,,", rows)))).Text("madePath");
            await leader.PostAsJsonAsync($"/api{draft}/enact", new { version = 1, reason = "逐项核对，与原文一致" }).Done();
        }
        return (await reader.GetAsync($"/api/indicators{query}").Done())
            .GetProperty("plans")[0]
            .GetProperty("indicators")
            .EnumerateArray()
            .ToDictionary(indicator => law.Countable.Single(each => each.Name == indicator.Text("name")).Code);
    }

    private static (decimal? Part, decimal? Whole, string Standing) Reading(JsonElement indicator) =>
        indicator.GetProperty("cell") is { ValueKind: JsonValueKind.Object } cell
            ? (Number(cell, "part"), Number(cell, "whole"), indicator.Text("standing"))
            : (null, null, indicator.Text("standing"));

    private static decimal? Number(JsonElement of, string field) => of.GetProperty(field).Deserialize<decimal?>();

    private static IEnumerable<string> Keys(JsonElement dataset, string part) => dataset.GetProperty(part).EnumerateArray().Select(each => each.Text("key"));
}

[Trait("run", "full")]
public sealed class CountingOnSqlite(ReleasedSqliteHost host) : CountingTests(host), IClassFixture<ReleasedSqliteHost>;

[Retold]
public sealed class CountingOnPostgres(ReleasedPostgresHost host) : CountingTests(host), IClassFixture<ReleasedPostgresHost>;
