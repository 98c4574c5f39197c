using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The certificates that receivers last showed. Only good ones are accepted; what is wrong with the others is said in Chinese.</summary>
internal sealed class Certificates(TimeProvider clock)
{
    /// <summary>A certificate with fewer days left is told of ahead.</summary>
    public static readonly TimeSpan Warning = TimeSpan.FromDays(21);

    private readonly ConcurrentDictionary<string, Seen> _seen = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="Until">Last moment it holds.</param>
    /// <param name="Fault">Why it was refused; null when it was good.</param>
    internal sealed record Seen(DateTimeOffset Until, string? Fault);

    /// <summary>What a host last showed; null when nothing yet.</summary>
    public Seen? Of(string host) => _seen.GetValueOrDefault(host);

    /// <summary>What people have to do something about; null while all is well.</summary>
    public string? WarningOf(string host) =>
        Of(host) switch
        {
            null => null,
            { Fault: { } fault } => $"{host} 的证书{fault}",
            { Until: var until } when until - clock.GetUtcNow() < Warning =>
                $"{host} 的证书将于 {BeijingTime.DayOf(until):yyyy-MM-dd} 到期，到期后消息发不出去。请提醒对方更换",
            _ => null,
        };

    /// <summary>Looks at the certificate of a host while a line to it is opened.</summary>
    public bool Accept(string host, X509Certificate? shown, SslPolicyErrors errors)
    {
        if (shown is not X509Certificate2 certificate)
            return false;
        var (from, until, now) = (certificate.NotBefore.ToUniversalTime(), new DateTimeOffset(certificate.NotAfter.ToUniversalTime()), clock.GetUtcNow());
        _seen[host] = new(
            until,
            errors == SslPolicyErrors.None ? null
                : now > until ? $"已于 {BeijingTime.DayOf(until):yyyy-MM-dd} 到期"
                : now < from ? $"从 {BeijingTime.DayOf(from):yyyy-MM-dd} 才开始有效，请核对本机时钟"
                : errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) ? "不是发给这个地址的"
                : "不是由本机信任的机构签发的"
        );
        return errors == SslPolicyErrors.None;
    }
}
