using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Insight.Analysis;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Counting;

/// <summary>An installation that is opened on 18 December 2026, with certificates that hold since 2023 and some rows of 2025 and 2026.</summary>
public abstract class KnownDaysTests(HostFixture host)
{
    private const string Earlier = "from=2024-01-01&to=2024-12-31";

    [Fact]
    public async Task No_measure_of_any_dataset_has_a_value_before_the_first_record()
    {
        using var reader = await Opened(Role.SuperiorReader);
        var (dated, valued) = (0, new List<string>());
        foreach (var dataset in (await reader.GetAsync("/api/datasets").Done()).EnumerateArray().Where(each => !IsNull(each, "dayWord")))
        {
            var (key, measures) = (dataset.Text("key"), dataset.Each("measures", "key").ToList());
            var by = dataset.Each("dimensions", "key").Contains("month") ? "month" : "county";
            var table = await reader.GetAsync($"/api/datasets/{key}/table?measures={string.Join(',', measures)}&by={by}&{Earlier}").Done();
            var cells = table.GetProperty("groups").EnumerateArray().Select(group => group.GetProperty("cells")).Append(table.GetProperty("total"));
            valued.AddRange(
                cells.SelectMany(row => measures.Zip(row.EnumerateArray())).Where(each => !IsNull(each.Second, "value")).Select(each => $"{key}.{each.First}")
            );

            var answer = await reader.GetAsync($"/api/analysis?dataset={key}&period=lastYear&compare=yearBefore").Done();
            if (!IsNull(answer.GetProperty("total")[0].GetProperty("before"), "value") || answer.GetProperty("notes").GetArrayLength() == 0)
                valued.Add($"{key} is compared");
            dated++;
        }
        valued.Distinct().ShouldBeEmpty();
        dated.ShouldBeGreaterThan(20);

        // The year of the opening has numbers, and they are those of the one day on record.
        (await Total("head-count", "days")).ShouldBe(await Total("head-count", "average"));
        (await Total("head-count", "average")).ShouldBeGreaterThan(0);
        (await Total("mobile-use", "used-rate")).ShouldBeGreaterThan(0);

        async Task<decimal> Total(string dataset, string measure) =>
            (await reader.GetAsync($"/api/datasets/{dataset}/table?measures={measure}&from=2026-01-01&to=2026-12-18").Done())
                .GetProperty("total")[0]
                .GetProperty("value")
                .GetDecimal();
    }

    [Fact]
    public async Task The_evaluation_its_export_and_the_portraits_say_what_is_not_on_record()
    {
        using var leader = await Opened(Role.BureauLeader);
        (await leader.GetAsync("/api/menu").Done()).Text("firstDay").ShouldBe("2026-12-18");
        var unknown = await leader.GetAsync($"/api/evaluation?{Earlier}").Done();
        unknown.GetProperty("gauges").EnumerateArray().ShouldAllBe(gauge => IsNull(gauge.GetProperty("now"), "value"));
        unknown.GetProperty("sources").EnumerateArray().ShouldAllBe(level => IsNull(level.GetProperty("cases"), "value"));
        var cards = (await leader.GetAsync($"/api/portraits/enterprise?{Earlier}").Done()).GetProperty("cards");
        var portrait = await leader.GetAsync($"/api/portraits/enterprise/{cards[0].Text("key")}?{Earlier}").Done();
        portrait.GetProperty("sides").EnumerateArray().ShouldAllBe(side => IsNull(side, "value") && IsNull(side, "rank"));
        (await leader.GetAsync("/api/portraits/enterprise").Done()).GetProperty("cards")[0].GetProperty("partial").GetBoolean().ShouldBeTrue();
        (await leader.GetAsync($"/api/portraits/agency/支队?{Earlier}").Code()).ShouldBe("portrait-early");

        var year = await leader.GetAsync("/api/evaluation").Done();
        year.Text("incomplete").ShouldStartWith("本系统2026年12月18日启用");
        (await leader.GetStringAsync("/api/evaluation/export?format=csv")).ShouldContain("0条记录（只有2026年12月18日以来的数据，不与上期比较）");
        IsNull(await leader.GetAsync("/api/evaluation?from=2026-12-18").Done(), "incomplete").ShouldBeTrue();
    }

    [Fact]
    public async Task Every_period_of_the_chooser_has_the_same_period_before_it_in_the_evaluation_and_in_the_analysis()
    {
        using var leader = await Opened(Role.BureauLeader);
        foreach (var period in Enum.GetValues<AnalysisPeriod>())
        {
            var named = $"period={new EnumParameter<AnalysisPeriod>(period)}";
            var answer = await leader.GetAsync($"/api/analysis?dataset=cases&compare=before&{named}&from=2026-01-01&to=2026-03-09").Done();
            var before = (await leader.GetAsync($"/api/evaluation?{named}&from={answer.Text("from")}&to={answer.Text("to")}").Done()).GetProperty("before");
            answer
                .GetProperty("total")[0]
                .GetProperty("before")
                .Text("path")
                .ShouldEndWith($"from={before.Text("from")}&to={before.Text("to")}", customMessage: named);
        }
    }

    [Fact]
    public async Task An_imported_table_speaks_for_its_days_and_a_stray_row_for_its_own()
    {
        using var lead = await Opened(Role.EnforcementLead);
        (await Months()).ShouldBe("???????????0");
        await Import("2025-07-03", "2026-06-29", "2026-07-02", "2026-09-30");
        await Import("2026-02-10");
        var late = new
        {
            channel = "cityLine",
            kind = "noise",
            division = "610402",
            place = "河边",
            text = "扰民",
            receivedAt = "2026-12-10T09:00:00+08:00",
        };
        await lead.PostAsJsonAsync("/api/complaints", late).Done();
        (await Months()).ShouldBe("?1???1101??1");

        // June has two days on record, August all, and December two.
        (await Compared("2026-07-01", "2026-07-31")).ShouldStartWith("举报件数1件，上期没有数据可比。本系统2026年12月18日启用，上期只有2026年6月29日至");
        (await Compared("2026-09-01", "2026-09-30")).ShouldBe("举报件数1件，比上期增加1件（上期为0）。");
        (await Compared("2026-09-16", "2026-10-15")).ShouldBe(
            "举报件数1件，数据不全，不与上期比较。本系统2026年12月18日启用，该时段只有2026年9月16日至2026年9月30日的数据。没有数据的时间不按0计。"
        );
        var months = await lead.GetAsync("/api/analysis?dataset=complaints&period=thisYear&by=month&compare=before").Done();
        months
            .GetProperty("words")[1]
            .GetString()
            .ShouldBe("按月看（不含数据不全的时段），2026年7月、2026年9月最高（均为1件，各占20%），2026年8月最低（0件）。");
        months.GetProperty("rows")[11].Each("members", "name").Single().ShouldBe("2026年12月（不全）");
        var autumn = (await lead.GetAsync("/api/analysis?dataset=complaints&period=days&from=2026-09-16&to=2026-10-15&compare=before").Done()).GetProperty(
            "total"
        )[0];
        (autumn.GetProperty("before").GetProperty("value").GetDecimal(), IsNull(autumn, "change")).ShouldBe((0, true));
        var cut = await lead.GetAsync("/api/analysis?dataset=complaints&period=days&from=2026-07-01&to=2026-09-10&by=month&rank=true").Done();
        cut.GetProperty("rows").EnumerateArray().Select(row => IsNull(row, "rank")).ShouldBe([false, false, true]);
        var filed = await lead.GetAsync("/api/datasets/complaints/table?measures=case-rate&from=2026-07-01&to=2026-09-30").Done();
        IsNull(filed.GetProperty("total")[0], "value").ShouldBeTrue("no table says whether a case followed");
        (await Compared("2026-11-01", "2026-11-30")).ShouldStartWith("举报件数没有数据。");
        (await lead.GetStringAsync("/api/complaints/monthly/export?from=2026-11-01&format=csv")).ShouldNotContain("全部");
        (await lead.GetStringAsync("/api/complaints/monthly/export?from=2026-08-01&format=csv")).ShouldContain("全部,0,0");

        Task Import(params string[] days) =>
            ImportSamples.Import(
                lead,
                "past-complaints",
                string.Join('\n', days.Select(day => $"{day},12345,噪声,夜间施工扰民,已制止").Prepend("收到日期,渠道,类型,反映内容,处理结果"))
            );

        // The monthly table and the analysis have to agree.
        async Task<string> Months()
        {
            var trend = (await lead.GetAsync("/api/complaints/monthly").Done()).GetProperty("trend").EnumerateArray();
            var rows = (await lead.GetAsync("/api/analysis?dataset=complaints&period=thisYear&by=month").Done()).GetProperty("rows").EnumerateArray();
            var cells = rows.Select(row => row.GetProperty("cells")[0].GetProperty("now"));
            var said = string.Concat(trend.Select(month => month.GetProperty("unknown").GetBoolean() ? "?" : $"{month.GetProperty("received")}"));
            string.Concat(cells.Select(cell => IsNull(cell, "value") ? "?" : $"{cell.GetProperty("rows")}")).ShouldBe(said);
            return said;
        }

        async Task<string> Compared(string from, string to)
        {
            var answer = await lead.GetAsync($"/api/analysis?dataset=complaints&period=days&from={from}&to={to}&compare=before").Done();
            return string.Concat(answer.GetProperty("words").EnumerateArray().Concat(answer.GetProperty("notes").EnumerateArray()));
        }
    }

    [Fact]
    public async Task A_table_of_decisions_says_nothing_of_fines_on_the_spot_or_of_the_days_until_filing()
    {
        const string summer = "from=2026-06-01&to=2026-08-31";
        using var lead = await Opened(Role.EnforcementLead);
        await ImportSamples.Import(
            lead,
            "old-decisions",
            """
            文号,当事人,违法事实,立案日期,决定日期,罚款金额（元）
            咸环罚〔2026〕1号,甲砖厂,超标,2026-05-06,2026-06-01,100000
            咸环罚〔2026〕2号,乙砖厂,超标,2026-07-06,2026-08-31,100000
            """
        );
        var gauges = (await lead.GetAsync($"/api/evaluation?{summer}").Done()).GetProperty("gauges").EnumerateArray();
        gauges
            .Where(gauge => gauge.GetProperty("head").Text("how") is "count" or "sum" && !IsNull(gauge.GetProperty("now"), "value"))
            .Select(gauge => gauge.GetProperty("head").Text("key"))
            .ShouldBe(["cases.count", "decisions.count", "decisions.fines"]);
        gauges.Where(gauge => !gauge.GetProperty("partial").GetBoolean()).ShouldAllBe(gauge => gauge.GetProperty("head").Text("key").StartsWith("decisions."));
        (await lead.GetStringAsync($"/api/case-quality/export?{summer}&format=csv")).ShouldContain("逾期立案,,件");
        IsNull(gauges.Single(gauge => gauge.GetProperty("head").Text("key") == "cases.off-site-share").GetProperty("now"), "value").ShouldBeTrue();
        (await FilingIsUnknown()).ShouldBeTrue();

        var steps = (await lead.GetAsync($"/api/case-quality?{summer}").Done()).GetProperty("steps").EnumerateArray();
        IsNull(steps.Last(), "median").ShouldBeFalse("the days from filing to decision are in the table");

        // Earlier releases stored nought days.
        await host.InScope(all =>
            all.GetRequiredService<MattersDb>().Set<CaseTally>().ExecuteUpdateAsync(set => set.SetProperty(tally => tally.FilingDays, 0))
        );
        (await FilingIsUnknown()).ShouldBeFalse();
        await host.Migrate(DataMigration.FilingDays);
        (await FilingIsUnknown()).ShouldBeTrue();

        async Task<bool> FilingIsUnknown() => IsNull((await lead.GetAsync($"/api/case-quality?{summer}").Done()).GetProperty("steps")[0], "median");
    }

    private async Task<HttpClient> Opened(Role role)
    {
        host.Clock.SetBeijing(2026, 12, 18);
        await SmallCity.Build(host);
        return await host.As(role, SmallCity.Code);
    }

    private static bool IsNull(JsonElement thing, string field) => !thing.TryGetProperty(field, out var value) || value.ValueKind == JsonValueKind.Null;
}

[Trait("run", "quick")]
public sealed class KnownDaysOnSqlite(SqliteHost host) : KnownDaysTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class KnownDaysOnPostgres(PostgresHost host) : KnownDaysTests(host), IClassFixture<PostgresHost>;
