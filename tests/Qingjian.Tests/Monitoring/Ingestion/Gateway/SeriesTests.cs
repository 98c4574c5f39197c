using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>What a logger sent, as the curves of the pages ask for it.</summary>
public abstract class SeriesTests(HostFixture host)
{
    [Fact]
    public async Task Series_name_missing_invalid_and_stopped_and_long_ones_come_downsampled()
    {
        using var engineer = await host.Engineer();
        var (_, outlet, monitor, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        var text = new StringBuilder();
        for (var minute = 0; minute < 300; minute++)
        {
            if (minute is >= 60 and < 70)
                continue;
            var flag = minute switch
            {
                >= 120 and < 125 => 'M',
                >= 180 and < 190 => 'F',
                _ => 'N',
            };
            var at = new DateTime(2026, 11, 18, 4, 55, 0).AddMinutes(minute);
            text.Append(
                GatewayBench.Frame(
                    $"QN={at:yyyyMMddHHmmss}{minute:000};ST=31;CN=2011;PW=123456;MN={mn};Flag=5;CP=&&DataTime={at:yyyyMMddHHmmss};a21026-Rtd={minute}.5,a21026-Flag={flag}&&"
                )
            );
        }
        foreach (var piece in text.ToString().Chunk(8000))
            logger.Send(new string(piece));
        for (var n = 0; n < 290; n++)
            logger.Answer().ShouldNotBeNull();
        host.Settle();

        const string period = "from=2026-11-17T20:55:00Z&to=2026-11-18T01:55:00Z";
        var series = await engineer.GetAsync($"/api/readings/series?kind=realtime&outlet={outlet}&codes=a21026&{period}").Done();
        series.GetProperty("bucketSeconds").GetInt32().ShouldBe(0);
        var factor = series.GetProperty("factors")[0];
        factor.GetProperty("points").GetArrayLength().ShouldBe(290);
        factor
            .GetProperty("gaps")
            .EnumerateArray()
            .Select(gap =>
                (gap.Text("kind"), gap.Text("word"), (gap.GetProperty("until").GetDateTimeOffset() - gap.GetProperty("from").GetDateTimeOffset()).TotalMinutes)
            )
            .ShouldBe([("missing", "缺数", 10), ("invalid", "维护", 5), ("stopped", "停运", 10)]);

        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<MonitoringDb>();
            var from = new DateTimeOffset(2026, 11, 18, 6, 55, 0, TimeSpan.FromHours(8));
            var laid = new Mark
            {
                Id = NewId.Make(),
                EnterpriseId = null,
                Division = "611002",
                OutletId = outlet,
                Factors = ["a21026"],
                Kind = "calibration",
                Name = "校准维护",
                Effect = null,
                FromAt = from,
                ToAt = from.AddMinutes(5),
                Note = "零点校准",
                OrderId = NewId.Make(),
                MadeBy = "企业环保员",
                MadeAt = from.AddHours(1),
                AcceptedBy = "值班员",
                AcceptedAt = from.AddHours(2),
            };
            db.Marks.Add(laid);
            var workflow = services.GetRequiredService<Workflow<Mark>>();
            await workflow.Commit(laid, workflow.BeginCreate(laid, "make", "布置标记", default));
            return 0;
        });
        var mark = (await engineer.GetAsync($"/api/readings/series?kind=realtime&outlet={outlet}&codes=a21026&{period}").Done()).GetProperty("marks")[0];
        (
            mark.Text("name"),
            mark.GetProperty("excludes").GetBoolean(),
            (mark.GetProperty("until").GetDateTimeOffset() - mark.GetProperty("from").GetDateTimeOffset()).TotalMinutes
        ).ShouldBe(("校准维护", false, 5));

        var coarse = await engineer.GetAsync($"/api/readings/series?kind=realtime&monitor={monitor}&codes=a21026&points=50&{period}").Done();
        coarse.GetProperty("bucketSeconds").GetInt32().ShouldBe(360);
        var points = coarse.GetProperty("factors")[0].GetProperty("points").EnumerateArray().ToList();
        points.Count.ShouldBeLessThanOrEqualTo(50);
        points.Sum(point => point.GetProperty("count").GetInt32()).ShouldBe(290);
        (points[0].GetProperty("low").GetDecimal(), points[0].GetProperty("value").GetDecimal(), points[0].GetProperty("high").GetDecimal()).ShouldBe(
            (0.5m, 3m, 5.5m)
        );
        coarse.GetProperty("factors")[0].GetProperty("gaps").GetArrayLength().ShouldBe(3);

        var csv = await engineer.GetStringAsync($"/api/readings/export?format=csv&kind=realtime&monitor={monitor}&{period}");
        csv.Split('\n').Length.ShouldBeGreaterThan(290);
        (await engineer.GetAsync($"/api/readings/series?kind=nothing&monitor={monitor}").Refused()).Status.ShouldBe(400);
        (await engineer.GetAsync($"/api/readings/series?kind=realtime&monitor={new string('0', 32)}").Refused()).Status.ShouldBe(404);
    }

    [Fact]
    public async Task A_curve_runs_over_the_end_of_a_month_and_is_the_same_from_the_archive()
    {
        using var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        for (var hour = 0; hour < 60; hour++)
        {
            var at = new DateTime(2026, 10, 31).AddHours(hour);
            var data =
                $"DataTime={at:yyyyMMddHHmmss};a21026-Avg={hour}.10,a21026-Flag={(hour is 23 or 24 ? 'M' : 'N')}{(hour == 59 ? ";a21002-Avg=7.50" : "")}";
            logger.Send(GatewayBench.Frame($"QN={at.AddHours(1):yyyyMMddHHmmss}000;ST=31;CN=2061;PW=123456;MN={mn};Flag=5;CP=&&{data}&&"));
            logger.Answer().ShouldNotBeNull();
        }
        host.Settle();

        // Fifty buckets of two days; the first with values is 31 October and 1 November.
        var path = $"/api/readings/series?kind=hour&monitor={monitor}&points=50&from=2026-08-01T16:00:00Z&to=2026-11-09T16:00:00Z";
        var factors = (await engineer.GetAsync(path).Done()).GetProperty("factors");
        factors[0].GetProperty("points").EnumerateArray().Select(point => point.GetProperty("count").GetInt32()).ShouldBe([48, 12]);
        factors[0].GetProperty("gaps").EnumerateArray().Select(gap => gap.Text("word")).ShouldBe(["接入前", "维护", "缺数"]);
        factors[1].GetProperty("gaps").EnumerateArray().Select(gap => gap.Text("word")).ShouldBe(["接入前", "缺数", "缺数"]);
        factors[1].GetProperty("points")[0].GetProperty("value").GetRawText().ShouldBe("7.50");

        host.Services.GetRequiredService<IReadingStore>().Archive(PackPacket.SecondsOf(new DateTime(2026, 11, 9)), default).ShouldBe(60);
        (await engineer.GetAsync(path).Done()).GetProperty("factors").GetRawText().ShouldBe(factors.GetRawText());
    }
}

[Trait("run", "full")]
public sealed class SeriesOnSqlite(SqliteHost host) : SeriesTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class SeriesOnPostgres(PostgresHost host) : SeriesTests(host), IClassFixture<PostgresHost>;
