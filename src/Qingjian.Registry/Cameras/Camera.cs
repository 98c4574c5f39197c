using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>A camera as its entry and its setup describe it.</summary>
internal sealed record Camera(HeldEntry Entry, CameraSetup? Setup, IReadOnlyList<CameraCertificate> Certificates)
{
    public const string PathPrefix = "camera-";

    public string Id => Entry.Id;
    public string Name => Entry.Answers["name"];
    public string? Address => Entry.Answers.GetValueOrDefault("address");
    public string? Snapshot => Entry.Answers.GetValueOrDefault("snapshot");

    /// <summary>The address, if it is one that can be played and recorded.</summary>
    public string? Stream => IsStream(Address) ? Address : null;
    public string? PictureAddress => Snapshot ?? Stream;
    public bool Records => Stream is not null && Setup?.RecordsSince is not null && Setup.RecordedAddress == Stream;

    /// <summary>Recording was switched on for another address than its present one.</summary>
    public bool RecordingOutdated => Setup?.RecordsSince is not null && !Records;

    /// <summary>The camera's name in the media server.</summary>
    public string Path => PathPrefix + Id;

    /// <summary>Changes with its addresses, its password and its trusted certificates.</summary>
    public string Stamp =>
        Convert.ToHexStringLower(
            SHA256.HashData(
                Encoding.UTF8.GetBytes($"{Address}\n{Snapshot}\n{Setup?.LoginId}{FindTrustedFingerprint(Address)}{FindTrustedFingerprint(Snapshot)}")
            ),
            0,
            16
        );

    /// <summary>One of its HTTPS addresses for each host.</summary>
    public IEnumerable<Uri> SecureAddresses => new[] { Address, Snapshot }.Select(ParseHttps).OfType<Uri>().DistinctBy(each => each.Authority);

    /// <summary>Whether the camera has an address for which its password was not entered.</summary>
    public bool LoginOutdated => Setup?.SealedPassword is not null && new[] { Address, Snapshot }.Any(each => each is not null && !HasLoginFor(each));

    public static bool IsStream(string? address) => address?.StartsWith("rtsp:", StringComparison.OrdinalIgnoreCase) == true;

    public bool HasLoginFor(string address) => Setup?.SealedPassword is not null && (address == Setup.Address || address == Setup.Snapshot);

    /// <summary>The fingerprint of the certificate that is trusted at an address; null for none.</summary>
    public string? FindTrustedFingerprint(string? address) => Certificates.FirstOrDefault(each => each.Host == ParseHttps(address)?.Authority)?.Fingerprint;

    private static Uri? ParseHttps(string? address) => Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Scheme == "https" ? uri : null;
}
