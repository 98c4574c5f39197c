using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using static Qingjian.Platform.Running.Alarms.SystemAlarmState;

namespace Qingjian.Platform.Running.Alarms;

/// <summary>Nobody ends an alarm: it ends when its part is well.</summary>
internal static class SystemAlarmLife
{
    public static readonly Life<SystemAlarm, SystemAlarmState> Table = new Life<SystemAlarm, SystemAlarmState>("system-alarm", "系统告警")
        .UserAction<EmptyRequest>("take", "接手", Permission.ManageSettings, Way.From(Raised).To(Taken))
        .SystemAction<WidenAlarm, Trouble>("widen", "扩大", Way.From(Raised, Taken).To(Raised))
        .SystemAction<EndAlarm, EmptyRequest>("end", "解除", Way.From(Raised, Taken).To(Over));
}
