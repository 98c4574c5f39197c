using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Qingjian.Host.Tls;

/// <summary>Lets one port take both TLS and plain HTTP. A bookmark in plain HTTP can then lead on to TLS without a second port in any firewall.</summary>
internal static class SharedPort
{
    // The first byte of every TLS connection, and of no HTTP request.
    private const byte TlsHandshakeByte = 0x16;

    public static void UseHttpsBesidePlain(this ListenOptions port)
    {
        ConnectionDelegate? plain = null;
        port.Use(tls =>
            async connection =>
            {
                if (await PeekFirstByte(connection, port.KestrelServerOptions.Limits.RequestHeadersTimeout) is { } first)
                    await (first == TlsHandshakeByte ? tls : plain!)(connection);
            }
        );
        port.UseHttps();
        port.Use(next => plain = next);
    }

    // Returns the first byte without consuming it. Null if none arrives in time, or the server stops meanwhile.
    private static async Task<byte?> PeekFirstByte(ConnectionContext connection, TimeSpan timeout)
    {
        var closing = connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.ConnectionClosedRequested ?? CancellationToken.None;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(closing);
        limit.CancelAfter(timeout);
        try
        {
            var buffer = (await connection.Transport.Input.ReadAsync(limit.Token)).Buffer;
            byte? first = buffer.IsEmpty ? null : buffer.FirstSpan[0];
            connection.Transport.Input.AdvanceTo(buffer.Start);
            return first;
        }
        catch (Exception fault) when (fault is OperationCanceledException or IOException)
        {
            return null;
        }
    }
}
