using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Stations;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Sources;

/// <summary>Loggers, and their bindings to outlets.</summary>
[Drives(typeof(MonitorActions))]
public abstract class LoggerTests(HostFixture host)
{
    [Fact]
    [Trait("run", "quick")]
    public async Task A_logger_is_in_the_snapshot_at_once_with_its_outlet_and_its_password_only_there()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("联网厂");
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        await engineer
            .PostAsJsonAsync(
                $"/api/sources/{id}/monitors",
                new
                {
                    monitor = RegistryHosts.Monitor("010000a8900016f000169dc1", "pw77"),
                    outletId = outlet,
                    from = "2026-01-01",
                }
            )
            .Done();

        var stations = host.Services.GetRequiredService<IStations>();
        var station = stations.Find("010000A8900016F000169DC1"u8).ShouldNotBeNull();
        Encoding.ASCII.GetString(station.Password.Span).ShouldBe("pw77");
        station.OutletOf("a21026", new DateOnly(2026, 6, 1))!.OutletId.ShouldBe(outlet);
        station.OutletOf("a21026", new DateOnly(2025, 12, 31)).ShouldBeNull();
        stations.Find("NOBODY").ShouldBeNull();
        (await (await engineer.GetAsync($"/api/sources/{id}")).Content.ReadAsStringAsync()).ShouldNotContain("pw77");

        var (_, problem) = await engineer
            .PostAsJsonAsync(
                $"/api/sources/{id}/monitors",
                new
                {
                    monitor = RegistryHosts.Monitor("010000A8900016F000169DC1"),
                    outletId = (string?)null,
                    from = (string?)null,
                }
            )
            .Refused();
        problem.GetProperty("errors").GetProperty("mn")[0].GetString()!.ShouldContain("不能重复登记");
    }

    [Theory]
    [InlineData("YX_2019_0007", "")]
    [InlineData("a-7", "pw_6")]
    [InlineData("88888880000001", "BF470F88957588DE902D1A52")]
    [InlineData("0123456789ABCDEF0123456789ABCDEF", "123456")]
    [InlineData("GD-01.2#3", "QmFzZTY0LXBhc3N3b3JkIQ==")]
    public async Task MN_and_password_are_taken_as_real_loggers_have_them(string mn, string password)
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise($"旧设备厂{mn}");
        await engineer
            .PostAsJsonAsync(
                $"/api/sources/{id}/monitors",
                new
                {
                    monitor = RegistryHosts.Monitor(mn, password),
                    outletId = (string?)null,
                    from = (string?)null,
                }
            )
            .Done();
        var station = host.Services.GetRequiredService<IStations>().Find(Encoding.ASCII.GetBytes(mn)).ShouldNotBeNull();
        Encoding.ASCII.GetString(station.Password.Span).ShouldBe(password);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task An_act_reads_again_only_the_stations_of_its_share()
    {
        using var engineer = await host.Engineer();
        var stations = host.Services.GetRequiredService<IStations>();
        var (one, other) = (await engineer.NewEnterprise("改名的厂"), await engineer.NewEnterprise("不动的厂"));
        while (StationShares.GetShare(one) == StationShares.GetShare(other))
            other = await engineer.NewEnterprise($"不动的厂{other}");
        foreach (var id in new[] { one, other })
            await engineer.PostAsJsonAsync($"/api/sources/{id}/monitors", new { monitor = RegistryHosts.Monitor(id[..24]) }).Done();
        await stations.Refresh(default);
        var (untouched, count) = (stations.Find(other.AsSpan(0, 24)).ShouldNotBeNull(), stations.All.Count);

        await engineer.PutAsJsonAsync($"/api/sources/{one}", RegistryHosts.Enterprise("改了名的厂", version: 1)).Done();

        stations.Find(one.AsSpan(0, 24))!.EnterpriseName.ShouldBe("改了名的厂");
        (await engineer.GetStringAsync("/api/sources?q=改名的厂")).ShouldContain(one);
        (await engineer.Read($"/api/sources/{one}")).GetProperty("formerNames")[0].GetString().ShouldBe("改名的厂");
        (await host.InScope(all => all.GetRequiredService<Qingjian.Platform.Core.Http.IEnterpriseNames>().FindRenamedTo("改了名", default))).ShouldContain(one);
        await stations.Refresh(default);
        stations.Find(untouched.Mn).ShouldBeSameAs(untouched);
        await engineer.PostAsJsonAsync($"/api/sources/{one}/merge", new { intoId = other, reason = "同一家" }).Done();
        (stations.Find(one.AsSpan(0, 24))!.EnterpriseId, stations.All.Count).ShouldBe((other, count));
    }

    [Theory]
    [InlineData("A;B", "123456", "mn")]
    [InlineData("排口一号", "123456", "mn")]
    [InlineData("0123456789ABCDEF0123456789ABCDEF0", "123456", "mn")]
    [InlineData("QJ-1", "12;CN=1", "password")]
    [InlineData("QJ-2", null, "password")]
    public async Task What_no_packet_can_carry_is_named(string mn, string? password, string field)
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise($"录入厂{Guid.NewGuid():N}");
        var (status, problem) = await engineer
            .PostAsJsonAsync(
                $"/api/sources/{id}/monitors",
                new
                {
                    monitor = RegistryHosts.Monitor(mn, password),
                    outletId = (string?)null,
                    from = (string?)null,
                }
            )
            .Refused();
        status.ShouldBe(422);
        problem.GetProperty("errors").TryGetProperty(field, out _).ShouldBeTrue();
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task An_outlet_has_one_logger_of_record_for_a_factor_on_a_day_and_lists_each_of_its_loggers_once()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("多表厂");
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        var (first, second, spare, water) = (await Register("BOUND3"), await Register("BOUND1"), await Register("BOUND2"), await Register("BOUND4", "water"));
        var versions = new Dictionary<string, int>();

        // The first and the last day both belong to a binding. No codes mean all factors.
        foreach (
            var (logger, from, until, code, record, faulty) in new (string, string, string?, string?, bool, string?)[]
            {
                (first, "03-01", "03-31", "a21026", true, null),
                (second, "02-01", "03-01", "a21026", true, "from"),
                (second, "03-31", null, "a21026", true, "from"),
                (second, "03-10", "03-10", null, true, "from"),
                (second, "02-28", "02-27", "a21026", true, "until"),
                (second, "02-28", "02-28", "a21026", true, null),
                (second, "04-01", null, "a21026", true, null),
                (second, "03-01", "03-31", "a21002", true, null),
                (first, "12-01", "12-31", "a21026", true, "from"),
                (first, "03-31", "04-30", "a21026", false, "from"),
                (spare, "01-01", null, null, false, null),
                (first, "05-01", null, "a34013", true, null),
                (water, "01-01", "01-31", null, true, "outletId"),
            }
        )
        {
            var binding = new
            {
                outletId = outlet,
                codes = code?.Split(' '),
                record,
                from = $"2026-{from}",
                until = until is null ? null : $"2026-{until}",
                version = versions.GetValueOrDefault(logger, 1),
            };
            var call = engineer.PostAsJsonAsync($"/api/monitors/{logger}/bindings", binding);
            if (faulty is null)
                versions[logger] = (await call.Done()).GetProperty("version").GetInt32();
            else
            {
                var (_, problem) = await call.Refused();
                problem.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe([faulty], $"{binding}");
            }
        }

        var stations = host.Services.GetRequiredService<IStations>();
        stations.ListForOutlet(outlet).Select(station => station.Mn).ShouldBe(["BOUND1", "BOUND2", "BOUND3"]);
        stations.ListForOutlet("unknown").ShouldBeEmpty();
        stations.Find("bound4"u8).ShouldNotBeNull().MonitorId.ShouldBe(water);
        stations.Find(new byte[65]).ShouldBeNull();

        async Task<string> Register(string mn, string medium = "air") =>
            (await engineer.PostAsJsonAsync($"/api/sources/{id}/monitors", new { monitor = RegistryHosts.Monitor(mn, medium: medium) }).Done()).Id();
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_second_logger_of_record_waits_until_the_first_binding_ends()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("换表厂");
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        var first = (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{id}/monitors",
                    new
                    {
                        monitor = RegistryHosts.Monitor("010000A8900016F000169D01"),
                        outletId = outlet,
                        from = "2026-01-01",
                    }
                )
                .Done()
        ).Id();
        var second = (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{id}/monitors",
                    new
                    {
                        monitor = RegistryHosts.Monitor("010000A8900016F000169D02"),
                        outletId = (string?)null,
                        from = (string?)null,
                    }
                )
                .Done()
        ).Id();
        var bind = new
        {
            outletId = outlet,
            codes = Array.Empty<string>(),
            record = true,
            from = "2026-07-01",
            until = (string?)null,
            version = 1,
        };
        (await engineer.PostAsJsonAsync($"/api/monitors/{second}/bindings", bind).Refused()).Status.ShouldBe(422);

        var file = await engineer.GetAsync($"/api/sources/{id}").Done();
        var old = file.GetProperty("monitors").EnumerateArray().Single(m => m.GetProperty("id").GetString() == first).GetProperty("bindings")[0].Id();
        await engineer.PostAsJsonAsync($"/api/monitors/{first}/bindings/{old}/end", new { until = "2026-06-30", version = 1 }).Done();
        await engineer.PostAsJsonAsync($"/api/monitors/{second}/bindings", bind).Done();

        var end = $"/api/monitors/{first}/bindings/{old}/end";
        (await engineer.PostAsJsonAsync(end, new { until = "2026-07-05", version = 2 }).Refused()).Status.ShouldBe(422);
        var scrapped = System.Text.Json.JsonSerializer.SerializeToNode(RegistryHosts.Monitor("010000A8900016F000169D01"))!;
        (scrapped["state"], scrapped["successorId"], scrapped["lastDay"], scrapped["version"]) = ("retired", second, "2026-06-20", 2);
        await engineer.PutAsJsonAsync($"/api/monitors/{first}", scrapped).Done();
        (await SuccessorFrom()).ShouldBe("2026-06-21");
        await engineer.PostAsJsonAsync(end, new { until = "2026-07-05", version = 3 }).Done();
        (await SuccessorFrom()).ShouldBe("2026-07-06");

        async Task<string?> SuccessorFrom()
        {
            var monitors = (await engineer.GetAsync($"/api/sources/{id}").Done()).GetProperty("monitors").EnumerateArray();
            var bindings = monitors.Single(m => m.Id() == second).GetProperty("bindings").EnumerateArray().ToList();
            bindings.Count.ShouldBe(2, "it is the spare logger on the day of the change");
            return bindings.Single(b => b.GetProperty("record").GetBoolean()).GetProperty("from").GetString();
        }
    }
}

[Trait("run", "full")]
public sealed class LoggerOnSqlite(SqliteHost host) : LoggerTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class LoggerOnPostgres(PostgresHost host) : LoggerTests(host), IClassFixture<PostgresHost>;
