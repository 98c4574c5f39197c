using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Commits that outlive the primary. With synchronous standbys a row can be seen on the primary before any standby has it: when the wait for them
/// was cancelled, its session ended, or the server restarted. A later commit that has waited for them covers all that it saw.</summary>
internal static class PostgresCommit
{
    /// <summary>Returns when the transaction, and all that it saw, is as safe as the server makes a commit.</summary>
    /// <param name="transaction">Open.</param>
    /// <param name="wrote">Whether the transaction is sure to have changed a row. One that changed nothing would not wait for the standbys, so a message is
    /// written to the server's write-ahead log.</param>
    /// <exception cref="StoreException">The server stopped waiting for its standbys.</exception>
    public static void CommitDurably(this NpgsqlTransaction transaction, bool wrote)
    {
        var connection = transaction.Connection!;
        if (!wrote)
            using (var mark = new NpgsqlCommand("SET LOCAL client_min_messages = warning; SELECT pg_logical_emit_message(true, 'qingjian', '')", connection))
                mark.ExecuteNonQuery();
        string? warning = null;
        connection.Notice += OnNotice;
        try
        {
            transaction.Commit();
        }
        finally
        {
            connection.Notice -= OnNotice;
        }
        if (warning is not null)
            throw new StoreException($"PostgreSQL: {warning}", 0);

        // Only the severity is checked: the text is in the server's language, and a successful commit has no warning.
        void OnNotice(object sender, NpgsqlNoticeEventArgs said)
        {
            if (said.Notice.InvariantSeverity == "WARNING")
                warning = said.Notice.MessageText;
        }
    }

    /// <summary>Returns when all that was read over this connection will also be there after a fail-over.</summary>
    public static void ConfirmDurable(this NpgsqlConnection connection)
    {
        using var transaction = connection.BeginTransaction();
        transaction.CommitDurably(wrote: false);
    }

    /// <summary>A command with its parameters by position.</summary>
    public static NpgsqlCommand Command(this NpgsqlConnection connection, string sql, params object[] values)
    {
        var command = new NpgsqlCommand(sql, connection);
        foreach (var value in values)
            command.Parameters.Add(new() { Value = value });
        return command;
    }

    /// <summary>The bytes that a query finds; none where the server says that they are damaged.</summary>
    public static byte[] BytesOrEmpty(this NpgsqlConnection connection, string sql, params object[] values)
    {
        using var command = connection.Command(sql, values);
        try
        {
            return (byte[]?)command.ExecuteScalar() ?? [];
        }
        catch (PostgresException fault) when (fault.IsDamage())
        {
            connection.OpenAgain();
            return [];
        }
    }

    /// <summary>Npgsql closes a connection on which the server has reported damage.</summary>
    public static void OpenAgain(this NpgsqlConnection connection)
    {
        connection.Close();
        connection.Open();
    }
}
