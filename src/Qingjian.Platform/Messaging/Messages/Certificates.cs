using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The certificates that receivers last presented. Only valid ones are accepted; the faults of the others are described in Chinese.</summary>
internal sealed class Certificates(TimeProvider clock)
{
    /// <summary>A certificate with less time left than this causes a warning.</summary>
    public static readonly TimeSpan WarningPeriod = TimeSpan.FromDays(21);

    private readonly ConcurrentDictionary<string, SeenCertificate> _seen = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="Until">The end of its validity.</param>
    /// <param name="Fault">Why it was refused; null when it was good.</param>
    internal sealed record SeenCertificate(DateTimeOffset Until, string? Fault);

    /// <summary>The certificate that a host last presented; null if none was seen yet.</summary>
    public SeenCertificate? Find(string host) => _seen.GetValueOrDefault(host);

    /// <summary>A warning about the host's certificate that needs action; null while all is well.</summary>
    public string? DescribeWarning(string host) =>
        Find(host) switch
        {
            null => null,
            { Fault: { } fault } => $"{host} 的证书{fault}",
            { Until: var until } when until - clock.GetUtcNow() < WarningPeriod =>
                $"{host} 的证书将于 {BeijingTime.DayOf(until):yyyy-MM-dd} 到期，到期后消息将无法发送。请提醒对方更换",
            _ => null,
        };

    /// <summary>Checks and records the certificate of a host while a connection to it is opened.</summary>
    public bool Accept(string host, X509Certificate? presented, SslPolicyErrors errors)
    {
        if (presented is not X509Certificate2 certificate)
            return false;
        var (from, until, now) = (certificate.NotBefore.ToUniversalTime(), new DateTimeOffset(certificate.NotAfter.ToUniversalTime()), clock.GetUtcNow());
        _seen[host] = new(
            until,
            errors == SslPolicyErrors.None ? null
                : now > until ? $"已于 {BeijingTime.DayOf(until):yyyy-MM-dd} 到期"
                : now < from ? $"自 {BeijingTime.DayOf(from):yyyy-MM-dd} 起生效，请核对本机时钟"
                : errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) ? "不是为该地址签发的"
                : "不是由本机信任的机构签发的"
        );
        return errors == SslPolicyErrors.None;
    }
}
