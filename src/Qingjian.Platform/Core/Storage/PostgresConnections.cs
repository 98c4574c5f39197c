using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The open sockets to one PostgreSQL server, so that the program can shut them down. The driver cannot do this: it cancels by asking the server. On
/// an unresponsive server a command therefore waits for its own timeout and that of the cancellation, and a command without a timeout waits for ever.</summary>
internal sealed class PostgresConnections
{
    private const string ConnectorTypeName = "Npgsql.Internal.NpgsqlConnector, Npgsql";

    private readonly ConditionalWeakTable<Socket, PostgresConnections> sockets = [];

    /// <param name="connection">Just opened. Its socket is forgotten automatically once it is closed.</param>
    public void Add(NpgsqlConnection connection) => sockets.TryAdd(SocketOf(ConnectorOf(connection)), this);

    /// <summary>Shuts down all sockets. Any command waiting on one gets an <see cref="NpgsqlException"/> at once.</summary>
    public void ShutDownAll()
    {
        foreach (var (socket, _) in sockets)
        {
            try
            {
                socket.Shutdown(SocketShutdown.Both);
            }
            // The socket is already closed.
            catch (Exception fault) when (fault is SocketException or ObjectDisposedException) { }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Connector")]
    [return: UnsafeAccessorType(ConnectorTypeName)]
    private static extern object ConnectorOf(NpgsqlConnection connection);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_socket")]
    private static extern ref Socket SocketOf([UnsafeAccessorType(ConnectorTypeName)] object connector);
}
