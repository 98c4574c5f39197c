using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>留存录像: a part of a camera's recording that is kept as evidence, or why there is none.</summary>
internal sealed class CameraClip : IDivisionScoped, IOfEnterprise, IVersioned
{
    private const string WaitingRemark = "正在截取，请稍候";

    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string CameraId { get; init; }

    /// <summary>Name of the camera.</summary>
    public required string Camera { get; init; }
    public string? OutletId { get; init; }
    public ClipCause Cause { get; init; }
    public required string EventKey { get; init; }
    public required string Reason { get; set; }

    /// <summary>The middle of the requested period; matters find the clip by this time.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The start of the requested period; once there is a file, the start of the period that it covers.</summary>
    public DateTimeOffset FromAt { get; set; }
    public DateTimeOffset ToAt { get; set; }
    public DateTimeOffset AskedAt { get; set; }
    public required string AskedBy { get; set; }

    /// <summary>Null while it waits to be cut.</summary>
    public DateTimeOffset? DoneAt { get; set; }
    public string? FileId { get; set; }
    public string? Sha256 { get; set; }
    public long Size { get; set; }

    /// <summary>Why there is no file, or what the file lacks.</summary>
    public string Remark { get; set; } = WaitingRemark;
    public long Version { get; set; }

    public void AskAgain(string reason, string by, DateTimeOffset at) => (Reason, AskedBy, AskedAt, DoneAt, Remark) = (reason, by, at, null, WaitingRemark);

    public string DescribePeriod()
    {
        var (from, to) = (BeijingTime.ClockOf(FromAt), BeijingTime.ClockOf(ToAt));
        return $"{from:yyyy年M月d日H时mm分ss秒}至{(to.Date > from.Date ? "次日" : "")}{to:H时mm分ss秒}";
    }
}
