using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Health.Alarms;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Faults;
using Qingjian.Tests.Platform.Messages;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Clocks;

[Trait("run", "full")]
public sealed class ClockHoldAlarmTests(SqliteHost host) : MessageScenes(host), IClassFixture<SqliteHost>
{
    private Task Look() => Host.Services.GetRequiredService<WatchClockHold>().CheckHold(default);

    [Fact]
    public async Task A_hold_and_its_end_are_sent_as_alarms_and_no_other_message_leaves_in_between()
    {
        using var web = new WebReceiver();
        using var admin = await Host.As(Role.SystemAdministrator);
        await Texting(web, "611002", "\"code\":0");
        var channelId = await Host.InScope(all => all.GetRequiredService<PlatformDb>().Channels.Select(each => each.Id).SingleAsync());
        await Subscribe(
            admin,
            new
            {
                channelId,
                address = "13900000001",
                kinds = new[] { AlarmNotifier.Kind },
                leastLevel = "red",
            }
        );
        var right = Host.Clock.GetUtcNow();
        Host.Clock.IsSimulated = false;
        await Look();

        Host.Clock.Set(right.AddYears(1));
        await Place(new OutsideNotice("order.issued", "red", "督办1号", "611002", null, []));
        await Look();
        await Send();
        Told().ShouldBe(["【清鉴】系统告警（红色）服务器日期待确认"]);

        Host.Clock.Set(right.AddMinutes(5));
        await Look();
        await Feed.Until(() => Task.FromResult(Told().Contains("【清鉴】系统告警（红色）服务器日期待确认已解除")), "the end of the alarm");

        List<string> Told() => [.. web.Calls.Select(call => JsonElement.Parse(call.Body).Text("say").Split('，')[0])];
    }
}
