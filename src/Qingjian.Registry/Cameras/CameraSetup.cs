using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.Cameras;

/// <summary>The account and the switches of a camera. They are not part of its entry, which the enterprise reads and exports show.</summary>
internal sealed class CameraSetup : IDivisionScoped, IOfEnterprise, IVersioned
{
    /// <summary>Id of the entry.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public string Account { get; set; } = "";

    [Encrypted("摄像机的密码", ByBox = true)]
    public string? SealedPassword { get; set; }

    /// <summary>The password may be sent by Basic authentication without TLS.</summary>
    public bool AllowsPlain { get; set; }

    /// <summary>Is new each time that a password is entered.</summary>
    public string LoginId { get; set; } = "";

    /// <summary>The stream address for which the password was entered. It is sent to no other, not even on the same machine.</summary>
    public string? Address { get; set; }

    /// <summary>The picture address for which the password was entered. It is sent to no other picture address.</summary>
    public string? Snapshot { get; set; }

    /// <summary>When recording was switched on; null while the camera is not to be recorded.</summary>
    public DateTimeOffset? RecordsSince { get; set; }

    /// <summary>The stream address for which recording was switched on. No other is recorded, because the enterprise can change the address.</summary>
    public string? RecordedAddress { get; set; }

    /// <summary>A dark or still picture is normal here, as in an unlit room.</summary>
    public bool PictureIgnored { get; set; }
    public long Version { get; set; }

    /// <summary>Host and path of the recorded address. Its query is left out, since it may hold a token.</summary>
    public string? RecordedSource() => Uri.TryCreate(RecordedAddress, UriKind.Absolute, out var uri) ? uri.Authority + uri.AbsolutePath : null;
}
