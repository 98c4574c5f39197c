using static Qingjian.Monitoring.Judging.Flags.DeviceFlagState;

namespace Qingjian.Monitoring.Judging.Flags;

internal static class DeviceFlagLife
{
    public static readonly Life<DeviceFlag, DeviceFlagState> Table = new Life<DeviceFlag, DeviceFlagState>("device-flag", "设备自定标记")
        .UserAction<ExplainFlag, ExplainFlag.Request>("explain", "登记含义", Permission.ManageMonitors, Way.From(Unknown, Registered, SetAside).To(Registered))
        .Together()
        .UserAction<SetFlagAside, ReasonRequest>("set-aside", "不予登记", Permission.ManageMonitors, Way.From(Unknown, Registered).To(SetAside));
}
