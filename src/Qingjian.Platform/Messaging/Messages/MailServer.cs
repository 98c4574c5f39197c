using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Hands a mail to the server of a channel: in plain text, with STARTTLS, or with TLS from the first byte on the ports meant for that.</summary>
internal sealed class MailServer(Certificates certificates, IOptions<MessageOptions> options)
{
    // SMTP over TLS: 465 everywhere, 994 at some Chinese hosts.
    private static readonly int[] EncryptedPorts = [465, 994];

    public static bool IsEncrypted(ChannelSettings settings) => settings.StartTls || EncryptedPorts.Contains(settings.Port);

    /// <exception cref="SslHandshakeException">The server could not be trusted.</exception>
    public async Task<DeliveryResult> Deliver(ChannelSettings settings, string password, OutsideMessage message, CancellationToken ct)
    {
        var from = MailboxAddress.Parse(settings.From);
        using var mail = new MimeMessage { Subject = $"清鉴平台提醒 {message.Number}".Trim(), MessageId = $"{message.Id}@{from.Domain}" };
        mail.From.Add(from);
        mail.To.Add(MailboxAddress.Parse(message.Address));
        mail.Body = new TextPart("plain") { Text = message.Text, ContentTransferEncoding = ContentEncoding.Base64 };
        using var server = await Open(settings, password, ct);
        try
        {
            await server.SendAsync(new SendRequest(mail), ct);
        }
        // A 5xx reply is permanent (RFC 5321, 4.2.1): no such mailbox, no right to send.
        catch (SmtpCommandException refusal)
        {
            return new($"邮件服务器未接收：{DescribeRefusal(refusal)}", Over: (int)refusal.StatusCode >= 500);
        }
        await Close(server, ct);
        return DeliveryResult.Accepted;
    }

    /// <summary>Opens a connection and closes it again, to see the certificate.</summary>
    public async Task ProbeCertificate(ChannelSettings settings, CancellationToken ct)
    {
        using var server = await Connect(settings, ct);
        await Close(server, ct);
    }

    private async Task<SmtpClient> Open(ChannelSettings settings, string password, CancellationToken ct)
    {
        var server = await Connect(settings, ct);
        try
        {
            if (settings.UserName.Length > 0)
                await server.AuthenticateAsync(settings.UserName, password, ct);
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    private async Task<SmtpClient> Connect(ChannelSettings settings, CancellationToken ct)
    {
        var server = new SmtpClient
        {
            CheckCertificateRevocation = false,
            ServerCertificateValidationCallback = (_, certificate, _, errors) => certificates.Accept(settings.Host, certificate, errors),
        };
        try
        {
            var security =
                EncryptedPorts.Contains(settings.Port) ? SecureSocketOptions.SslOnConnect
                : settings.StartTls ? SecureSocketOptions.StartTls
                : SecureSocketOptions.None;
            var connection = await options.Value.Line.Connect(settings.Host, settings.Port, listedOnly: !IsEncrypted(settings), ct);
            await server.ConnectAsync(connection, settings.Host, settings.Port, security, ct);
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    // Errors on disconnecting are ignored: an accepted mail stays accepted.
    private static async Task Close(SmtpClient server, CancellationToken ct)
    {
        try
        {
            await server.DisconnectAsync(quit: true, ct);
        }
        catch (Exception fault) when (fault is IOException or SocketException or SmtpProtocolException or SmtpCommandException or OperationCanceledException)
        { /* the mail is with the server */
        }
    }

    private static string DescribeRefusal(SmtpCommandException refusal) =>
        string.Create(CultureInfo.InvariantCulture, $"{(int)refusal.StatusCode} {FixEncoding(refusal.Message)}").Trim();

    // The library reads a reply that is not UTF-8 as Latin-1.
    private static string FixEncoding(string reply) =>
        reply.All(sign => sign <= byte.MaxValue) ? EncodedText.ReadResponse(Encoding.Latin1.GetBytes(reply)) : reply;
}
