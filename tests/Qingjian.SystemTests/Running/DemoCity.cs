using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests.Running;

/// <summary>The program on a demo city without loggers, started once for the tests of a class.</summary>
public sealed class DemoCity : IAsyncLifetime
{
    private DemoFolder folder = null!;

    internal HostProcess Host { get; private set; } = null!;

    public string Address => $"http://127.0.0.1:{Host.HttpPort}";

    public async ValueTask InitializeAsync()
    {
        folder = await DemoFolder.Make();
        // As in ./run: all loggers of a simulator come from one address.
        Host = HostProcess.Start(folder.Path, Ports.Free(), ["--Demo:Enabled=true", "--Gateway:MostPerAddress=20000"]);
        await Host.Ready();
    }

    public async ValueTask DisposeAsync()
    {
        using (folder)
        await using (Host)
            (await Host.Stop()).ShouldBe(0, Host.Said);
    }
}
