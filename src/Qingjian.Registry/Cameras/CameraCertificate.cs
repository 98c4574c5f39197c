namespace Qingjian.Registry.Cameras;

/// <summary>A certificate that the bureau trusts for one camera at one host, whatever its issuer, name and term. It has no area of its own and is read
/// through its camera.</summary>
internal sealed class CameraCertificate
{
    public required string Id { get; init; }
    public required string CameraId { get; init; }

    /// <summary>The host, with its port unless that is the default.</summary>
    public required string Host { get; init; }

    /// <summary>Its SHA-256 in capital hexadecimal digits.</summary>
    public string Fingerprint { get; set; } = "";
}

/// <summary>A certificate that a host has shown and that is not trusted.</summary>
/// <param name="Fingerprint">Its SHA-256 in hexadecimal digits.</param>
internal sealed record UntrustedCertificate(string Host, string Fingerprint);
