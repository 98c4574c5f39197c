using Qingjian.Host.Backup;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

public sealed class HiddenInputTests
{
    [Fact]
    public void A_key_is_shown_as_stars_and_a_slip_can_be_deleted()
    {
        var keys = new Queue<ConsoleKeyInfo>(
            "\bax\b+=\r".Select(each => new ConsoleKeyInfo(each, each == '\b' ? ConsoleKey.Backspace : ConsoleKey.None, false, false, false))
        );
        using var screen = new StringWriter();
        HiddenInput.Read(keys.Dequeue, screen).ShouldBe("a+=");
        screen.ToString().ShouldBe("**\b \b**" + Environment.NewLine);
    }
}
