using System.Diagnostics;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>The simulator of a format is a released program: its loggers send, and its people work in every room through the interface.</summary>
/// <param name="city">A city that no other simulator has worked in.</param>
/// <param name="format">Its folder in <c>tests/released</c>.</param>
/// <param name="refusedThen">Matches the refusal that it met with its own build too.</param>
[Trait("run", "long")]
public abstract class ReleasedSimulatorTests(DemoCity city, int format, string? refusedThen = null) : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qingjian-simulator-");

    [LongFact]
    public async Task The_released_simulator_is_refused_nothing_that_it_could_do()
    {
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(Checkout.Root, $"tests/released/{format}/qj-simulator.0.1.0.nupkg"), folder.FullName);
        string[] line =
        [
            // It was built for the .NET of its day.
            "--roll-forward",
            "Major",
            folder.GetFiles("qj-simulator.dll", SearchOption.AllDirectories).Single().FullName,
            .. $"city --history-days 2 --port {city.Host.GatewayPort} --messages-port {Ports.Free()} --pages {city.Address}".Split(' '),
        ];
        using var simulator = Process.Start(new ProcessStartInfo("dotnet", line) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var (tally, refusal) = (simulator.StandardOutput.ReadToEndAsync(), FirstNewRefusal(simulator.StandardError));
        try
        {
            using var lead = await Desk.Of("zhidui", city.Host);
            await Patience.Until(
                async () => refusal.IsCompleted || (int)(await lead.Get("/api/target-lists?size=1"))["total"]! > 0,
                "the list to inspect, which its people make last",
                () => city.Host.Said
            );
            simulator.HasExited.ShouldBeFalse(refusal.IsCompleted ? await refusal : null);
        }
        finally
        {
            simulator.Kill();
        }
        (await refusal).ShouldBeNull();
        (await tally).ShouldMatch("answered [1-9]");
    }

    // It writes each refusal, and nothing else, as a line of its errors.
    private async Task<string?> FirstNewRefusal(StreamReader errors)
    {
        while (await errors.ReadLineAsync() is { } line)
            if (refusedThen is null || !Regex.IsMatch(line, refusedThen))
                return line;
        return null;
    }

    public void Dispose()
    {
        folder.Delete(true);
        GC.SuppressFinalize(this);
    }
}

public sealed class ReleasedSimulatorOfFormat2(DemoCity city) : ReleasedSimulatorTests(city, 2), IClassFixture<DemoCity>;

// Its front desk seals a record without the party's name.
public sealed class ReleasedSimulatorOfFormat3(DemoCity city) : ReleasedSimulatorTests(city, 3, "^FrontDesk failed: .*/seal"), IClassFixture<DemoCity>;
