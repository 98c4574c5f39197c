using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Assistant;
using Qingjian.Simulator.Models;

namespace Qingjian.Tests.Fixtures;

/// <summary>Connects a host to the mock of a language model.</summary>
internal static class ModelStandIn
{
    public const string Key = "key-of-the-mock";

    /// <summary>Starts a mock and switches the assistant on, until the mock is disposed.</summary>
    public static async Task<MockModel> UseModel(this HostFixture host, int atOnce = 4)
    {
        var (mock, off) = (new MockModel(), new AssistantSettings.Request(0, false, "", ""));
        host.Services.GetRequiredService<IConfiguration>()["Assistant:Networks"] = "127.0.0.1";
        // The options are read again only after a stored change.
        await Save(host, off);
        await Save(host, new(0, true, mock.Address, "mock", Key, WaitSeconds: 600, atOnce));
        mock.Closing = () => Save(host, off);
        return mock;
    }

    private static async Task Save(HostFixture host, AssistantSettings.Request request)
    {
        using var admin = await host.As(Role.SystemAdministrator, "000000");
        var version = (await admin.Read("/api/settings/assistant")).GetProperty("state").GetProperty("version").GetInt64();
        await admin.PutAsJsonAsync("/api/settings/assistant", request with { Version = version }).Done();
    }
}
