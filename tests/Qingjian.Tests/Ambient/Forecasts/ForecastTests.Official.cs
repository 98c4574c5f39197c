using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Ambient.Forecasts;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Forecasts;

// These play in another province and an earlier year, so that the other stories of the class do not see them.
public abstract partial class ForecastTests
{
    private const string Official = "/api/official-forecasts";

    private Task<HttpResponseMessage> Enter(HttpClient who, string division, params object[] days) =>
        who.PostAsJsonAsync(
            Official,
            new
            {
                division,
                issuer = "省监测中心站",
                issuedAt = host.Clock.GetUtcNow(),
                days,
            }
        );

    private static object Line(int day, string range, string primary = "PM2.5") =>
        new
        {
            day = new DateOnly(2025, 1, day),
            range,
            primary,
        };

    private static List<string> Paths(JsonElement entered) => All(entered, "ids").ConvertAll(id => $"{Official}/{id}");

    [Fact]
    public async Task The_official_forecast_warns_and_nothing_done_afterwards_improves_its_score()
    {
        host.Clock.SetBeijing(2025, 1, 13, 16);
        using var engineer = await host.Engineer("410100");
        using var county = await host.Engineer("410102");
        using var stranger = await host.Engineer("410300");
        using var nobody = host.Anonymous();
        var site = await Site(engineer, "中原站", "air", "410102");
        (await Reminders()).ShouldBeEmpty();

        (await Enter(county, "410100", Line(14, "80-110"))).IsSuccessStatusCode.ShouldBeFalse();
        (await Enter(engineer, "410100", Line(14, "80-110"), Line(15, "110-80"))).IsSuccessStatusCode.ShouldBeFalse();
        var days = Paths(await Enter(engineer, "410100", Line(14, "190～220"), Line(15, "80-110"), Line(16, "205-235")).Done());
        (await Enter(engineer, "410100", Line(14, "190～220")).Code()).ShouldBe("forecast-known");
        (await Reminders()).ShouldBe(["郑州市正式预报达到重污染天气黄色预警条件"]);
        await engineer.Take(days[1], "revise", new { range = "280-310", reason = "会商" }).Done();
        (await Reminders()).ShouldBe(["郑州市正式预报达到重污染天气红色预警条件"]);
        await engineer
            .Take(
                days[1],
                "revise",
                new
                {
                    range = "80-110",
                    primary = "PM10",
                    reason = "看错了行",
                }
            )
            .Done();
        (await Reminders()).ShouldBe(["郑州市正式预报达到重污染天气黄色预警条件"]);
        var proposal = new
        {
            fromAt = "2025-01-14T00:00:00+08:00",
            untilAt = "2025-01-16T00:00:00+08:00",
            reason = "静稳",
        };
        var episode = $"/api/episodes/{(await engineer.PostAsJsonAsync("/api/episodes", proposal).Done()).Id()}";
        (await engineer.Read(episode))
            .GetProperty("thing")
            .Text("forecastSaid")
            .ShouldStartWith("达到黄色预警条件：省监测中心站预报1月14日中度至重度污染，AQI 190～220");
        await engineer.Take(episode, "withdraw", new { reason = "再观察" }).Done();

        var shown = All(await nobody.Read("/api/public/forecast"), "official").Single(area => area.Text("name") == "郑州市");
        var first = All(shown, "days")[0];
        (shown.Text("level"), Number(first.GetProperty("said"), "high")).ShouldBe((null!, 220));
        (await county.Read("/api/screen/forecast"))[0].Text("level").ShouldBe("yellow");
        (await county.Take(days[0], "withdraw", new { reason = "不准" }).Code()).ShouldBe("guest-watches");
        (await stranger.GetAsync(days[0])).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        // The 14th and the 15th are heavy, and the 16th is not: a hit, a miss and a false alarm.
        host.Clock.SetBeijing(2025, 1, 15, 13);
        await Enter(engineer, "410100", Line(15, "200-230")).Done();
        host.Clock.SetBeijing(2025, 1, 17, 9);
        await Measure(13, 3, 160);
        await Measure(16, 1, 20);
        await engineer.Take(days[1], "revise", new { range = "200-230", reason = "事后" }).Done();
        await engineer.Take(days[2], "withdraw", new { reason = "事后" }).Done();
        await engineer
            .PostAsJsonAsync(
                Official,
                new
                {
                    division = "410100",
                    issuer = "市站",
                    issuedAt = "2025-01-12T16:00:00+08:00",
                    days = new[] { Line(13, "200-230") },
                }
            )
            .Done();
        var compared = await engineer.Read("/api/forecasts/comparison");
        Scores(compared).ShouldBe(["0 1 1 1", "1 1 1 1", "2 0 1 1", "3 0 0 1"]);
        var sameDay = All(compared, "scores")[0];
        (Number(compared, "late"), Number(sameDay, "unforecast")).ShouldBe((3, 1));
        "range grade primary"
            .Split(' ')
            .Select(name => (Number(sameDay.GetProperty(name), "hits"), Number(sameDay.GetProperty(name), "days")))
            .ShouldBe([(1, 3), (1, 3), (1, 2)]);

        // Hours that stand still, or have more PM2.5 than PM10, would not count for the city.
        Task Measure(int day, int count, decimal fine)
        {
            var mean = new Dictionary<string, decimal>(Air(fine)) { ["a34002"] = fine + 20 };
            var rows = Enumerable
                .Range(0, count * 24)
                .Select(hour => new
                {
                    at = BeijingTime.StartOf(new(2025, 1, day)).AddHours(hour),
                    values = mean.ToDictionary(pair => pair.Key, pair => pair.Value * (hour % 2 == 0 ? 0.8m : 1.2m)),
                });
            return engineer.PostAsJsonAsync($"/api/sites/{site}/values", new { rows }).Done();
        }

        async Task<IEnumerable<string?>> Reminders()
        {
            await Run<WatchOfficialForecasts>();
            await Run<WatchOfficialForecasts>();
            return (await engineer.Read("/api/forecast-warnings?state=open&q=郑州市")).Each("items", "title");
        }

        static List<string> Scores(JsonElement answer) =>
            [
                .. from score in All(answer, "scores")
                let heavy = score.GetProperty("heavy")
                select $"{Number(score, "lead")} {Number(heavy, "hits")} {Number(heavy, "misses")} {Number(heavy, "falseAlarms")}",
            ];
    }

    [Fact]
    public async Task Ozone_and_days_with_a_gap_start_no_level_and_a_withdrawn_forecast_gives_way_to_the_one_before()
    {
        host.Clock.SetBeijing(2025, 1, 5, 9);
        using var engineer = await host.Engineer("410400");
        await Enter(engineer, "410400", Line(6, "160-190"), Line(8, "160-190"), Line(9, "200-230", "O3")).Done();
        (await Level()).ShouldBeNull();
        host.Clock.SetBeijing(2025, 1, 5, 16);
        var newer = Paths(await Enter(engineer, "410400", new { day = "2025-01-09", grade = "轻度-中度" }).Done());
        (await Level()).ShouldBe("yellow");
        await Run<WatchOfficialForecasts>();
        await engineer.Take(newer[0], "withdraw", new { reason = "录错城市" }).Done();
        await Run<WatchOfficialForecasts>();
        (await engineer.Read("/api/forecast-warnings")).Each("items", "state").ShouldBe(["lapsed"]);
        Number(All((await engineer.Read("/api/forecasts/outlook"))[0], "days")[2].GetProperty("said"), "high").ShouldBe(230);

        async Task<string?> Level() => (await engineer.Read("/api/forecasts/outlook"))[0].Text("level");
    }

    [Fact]
    public async Task Tables_of_forecasts_are_read_as_people_save_them()
    {
        host.Clock.SetBeijing(2024, 12, 30, 17);
        using var engineer = await host.Engineer("410200");
        const string kind = "official-forecasts";
        var good = Table("80-110,良-轻度,PM₂.₅", "８０～１１０,,细颗粒物(PM2.5)", ",轻至中度污染,pm10/PM2.5", "100 — 130,三级,O3-8h", "45,优,—");
        var import = await ImportSamples.Import(engineer, kind, good);
        var stored = await host.InScope(all =>
            all.GetRequiredService<AmbientDb>().OfficialForecasts.Where(each => each.Division == "410200").OrderBy(each => each.Day).ToListAsync()
        );
        stored[0].Day.ShouldBe(new(2025, 1, 1));
        stored
            .Select(each => each.Wordings[0].InWords())
            .ShouldBe([
                "良至轻度污染，AQI 80～110（PM2.5）",
                "良至轻度污染，AQI 80～110（PM2.5）",
                "轻度至中度污染（PM2.5、PM10）",
                "轻度污染，AQI 100～130（臭氧）",
                "优，AQI 45",
            ]);
        host.Clock.SetBeijing(2024, 12, 31, 9);
        All(await Lists.AsPage(engineer, kind, good), "rows").ShouldAllBe(row => row.GetProperty("changes").GetArrayLength() == 0);
        Number((await engineer.PostAsJsonAsync($"{import}/undo", new { reason = "不准" }).Done()).GetProperty("keptRows"), "count").ShouldBe(5);
        Number(await engineer.Read(Official), "total").ShouldBe(5);

        var dates = await Lists.AsPage(engineer, kind, Table("10月30日,,", "2024/10/30,,", "30-Oct,,", "Oct-40,,", "1940年10月,,", "1940-10-01,,"));
        All(dates, "rows")
            .Select(row => All(All(row, "doubts").Single(), "options")[0].GetString())
            .ShouldBe(["10～30", "10～30", "10～30", "10～40", "10～40", "10～40"]);
        var bad = await Lists.AsPage(engineer, kind, Table("110-80,,", "-30,,", "80-1100,,", ">200,,", ",,PM10", "60-90,重度,", ",非重度,", "60-90,,CO2"));
        Lists
            .Faults(bad)
            .Select(fault => fault.Split(' ', '：')[1])
            .ShouldBe(["AQI范围", "AQI范围", "AQI范围", "AQI范围", "AQI范围", "级别", "级别", "首要污染物"]);
        await ImportSamples.Import(engineer, kind, "城市,日期,AQI下限,AQI上限,预报单位,发布时间\n开封市,2025-01-01,90,120,省站,2024-12-30 17:00");
        All((await engineer.Read($"{Official}/{stored[0].Id}")).GetProperty("thing"), "wordings").Select(said => Number(said, "high")).ShouldBe([110, 120]);
        Lists.Faults(await Lists.AsPage(engineer, kind, good)).ShouldHaveSingleItem().ShouldContain("可能是旧表");
        var earlier = await Lists.AsPage(engineer, kind, "城市,日期,AQI,预报单位,发布日期\n开封市,2025-01-01,50-80,市站,2024-12-30");
        Regex.Unescape(earlier.GetProperty("effects").GetRawText()).ShouldContain("更晚的一期");

        static string Table(params string[] rows) =>
            "全省空气质量预报\n城市,日期,AQI,空气质量等级,首要污染物,预报单位\n"
            + string.Join('\n', rows.Select((row, at) => $"开封市,1月{at + 1}日,{row},省站"));
    }

    [Fact]
    public void The_examples_of_the_range_around_an_index_hold()
    {
        var law = new LawTable<ForecastRules>(new StorageOptions(), "forecast-evaluation");
        foreach (var (day, example) in LawExamples.Of("forecast-evaluation"))
            law.On(day).Body.RangeAround((int)Number(example, "index")).ShouldBe(((int)Number(example, "low"), (int)Number(example, "high")));
    }
}
