using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Checking.AlarmConditions;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Outages;

/// <summary>The bureau's line is cut from the evening of 18 November to the night of the 20th, which it enters after the days were counted.</summary>
[Drives(typeof(EnterOutage), typeof(CorrectOutage), typeof(WithdrawOutage))]
public abstract class EnteredOutageTests(HostFixture host)
{
    private const string Reason = "本局专线被挖断";

    private static DateTimeOffset At(int day, int hour, int minute = 0) => BeijingTime.InstantOf(new(2026, 11, day, hour, minute, 0));

    [Fact]
    public async Task An_entered_outage_clears_those_who_were_sending_and_its_days_follow_each_correction()
    {
        var (plant, dead, furnace) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host), await SupervisionScene.Incinerator(host));
        await TheLineIsCut(plant, dead, furnace);
        using var engineer = await host.Engineer();
        (await Day(engineer, plant, 19)).ShouldBe(new string('x', 24));
        (await OpenOrders(plant)).ShouldBe(["silence", "unmarked_gap"]);
        (await Gaps(plant)).ShouldBeGreaterThan(0);
        (await Upkeep(furnace)).ShouldBeTrue();

        var cut = new
        {
            reason = Reason,
            since = At(18, 20, 10),
            endedAt = At(20, 0, 50),
        };
        using var county = await host.Engineer("611026");
        (await county.PostAsJsonAsync("/api/outages", cut).Code()).ShouldBe("outage-area");
        (await engineer.PostAsJsonAsync("/api/outages", cut with { endedAt = At(18, 9) }).Code()).ShouldBe("outage-end");
        (await engineer.PostAsJsonAsync("/api/outages", cut with { endedAt = At(28, 9) }).Code()).ShouldBe("outage-end");
        var outage = $"/api/outages/{(await engineer.PostAsJsonAsync("/api/outages", cut).Done()).Id()}";
        (await engineer.PostAsJsonAsync("/api/outages", cut).Code()).ShouldBe("outage-twice");
        await Jobs(plant);

        (await Day(engineer, plant, 18)).ShouldBe("M" + new string('.', 19) + "oooo");
        (await Rate(engineer, plant, 18)).ShouldBe("due 60, excused 12, then 60, met true");
        (await Rate(engineer, plant, 19)).ShouldBe("due 0, excused 72, then 0, met null");
        (await Rate(engineer, dead, 19)).ShouldBe("due 72, excused 0, then 72, met false");
        (await engineer.Read($"/api/transmission/hour?outletId={plant.OutletId}&at=2026-11-19T02:00:00Z")).Text("cause").ShouldContain(Reason);
        (await engineer.Read($"/api/transmission/hour?outletId={dead.OutletId}&at=2026-11-19T02:00:00Z")).Text("cause").ShouldEndWith("因此不予剔除");
        (await OpenOrders(plant)).ShouldBeEmpty();
        (await OpenOrders(dead)).ShouldBe(["silence", "unmarked_gap"]);
        (await Gaps(plant), await Gaps(dead) > 0, await Upkeep(furnace)).ShouldBe((0, true, false));
        var (last, now) = (BeijingTime.ClockOf(At(18, 20)), BeijingTime.ClockOf(At(20, 3)));
        AlarmTerm[] silence = [new(AlarmTermKind.NoData) { Period = AlarmPeriod.Hour, Minutes = 60 }];
        var feed = await host.InScope(all => all.GetRequiredService<GatherFeed>().LoadFeed(plant.OutletId, silence, last, now, _ => null, default));
        feed.SilentAt(last, 60).ShouldBe(BeijingTime.ClockOf(At(20, 1, 40)));

        // What is sent afterwards counts, for better or worse, and does not lower the figure in time.
        plant.Dust(20, 20m);
        plant.Dust(21, 20m, flag: 'D');
        await Jobs(plant);
        (await Day(engineer, plant, 18)).ShouldEndWith("bDoo");
        (await Rate(engineer, plant, 18)).ShouldBe("due 66, excused 6, then 60, met false");

        await engineer.Take(outage, "change", cut with { endedAt = At(19, 12, 30) }).Done();
        await Jobs(plant);
        (await Day(engineer, plant, 19)).ShouldBe(new string('o', 12) + new string('x', 12));
        await engineer.Take(outage, "withdraw", new { reason = "登记错了" }).Done();
        await Jobs(plant);
        (await Day(engineer, plant, 18)).ShouldEndWith("lDxx");
        (await Rate(engineer, plant, 19)).ShouldBe("due 72, excused 0, then 72, met false");
        (await Gaps(plant)).ShouldBeGreaterThan(0);
    }

    [Fact]
    public void Overlapping_outages_count_once_and_time_is_counted_around_them()
    {
        var ours = new PlatformOutages([Of(2, 6), Of(3, 4), Of(5, 8), Of(9, null)], At(18, 12));
        ours.MeasureOverlap(At(18, 0), At(19, 0)).TotalHours.ShouldBe(9);
        ours.AddUptime(At(18, 1), TimeSpan.FromHours(3)).ShouldBe(At(18, 13));
        ours.SubtractUptime(At(18, 9), TimeSpan.FromHours(2)).ShouldBe(At(18, 1));

        static Outage Of(int from, int? until) =>
            new()
            {
                Id = "",
                Since = At(18, from),
                EndedAt = until is { } end ? At(18, end) : null,
            };
    }

    private async Task TheLineIsCut(SupervisionScene plant, SupervisionScene dead, SupervisionScene furnace)
    {
        await Jobs(plant);
        dead.Dust(3, 20m, day: 16);
        host.Clock.SetBeijing(2026, 11, 18, 20, 1);
        for (var hour = 0; hour < 20; hour++)
            plant.Dust(hour, 10m + hour % 7, flag: hour == 0 ? 'M' : 'N');
        furnace.Hour(19, "a34013:Avg=5,ZsAvg=5;a21026:Avg=5,ZsAvg=5;a21002:Avg=5,ZsAvg=5;a21005:Avg=5,ZsAvg=5;a21024:Avg=5,ZsAvg=5;a19001:Avg=11");
        await host.Restart();
        host.Clock.SetBeijing(2026, 11, 19, 8);
        await plant.Run<WatchLinks>();
        host.Clock.SetBeijing(2026, 11, 20, 1, 1);
        plant.Dust(0, 20m, day: 20);
        await plant.Run<WatchLinks>();
        foreach (var minute in (int[])[0, 30])
        {
            host.Clock.SetBeijing(2026, 11, 20, 13, minute);
            await Jobs(plant);
        }
    }

    private static async Task Jobs(SupervisionScene any)
    {
        await any.Judge();
        await any.Run<CloseDays>();
        await any.Run<CloseMarking>();
        await any.Run<CloseTransmission>();
        await any.Run<CheckHours>();
        await any.Run<RejudgeOutages>();
        await any.Run<WithdrawExcused>();
    }

    private static async Task<string> Day(HttpClient reader, SupervisionScene of, int day) =>
        (await reader.Read($"/api/transmission/calendar?outletId={of.OutletId}&month=2026-11-01"))
            .GetProperty("days")
            .EnumerateArray()
            .Single(line => line.Text("day") == $"2026-11-{day}")
            .GetProperty("letters")
            .Text("a34013");

    private static async Task<string> Rate(HttpClient reader, SupervisionScene of, int day)
    {
        var row = (await reader.Read($"/api/transmission?level=outlet&enterpriseId={of.EnterpriseId}&from=2026-11-{day}&to=2026-11-{day}")).GetProperty(
            "items"
        )[0];
        return $"due {Raw(row, "due")}, excused {Raw(row, "excused")}, then {Raw(row, "dueThen")}, met {Raw(row, "met")}";

        static string Raw(JsonElement row, string field) => row.GetProperty(field).GetRawText();
    }

    private Task<List<string>> OpenOrders(SupervisionScene of) =>
        Ask(db =>
            db.Orders.Where(o => o.OutletId == of.OutletId && o.State == OrderState.Issued && (o.Trigger == "silence" || o.Trigger == "unmarked_gap"))
                .Select(o => o.Trigger)
                .Distinct()
                .Order()
                .ToListAsync()
        );

    private Task<int> Gaps(SupervisionScene of) =>
        Ask(db => db.Findings.CountAsync(f => f.OutletId == of.OutletId && (f.Code == "D04" || f.Code == "D15") && f.GoneAt == null));

    private Task<bool> Upkeep(SupervisionScene of) =>
        Ask(db => db.Verdicts.AnyAsync(v => v.OutletId == of.OutletId && v.SupersededAt == null && v.Reason.StartsWith("upkeep")));

    private Task<T> Ask<T>(Func<MonitoringDb, Task<T>> question) => host.InScope(all => question(all.GetRequiredService<MonitoringDb>()));
}

[Trait("run", "full")]
public sealed class EnteredOutageOnSqlite(SqliteHost host) : EnteredOutageTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EnteredOutageOnPostgres(PostgresHost host) : EnteredOutageTests(host), IClassFixture<PostgresHost>;
