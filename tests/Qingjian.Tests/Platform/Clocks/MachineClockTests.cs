using Qingjian.Platform.Core.Clocks;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Clocks;

public sealed class MachineClockTests
{
    private readonly SettableClock clock = new(new(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8)));

    [Fact]
    public void A_clock_that_a_server_contradicts_is_in_doubt_until_it_is_right()
    {
        var installation = new MachineClock(clock, () => false);
        installation.FindDoubt().ShouldBeNull();
        installation.RecordWitness("example.test", clock.GetUtcNow().AddSeconds(40));
        installation.FindDoubt().ShouldBeNull();
        installation.RecordWitness("example.test", clock.GetUtcNow().AddMinutes(-7));
        installation.FindDoubt().ShouldNotBeNull().ToString().ShouldBe("本机时钟可能快了7分钟（example.test的时间与本机不同）");
        clock.Advance(TimeSpan.FromDays(1));
        installation.FindDoubt().ShouldBeNull();
    }

    [Fact]
    public void As_many_witnesses_for_it_or_a_time_server_clear_it()
    {
        var (set, installation) = (false, default(MachineClock));
        installation = new MachineClock(clock, () => set);
        installation.RecordWitness("多数数采仪", clock.GetUtcNow().AddHours(3));
        installation.FindDoubt().ShouldNotBeNull().ToString().ShouldContain("慢了3小时");
        set = true;
        installation.FindDoubt().ShouldBeNull();
        set = false;
        installation.RecordWitness("数据库服务器", clock.GetUtcNow());
        installation.FindDoubt().ShouldBeNull();
    }
}
