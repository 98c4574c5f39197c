using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Health.Alarms;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

public sealed class ResentAlarmTests
{
    [Theory]
    [InlineData("备份", "系统告警")]
    [InlineData("备份已解除", "系统告警解除")]
    public void The_short_name_says_whether_the_alarm_has_ended(string number, string expected)
    {
        var channel = new MessageChannel
        {
            Id = "1",
            Kind = ChannelKind.TencentSms,
            Name = "短信",
            Settings = new(Parameters: "{简称}"),
            ChangedBy = "",
        };
        var message = PlaceMessages.CreateMessage(
            channel,
            "值班",
            "13800000000",
            new(AlarmNotifier.Kind, "red", number, "", null, []),
            "",
            DateTimeOffset.UnixEpoch,
            null
        );

        TemplateParameters.Refill(message, channel, [AlarmNotifier.Message]);

        message.Text.ShouldBe(expected);
    }
}
