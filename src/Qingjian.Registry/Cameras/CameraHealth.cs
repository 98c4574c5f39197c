namespace Qingjian.Registry.Cameras;

/// <summary>What the inspections of a camera's stream and picture found, and whether people know of a fault.</summary>
internal sealed class CameraHealth : IDivisionScoped, IOfEnterprise, IVersioned
{
    /// <summary>Id of the entry.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>The <see cref="Camera.Stamp"/> that was inspected.</summary>
    public string Stamp { get; set; } = "";
    public DateTimeOffset InspectedAt { get; set; }

    /// <summary>The video codec as the stream names it; null unless the stream granted access when it last answered.</summary>
    public string? Codec { get; set; }

    /// <summary>The stream has B-frames, which WebRTC cannot carry.</summary>
    public bool Reordered { get; set; }

    /// <summary>Why no picture could be inspected; empty when one was.</summary>
    public string PictureFault { get; set; } = "";

    /// <summary>The last picture that differed from the one before, as a grey thumbnail in Base64.</summary>
    public string? Thumbnail { get; set; }
    public PictureKind Seen { get; set; }
    public DateTimeOffset SeenSince { get; set; }

    /// <summary>The picture has been wrong for long enough to count as a fault.</summary>
    public bool Confirmed { get; set; }

    /// <summary>When people were notified of the present fault; null while there is no fault, or it is too short.</summary>
    public DateTimeOffset? ToldAt { get; set; }

    /// <summary>What an officer did about the present fault. It takes the camera out of the inbox.</summary>
    public string? Note { get; set; }
    public long Version { get; set; }
}
