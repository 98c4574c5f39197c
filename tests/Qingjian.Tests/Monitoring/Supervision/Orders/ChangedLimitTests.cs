using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Monitoring.Supervision.Rejudging;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Orders;

/// <summary>Stored verdicts follow the limits of their days without anybody asking.</summary>
public abstract class ChangedLimitTests(HostFixture host)
{
    private static readonly string[] Factors = ["a34013", "a21026"];

    /// <summary>Dust of 25 at 7 o'clock and of 45 at 8 on 2026-11-18, judged against 30; it is a week later.</summary>
    private async Task<SupervisionScene> Judged()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(7, 25);
        scene.Dust(8, 45);
        await scene.Judge();
        host.Clock.SetBeijing(2026, 11, 25, 10);
        return scene;
    }

    /// <summary>Puts the outlet under a permit's limit of dust alone, or under nothing.</summary>
    private async Task Permit(SupervisionScene scene, int? dust, string? until = null)
    {
        using var officer = await scene.Officer();
        var version = await host.InScope(all =>
            all.GetRequiredService<RegistryDb>().Outlets.Where(o => o.Id == scene.OutletId).Select(o => o.Version).SingleAsync()
        );
        var limit = new
        {
            code = "a34013",
            period = "hour",
            upper = dust,
            unit = "mg/m3",
            basis = "permit",
            reference = "许可证001P",
            from = "2026-01-01",
            until,
        };
        var factors = Factors.Select(code => new
        {
            code,
            unit = "mg/m3",
            decimals = 2,
        });
        await officer
            .PutAsJsonAsync(
                $"/api/outlets/{scene.OutletId}/duties",
                new
                {
                    factors,
                    standards = Array.Empty<object>(),
                    limits = dust is null ? [] : new[] { limit },
                    version,
                }
            )
            .Done();
        await scene.Run<FollowLimits>();
    }

    private Task<List<Standing>> Exceeded(SupervisionScene scene) =>
        host.InScope(all =>
            all.GetRequiredService<MonitoringDb>()
                .Verdicts.Where(v => v.OutletId == scene.OutletId && v.SupersededAt == null && v.Reason == "exceeded")
                .OrderBy(v => v.StartAt)
                .Select(v => new Standing(v.Id, v.Limit))
                .ToListAsync()
        );

    private Task<List<VerdictChange>> Changes(SupervisionScene scene) =>
        host.InScope(all => all.GetRequiredService<MonitoringDb>().Set<VerdictChange>().Where(each => each.OutletId == scene.OutletId).ToListAsync());

    private sealed record Standing(string Id, string? Limit);

    [Fact]
    public async Task A_changed_limit_judges_its_days_again_and_an_open_order_follows()
    {
        var scene = await Judged();
        using var officer = await scene.Officer();
        var first = await Exceeded(scene);
        await scene.Run<FollowLimits>();
        (await Exceeded(scene)).ShouldBe(first);
        (await Changes(scene)).ShouldBeEmpty();

        await Permit(scene, 20);
        var stricter = await Exceeded(scene);
        stricter.Select(each => each.Limit).ShouldBe(["20", "20"]);
        var change = (await Changes(scene)).ShouldHaveSingleItem();
        (change.State, change.Orders.Count).ShouldBe((VerdictChangeState.Open, 1));
        change.Lines.ShouldContain(line => line.Before.EndsWith("（限值30）") && line.After.EndsWith("（限值20）"));
        (await officer.Box("todo")).ShouldContain(change.Id);
        (await scene.Order(officer)).GetProperty("occurrences").EnumerateArray().Single().Text("verdictId").ShouldBe(stricter[1].Id);

        // The end of the permit says nothing new about the days before it.
        await Permit(scene, 20, until: "2026-11-20");
        (await Exceeded(scene)).ShouldBe(stricter);

        await Permit(scene, 50);
        (await Exceeded(scene)).ShouldBeEmpty();
        (await Changes(scene)).Count.ShouldBe(2);
        host.Clock.Advance(TimeSpan.FromDays(2));
        (await scene.Check(officer, "uphold").Code()).ShouldBe("verdicts-gone");
    }

    [Fact]
    public async Task Verdicts_go_with_their_last_limit_and_come_back_with_the_next()
    {
        var scene = await Judged();
        await scene.Run<FollowLimits>();
        await Permit(scene, null);
        (await Exceeded(scene)).ShouldBeEmpty();
        (await Changes(scene)).ShouldHaveSingleItem().Summary.ShouldContain("1项不再超标");
        await Permit(scene, 40);
        await scene.Run<JudgeWaiting>();
        (await Exceeded(scene)).ShouldHaveSingleItem().Limit.ShouldBe("40");
    }

    [Fact]
    public async Task A_limit_that_was_changed_before_the_upgrade_is_found_by_its_verdicts()
    {
        var scene = await Judged();
        await Permit(scene, 50);
        (await Exceeded(scene)).ShouldBeEmpty();
        (await Changes(scene)).ShouldHaveSingleItem().Cause.ShouldBe("限值变更后重新判定");
    }
}

/// <summary>An uploaded amendment holds for the whole installation, so it has a host of its own.</summary>
[Trait("run", "full")]
public sealed class AmendedStandardOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task An_amendment_judges_the_days_from_its_first_on_again()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 25, day: 17);
        scene.Dust(8, 25);
        await scene.Judge();
        await scene.Run<FollowLimits>();
        using var engineer = await host.As(Role.MonitoringEngineer);
        using var legal = await host.As(Role.LegalReviewer);
        const string sheet = """
            标准号,标准名称,发布机关,施行日期,类别,介质,因子,均值,限值,单位,表号,基准氧含量（%）
            GB 4915-2013,水泥工业大气污染物排放标准,生态环境部,2026-11-18,水泥窑及窑尾余热利用系统,废气,颗粒物,小时均值,20,mg/m3,表1,10
            """;
        await engineer.PostAsync($"/api/imports/batches/{(await Lists.Upload(engineer, "emission-standard", sheet)).Id()}/take", null).Done();
        var draft = (await legal.Read("/api/rule-drafts")).Each("items", "id").Single();
        await legal.PostAsJsonAsync($"/api/rule-drafts/{draft}/enact", new { version = 1, reason = "与修改单一致" }).Done();
        await scene.Run<FollowLimits>();
        (await engineer.Read("/api/verdict-changes")).Each("items", "day").ShouldBe(["2026-11-18"]);
        (await scene.Order(engineer)).Text("state").ShouldBe("issued");
    }
}

[Trait("run", "full")]
public sealed class ChangedLimitsOnSqlite(SqliteHost host) : ChangedLimitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ChangedLimitsOnPostgres(PostgresHost host) : ChangedLimitTests(host), IClassFixture<PostgresHost>;
