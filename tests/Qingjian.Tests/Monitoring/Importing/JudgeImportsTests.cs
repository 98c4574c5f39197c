using System.Net;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Counting.Means;
using Qingjian.Monitoring.Importing;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Spans;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>Imported hours and days are judged as packets are. Today is 2026-11-18, 10:00.</summary>
[Drives(
    typeof(JudgeImports),
    typeof(Qingjian.Registry.Imports.JudgeImport),
    typeof(RaiseFromVerdicts),
    typeof(Qingjian.Monitoring.Supervision.Orders.ReissueOrder)
)]
public abstract class JudgeImportsTests(HostFixture host)
{
    [Fact]
    [Trait("run", "quick")]
    public async Task Yesterdays_export_shows_its_verdicts_first_and_then_gives_an_order_and_a_clue_with_the_file()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var csv = exports.KilnDay("2026-11-17", hour => hour is 4 or 5 or 8 ? 45 : 10, hour => hour == 8 ? "D" : "N");
        var batch = await exports.Check(csv, "省平台日报.csv");
        var shown = batch.GetProperty("verdicts");
        (Count("exceeded"), Count("invalid"), Count("compliant")).ShouldBe((2, 1, 45));
        shown.GetProperty("rows")[4].GetProperty("text").GetString().ShouldBe("烟尘超标 0.5 倍");
        shown.GetProperty("chart").GetProperty("limit").GetDecimal().ShouldBe(30);
        (await exports.Verdicts()).ShouldBeEmpty();

        await exports.Take(batch);
        var verdict = await exports.Engineer.GetAsync($"/api/verdicts/{(await exports.Verdicts())[0].Id()}").Done();
        verdict.GetProperty("why").GetRawText().ShouldContain("导入的文件“省平台日报.csv”第8行");
        var fileId = verdict.GetProperty("files")[0].Id();
        using var officer = await exports.Scene.Officer();
        using var enterprise = await exports.Scene.Enterprise();
        (await officer.GetStringAsync($"/api/files/{fileId}")).ShouldBe(csv);
        (await enterprise.GetAsync($"/api/files/{fileId}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await enterprise.GetAsync($"/api/verdicts/{verdict.Id()}").Done()).GetProperty("files").GetArrayLength().ShouldBe(0);

        (await exports.Scene.Answer(enterprise)).EnsureSuccessStatusCode();
        (await exports.Scene.Check(officer, "uphold")).EnsureSuccessStatusCode();
        await host.DeliverEvents();
        var clue = (await Clues(exports)).Single();
        clue.FileIds.ShouldBe([fileId]);
        clue.Content.ShouldContain("省平台日报.csv");

        int Count(string name) => shown.GetProperty("counts").GetProperty(name).GetInt32();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_week_as_packets_and_the_same_week_as_an_export_have_equal_verdicts(bool water)
    {
        using var sent = await Exports.Of(water ? SupervisionScene.SewagePlant(host) : SupervisionScene.Kiln(host), logger: true);
        using var exported = await Exports.Of(water ? SupervisionScene.SewagePlant(host) : SupervisionScene.Kiln(host));
        await sent.Scene.Run<CloseDays>();
        var (random, csv) = (new Random(5), water ? "时间,COD,状态,废水排放量(m3),状态\n" : "时间,颗粒物实测,颗粒物折算,状态,SO2,状态,氧量,状态\n");
        for (var day = 9; day < 16; day++)
        for (var hour = 0; hour < 24; hour++)
        {
            var (value, other, flag) = (random.Next(5, 30 + (8 * day)) / (water ? 1 : 3), random.Next(6, 21), "NNNNNNNNNNNNNNNNNNNNDCMFT"[random.Next(25)]);
            sent.Scene.Hour(
                hour,
                water
                    ? $"w01018:Avg={value},Flag={flag};w00000:Cou={other}"
                    : $"a34013:Avg={value},ZsAvg={value + 2},Flag={flag};a21026:Avg={value * 4};a19001:Avg={other}",
                day
            );
            csv += $"2026-11-{day} {hour:00}," + (water ? $"{value},{flag},{other},N\n" : $"{value},{value + 2},{flag},{value * 4},N,{other},N\n");
        }
        await sent.Judge();
        await exported.Import(csv, given: exported.Outlet(water ? "DW001" : "DA001"));

        await sent.Scene.Run<JudgeSpans>();
        var all = new List<string>();
        for (var day = 9; day < 16; day++)
        {
            // An export does not tell whether the plant marked its gaps in time.
            var packets = (await sent.Day($"2026-11-{day:00}")).FindAll(line => !line.StartsWith("缺失、无效未标记", StringComparison.Ordinal));
            (await exported.Day($"2026-11-{day:00}")).ShouldBe(packets);
            all.AddRange(packets);
        }
        all.ShouldContain(line => line.StartsWith("超标 ", StringComparison.Ordinal));
        all.ShouldContain(line => line.StartsWith("达标 ", StringComparison.Ordinal));
        all.ShouldAllBe(line => !line.StartsWith(' '));
        await sent.Scene.CloseOutlet();
    }

    [Fact]
    public async Task An_old_month_starts_no_order_and_becomes_a_clue_on_request_which_goes_when_the_import_is_taken_back()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var batch = await exports.Import(exports.KilnDay("2026-10-05", hour => hour < 3 ? 45 : 10), judge: false);
        (await exports.Verdicts()).ShouldBeEmpty();
        using var officer = await exports.Scene.Officer();
        (await officer.PostAsync($"/api/imports/batches/{batch.Id()}/judge", null)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await exports.Engineer.PostAsync($"/api/imports/batches/{batch.Id()}/judge", null).Done()).GetProperty("daysLeft").GetInt32().ShouldBe(1);
        await exports.Judge();
        var verdictIds = (await exports.Verdicts()).ConvertAll(each => each.Id());
        verdictIds.Count.ShouldBe(3);
        (await exports.Scene.Orders(officer)).GetProperty("total").GetInt32().ShouldBe(0);

        using var stranger = await exports.Scene.Officer("611021");
        (await stranger.PostAsJsonAsync("/api/clues/from-verdicts", new { verdictIds })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        await officer.PostAsJsonAsync("/api/clues/from-verdicts", new { verdictIds }).Done();
        (await officer.PostAsJsonAsync("/api/clues/from-verdicts", new { verdictIds })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await Clues(exports)).Select(clue => (clue.State, clue.VerdictIds.Count, clue.FileIds.Count)).ShouldBe([(ClueState.Registered, 3, 1)]);

        await exports.Undo(batch);
        (await exports.Verdicts()).ShouldBeEmpty();
        (await exports.Stored("Hour", "2026-10-01", "2026-11-01")).ShouldBeEmpty();
        (await exports.Day("2026-10-05")).ShouldBeEmpty();
        (await Clues(exports)).Single().State.ShouldBe(ClueState.Dismissed);
    }

    [Fact]
    public async Task A_correction_withdraws_verdict_and_order_and_taking_it_back_brings_the_verdict_again()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        await exports.Import(exports.KilnDay("2026-11-17", hour => hour == 4 ? 45 : 10));
        // It is judged although nobody asks: a verdict must not stand on a value that was replaced.
        var correction = await exports.Import(exports.KilnDay("2026-11-17", _ => 10), judge: false);
        (correction.GetProperty("counts").GetProperty("changed").GetInt32(), correction.GetProperty("counts").GetProperty("known").GetInt32()).ShouldBe(
            (1, 23)
        );
        (await exports.Verdicts()).ShouldBeEmpty();
        (await exports.Scene.Order(exports.Engineer)).GetProperty("state").GetString().ShouldBe("withdrawn");

        await exports.Undo(correction);
        (await exports.Verdicts()).Single().GetProperty("value").GetDecimal().ShouldBe(45);
        var order = await exports.Scene.Order(exports.Engineer);
        order.GetProperty("state").GetString().ShouldBe("issued");
        (await exports.Engineer.Read($"/api/orders/{order.Id()}")).GetProperty("importedFileIds").GetArrayLength().ShouldBe(1);
        using var enterprise = await exports.Scene.Enterprise();
        (await enterprise.Read($"/api/orders/{order.Id()}")).GetProperty("importedFileIds").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Hours_of_a_factor_that_the_outlet_lacks_are_listed_as_not_judged()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        await exports.Import("时间,氯化氢,氧量\n2026-11-17 01:00,900,10\n", given: exports.Outlet("DA001"));
        var open = await host.InScope(all => all.GetRequiredService<FindUnjudged>().ListSubjects([exports.Scene.OutletId], default));
        open.Single().Factors.Select(each => each.Row.Code).ShouldBe(["a21024"]);
    }

    [Fact]
    public async Task A_packet_outranks_an_import_whichever_comes_first()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host), logger: true);
        exports.Scene.Dust(1, 10);
        var batch = await exports.Import("时间,颗粒物,氧量\n2026-11-18 01,50,10\n2026-11-18 02,50,10\n2026-11-18 03,50,10\n", given: exports.Outlet("DA001"));
        batch.GetProperty("verdicts").GetProperty("rows")[0].GetProperty("text").GetString().ShouldBe("以数采仪的数据为准");
        (await exports.Verdicts()).Count.ShouldBe(2);
        exports.Scene.Dust(2, 60);
        await exports.Judge();
        await exports.Undo(batch);
        (await exports.Verdicts()).Single().GetProperty("value").GetDecimal().ShouldBe(60);
        await exports.Scene.CloseOutlet();
    }

    [Fact]
    public async Task Day_means_are_judged_where_no_hours_are_known()
    {
        using var exports = await Exports.Of(SupervisionScene.SewagePlant(host));
        var batch = await exports.Import(
            """
            监测时间,化学需氧量,,,
            ,浓度(mg/L),排放量(t),有效小时个数,状态
            2026-10-01,40,0.1,24,
            2026-10-02,75,0.2,24,
            2026-10-03,75,0.2,6,
            2026-10-04,75,0.2,24,故障
            """,
            given: exports.Outlet("DW001")
        );
        batch.GetProperty("verdicts").GetProperty("counts").GetProperty("daysExceeded").GetInt32().ShouldBe(1);
        (await exports.Verdicts()).Select(each => each.GetProperty("reason").GetString()).ShouldBe(["exceeded", "insufficient"]);
        (await exports.Day("2026-10-04")).Single().ShouldStartWith("故障");
    }

    [Fact]
    public async Task Means_and_the_findings_of_models_follow_and_go_with_the_import()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var random = new Random(3);
        var hours = Enumerable
            .Range(0, 24 * 10)
            .Select(hour => $"{new DateTime(2026, 11, 1).AddHours(hour):yyyy-MM-dd HH:mm},{(hour > 24 * 8 ? 1234 : random.Next(900, 1900)) / 100m},10\n");
        var batch = await exports.Import("时间,颗粒物,氧量\n" + string.Concat(hours), given: exports.Outlet("DA001"));
        (await Followed()).ShouldBe((10, true));
        (
            await exports
                .Engineer.GetAsync(
                    $"/api/readings/series?outlet={exports.Scene.OutletId}&kind=hour&from=2026-11-01T00:00:00%2B08:00&to=2026-11-02T00:00:00%2B08:00"
                )
                .Done()
        )
            .GetProperty("marks")[0]
            .GetProperty("note")
            .GetString()
            .ShouldBe("来自导入的文件“表.csv”，不是数采仪上传。");
        await exports.Undo(batch);
        (await Followed()).ShouldBe((0, false));

        async Task<(int Means, bool Found)> Followed()
        {
            await exports.Scene.Run<CloseMeans>();
            await exports.Scene.Run<CheckHours>();
            var outlet = exports.Scene.OutletId;
            return await host.InScope(async services =>
            {
                var db = services.GetRequiredService<MonitoringDb>();
                return (
                    await db.DayMeans.CountAsync(mean => mean.OutletId == outlet && mean.Factor == "a34013" && mean.SupersededAt == null),
                    await db.Findings.AnyAsync(finding => finding.OutletId == outlet && finding.Factor == "a34013" && finding.GoneAt == null)
                );
            });
        }
    }

    private Task<List<Clue>> Clues(Exports exports) =>
        host.InScope(services =>
            services.GetRequiredService<Qingjian.Matters.MattersDb>().Clues.AsNoTracking().Where(clue => clue.OutletId == exports.Scene.OutletId).ToListAsync()
        );
}

[Trait("run", "full")]
public sealed class JudgeImportsOnSqlite(SqliteHost host) : JudgeImportsTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class JudgeImportsOnPostgres(PostgresHost host) : JudgeImportsTests(host), IClassFixture<PostgresHost>;
