namespace Qingjian.Registry.Contract;

/// <summary>Clips of the cameras at outlets (留存录像). They are found by outlet and time, so every matter about that period has the same ones.</summary>
public interface IClips
{
    /// <summary>The outlets at which a camera records.</summary>
    Task<IReadOnlyList<RecordedOutlet>> ListRecordedOutlets(CancellationToken ct);

    /// <summary>Asks each recording camera of an outlet for a clip around a moment. The clips are cut in the background.</summary>
    /// <param name="outletId">Where.</param>
    /// <param name="cause">The kind of event.</param>
    /// <param name="eventKey">Names the event; one event is clipped once.</param>
    /// <param name="at">The middle of the clip.</param>
    /// <param name="reason">Why this moment, in Chinese.</param>
    /// <param name="ct">Cancels.</param>
    Task RequestClips(string outletId, ClipCause cause, string eventKey, DateTimeOffset at, string reason, CancellationToken ct);

    /// <summary>The clips of a period that a case takes over, oldest first: those that officers chose, and one for each camera, day and
    /// kind of event.</summary>
    Task<IReadOnlyList<KeptClip>> ListForCase(string outletId, DateTimeOffset from, DateTimeOffset until, CancellationToken ct);
}

/// <summary>Why a clip is kept.</summary>
public enum ClipCause
{
    /// <summary>A value exceeded its limit.</summary>
    [Label("超标")]
    Exceedance,

    /// <summary>A mark of the enterprise began or ended.</summary>
    [Label("数据标记")]
    Mark,

    /// <summary>An officer chose it.</summary>
    [Label("人工留存")]
    Chosen,
}

/// <param name="Since">The earliest moment of which there can be a recording.</param>
/// <param name="EventKeys">The recent events that have been clipped.</param>
public sealed record RecordedOutlet(string Id, DateTimeOffset Since, IReadOnlySet<string> EventKeys);

/// <param name="Camera">Name of the camera.</param>
/// <param name="Period">What the clip covers, in Chinese.</param>
public sealed record KeptClip(string Camera, string FileId, string Sha256, DateTimeOffset From, string Period);
