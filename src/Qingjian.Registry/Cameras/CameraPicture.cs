namespace Qingjian.Registry.Cameras;

/// <summary>What a camera saw when something happened, or why that is not known.</summary>
internal sealed class CameraPicture : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>Id of what happened, e.g. of an alarm.</summary>
    public required string ObjectId { get; init; }

    /// <summary>Name of the camera.</summary>
    public required string Camera { get; init; }

    /// <summary>The address from which the picture is fetched.</summary>
    public required string Address { get; init; }

    /// <summary>When it was asked for.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>When the fetch began; null until then. It is tried only once, because a later picture would show something else.</summary>
    public DateTimeOffset? TriedAt { get; set; }
    public string? FileId { get; set; }

    /// <summary>Why there is no picture; empty when there is.</summary>
    public string Fault { get; set; } = "尚未获取到图片";
}
