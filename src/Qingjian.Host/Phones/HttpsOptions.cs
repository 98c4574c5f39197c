using System.ComponentModel.DataAnnotations;
using System.Net;

namespace Qingjian.Host.Phones;

/// <summary>TLS for phones on the local network, by an authority of the house's own (section <c>Https</c>).</summary>
public sealed partial class HttpsOptions : IValidatableObject
{
    /// <summary>Serves the pages over TLS beside <c>Urls</c>, and the guide that leads a phone through trusting them.</summary>
    public bool Enabled { get; set; }

    /// <summary>Host name under which phones find this machine, at most 64 characters; empty for its own name with <c>.local</c>.</summary>
    public string Name { get; set; } = "";

    /// <summary>IP address that both ports listen on.</summary>
    public string Address { get; set; } = "0.0.0.0";

    /// <summary>Port of the pages over TLS; 0 takes a free one.</summary>
    [Range(0, 65535)]
    public int Port { get; set; } = 8443;

    /// <summary>Port of the guide, in plain HTTP; 0 takes a free one.</summary>
    [Range(0, 65535)]
    public int GuidePort { get; set; } = 8081;

    internal string Host => (Name.Length > 0 ? Name : $"{Environment.MachineName.Split('.')[0]}.local").ToLowerInvariant();

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Enabled && (Host.Length > 64 || !HostName().IsMatch(Host)))
            yield return new ValidationResult(
                $"Https:Name“{Host}”不能用。请写一个带点的主机名（字母、数字和连字符，至多 64 位），例如 qingjian.local；不能写 IP 地址"
            );
        if (Enabled && !IPAddress.TryParse(Address, out _))
            yield return new ValidationResult($"Https:Address“{Address}”不是 IP 地址");
    }

    // At least two labels: an authority for a single one, such as "cn", could vouch for every name below it.
    [GeneratedRegex(@"^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z]([a-z0-9-]*[a-z0-9])?\z")]
    private static partial Regex HostName();
}
