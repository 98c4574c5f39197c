using System.ComponentModel.DataAnnotations;
using System.Net;

namespace Qingjian.Host.Tls;

/// <summary>TLS by the installation's own certificate authority (section <c>Https</c>).</summary>
public sealed partial class HttpsOptions : IValidatableObject
{
    /// <summary>Opens a further port for the network, beside those of <c>Urls</c>.</summary>
    public bool Enabled { get; set; }

    /// <summary>Host name or IPv4 address under which people reach this machine, at most 64 characters. If it is empty, each IP address of the machine serves
    /// as its own name; with <see cref="Enabled"/> the default is the machine's name with <c>.local</c>.</summary>
    public string Name { get; set; } = "";

    /// <summary>IP address that the further port listens on.</summary>
    public string Address { get; set; } = "0.0.0.0";

    /// <summary>The further port; 0 takes a free one.</summary>
    [Range(0, 65535)]
    public int Port { get; set; } = 8443;

    internal string? Host =>
        Name.Length > 0 ? Name.ToLowerInvariant()
        : Enabled ? $"{Environment.MachineName.Split('.')[0]}.local".ToLowerInvariant()
        : null;

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Host is { } host && (host.Length > 64 || !(HostName().IsMatch(host) || IsAddress(host))))
            yield return new ValidationResult(
                $"Https:Name“{host}”不能用。请写一个带点的主机名（字母、数字和连字符，至多 64 位），例如 qingjian.local，或者 IPv4 地址"
            );
        if (!IPAddress.TryParse(Address, out _))
            yield return new ValidationResult($"Https:Address“{Address}”不是 IP 地址");
    }

    // "10.5" would be read as 10.0.0.5.
    private static bool IsAddress(string host) => IPAddress.TryParse(host, out var address) && address.MapToIPv4().ToString() == host;

    // At least two labels: an authority for a single one, such as "cn", could vouch for every name below it.
    [GeneratedRegex(@"^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z]([a-z0-9-]*[a-z0-9])?\z")]
    private static partial Regex HostName();
}
