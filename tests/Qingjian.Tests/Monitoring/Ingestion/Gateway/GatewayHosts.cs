using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>Monitors registered through the interface, and loggers on the host's own gateway port. It is 2026-11-18 10:00 there.</summary>
internal static class GatewayHosts
{
    private static int number;

    public static string NextMn() => $"0A0000A8900016F0{Interlocked.Increment(ref number):X8}";

    public static object Form(string mn, string? key = null, long version = 0) =>
        new
        {
            mn,
            name = "一号数采仪",
            password = version == 0 ? "123456" : null,
            edition = "auto",
            medium = "air",
            systemType = "31",
            crcMode = "standard",
            acceptWrongLength = false,
            acceptWrongPassword = false,
            rtdInterval = 60,
            minInterval = 10,
            dataTimeIsPeriodEnd = false,
            state = "active",
            successorId = (string?)null,
            maker = "",
            model = "",
            version,
            key,
        };

    /// <summary>An enterprise with one outlet and one logger; ids of all three and the MN.</summary>
    public static async Task<(string Enterprise, string Outlet, string Monitor, string Mn)> NewMonitor(
        this HostFixture host,
        HttpClient engineer,
        string? key = null,
        string? mn = null,
        bool? keyShared = false
    )
    {
        mn ??= NextMn();
        var enterprise = await engineer.NewEnterprise($"网关测试{mn[^6..]}有限公司");
        var (outlet, monitor) = await host.Equip(engineer, enterprise, mn, key, keyShared: keyShared);
        return (enterprise, outlet, monitor, mn);
    }

    /// <summary>Gives an enterprise an outlet with a logger; ids of both.</summary>
    public static async Task<(string Outlet, string Monitor)> Equip(
        this HostFixture host,
        HttpClient engineer,
        string enterprise,
        string mn,
        string? key = null,
        string code = "DA001",
        bool? keyShared = false
    )
    {
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{enterprise}/outlets", RegistryHosts.Outlet(code)).Done()).Id();
        var monitor = (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{enterprise}/monitors",
                    new
                    {
                        monitor = Form(mn, key),
                        outletId = outlet,
                        from = "2026-01-01",
                    }
                )
                .Done()
        ).Id();
        await host.Services.GetRequiredService<IStations>().Reload(default);
        if (key is not null && keyShared is not null)
            await engineer.PostAsJsonAsync("/api/logger-keys/sharing", new { ids = new[] { monitor }, shared = keyShared }).Done();
        return (outlet, monitor);
    }

    public static TestLogger Logger(this HostFixture host) => new(host.Services.GetRequiredService<GatewayService>().Port);

    /// <summary>Waits until what has been stored raw has become readings.</summary>
    public static void Settle(this HostFixture host)
    {
        var gateway = host.Services.GetRequiredService<GatewayService>();
        SpinWait.SpinUntil(() => gateway.Backlog == 0, TimeSpan.FromMinutes(1));
    }

    public static void AnswerCommandsWithin(this HostFixture host, TimeSpan time) =>
        host.Services.GetRequiredService<IOptions<GatewayOptions>>().Value.CommandWithin = time;

    public static async Task<JsonElement> Until(Func<Task<JsonElement>> look, Func<JsonElement, bool> good)
    {
        var until = Environment.TickCount64 + 60_000;
        while (true)
        {
            var seen = await look();
            if (good(seen) || Environment.TickCount64 > until)
                return seen;
            await Task.Delay(100);
        }
    }
}
