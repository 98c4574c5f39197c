using System.ComponentModel.DataAnnotations;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>The 24-hour watch (configuration section <c>Duty</c>).</summary>
public sealed class DutyOptions
{
    /// <summary>The minutes after which subscribers are notified of an alarm that nobody has answered.</summary>
    [Range(1, 1440)]
    public int UnattendedMinutes { get; set; } = 30;
}
