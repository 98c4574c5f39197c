using static Qingjian.Monitoring.Judging.Flags.DeviceFlagState;

namespace Qingjian.Monitoring.Judging.Flags;

internal static class DeviceFlagStateMachine
{
    public static readonly StateMachine<DeviceFlag, DeviceFlagState> Table = new StateMachine<DeviceFlag, DeviceFlagState>("device-flag", "设备自定标记")
        .UserAction<ExplainFlag, ExplainFlag.Request>(
            "explain",
            "登记含义",
            Permission.ManageMonitors,
            Transition.From(Unknown, Registered, SetAside).To(Registered)
        )
        .AllowInBulk()
        .UserAction<SetFlagAside, ReasonRequest>("set-aside", "不予登记", Permission.ManageMonitors, Transition.From(Unknown, Registered).To(SetAside));
}
