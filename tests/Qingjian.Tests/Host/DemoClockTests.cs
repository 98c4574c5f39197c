using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Host.Demo;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>Only a new demo city has a past to play, and nothing leads back into it.</summary>
public sealed class DemoClockTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-demo-clock-").FullName;
    private readonly SettableClock real = new(new DateTimeOffset(2027, 1, 2, 12, 0, 0, TimeSpan.FromHours(8)));

    public void Dispose() => Directory.Delete(folder, true);

    [Fact]
    public void It_goes_only_forward_and_stays_at_the_real_time()
    {
        var (clock, now) = (ClockWith().ShouldNotBeNull(), real.GetUtcNow());
        clock.MoveTo(DateTimeOffset.MinValue);
        clock.GetUtcNow().ShouldBe(now.AddDays(-70));
        clock.MoveTo(now.AddDays(-9));
        clock.MoveTo(now.AddDays(-10));
        clock.GetUtcNow().ShouldBe(now.AddDays(-9));
        clock.MoveTo(DateTimeOffset.MaxValue);
        clock.MoveTo(now.AddDays(-1));
        real.Advance(TimeSpan.FromHours(1));
        clock.GetUtcNow().ShouldBe(now.AddHours(1));
    }

    [Theory]
    [InlineData("house.db")]
    [InlineData("in-use")]
    public void A_folder_that_holds_anything_has_none(string file)
    {
        File.WriteAllText(Path.Combine(folder, file), "");
        ClockWith().ShouldBeNull();
    }

    [Theory]
    [InlineData("--Demo:Enabled=false")]
    [InlineData("--Storage:Kind=Postgres")]
    public void A_house_without_the_city_or_with_its_data_elsewhere_has_none(string setting) => ClockWith(setting).ShouldBeNull();

    [Fact]
    public void It_never_begins_before_the_Code()
    {
        real.SetBeijing(2026, 10, 23);
        ClockWith().ShouldBeNull();
    }

    [Fact]
    public async Task The_settings_of_a_demo_do_not_give_it_without_the_command()
    {
        await using var app = CompositionRoot.Build(["--Demo:Enabled=true", $"--Storage:Folder={folder}"]);
        app.Services.GetRequiredService<TimeProvider>().ShouldBeSameAs(TimeProvider.System);
        app.Services.GetRequiredService<ScheduleHold>().Released.IsCompleted.ShouldBeTrue();
    }

    [Fact]
    public void Only_the_command_makes_one() =>
        Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, "src", "Qingjian.Host"), "*.cs", SearchOption.AllDirectories)
            .Where(file => File.ReadAllText(file).Contains($".{nameof(DemoClock.ForFirstStart)}(", StringComparison.Ordinal))
            .Select(Path.GetFileName)
            .ShouldBe(["LiveDemo.cs"]);

    private DemoClock? ClockWith(params string[] settings) =>
        DemoClock.ForFirstStart(new ConfigurationBuilder().AddCommandLine(["--Demo:Enabled=true", $"--Storage:Folder={folder}", .. settings]).Build(), real);
}
