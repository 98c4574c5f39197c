using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The open lines to one PostgreSQL server, so that they can be cut from our side. The driver has no way to do it: it cancels by asking the server,
/// so on one that has fallen silent a command waits out its time limit and that of the cancelling, and a command without a limit waits for ever.</summary>
internal sealed class PostgresConnections
{
    private const string Connector = "Npgsql.Internal.NpgsqlConnector, Npgsql";

    private readonly ConditionalWeakTable<Socket, PostgresConnections> sockets = [];

    /// <param name="connection">Just opened. Its line is forgotten by itself once it is closed.</param>
    public void Add(NpgsqlConnection connection) => sockets.TryAdd(SocketOf(ConnectorOf(connection)), this);

    /// <summary>Whoever waits on one of them gets an <see cref="NpgsqlException"/> at once.</summary>
    public void Cut()
    {
        foreach (var (socket, _) in sockets)
        {
            try
            {
                socket.Shutdown(SocketShutdown.Both);
            }
            // It has ended already.
            catch (Exception fault) when (fault is SocketException or ObjectDisposedException) { }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Connector")]
    [return: UnsafeAccessorType(Connector)]
    private static extern object ConnectorOf(NpgsqlConnection connection);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_socket")]
    private static extern ref Socket SocketOf([UnsafeAccessorType(Connector)] object connector);
}
