using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Whether the main database was found damaged. A file in the data folder remembers it, so that a restart does not serve it again.</summary>
/// <param name="folder">The data folder.</param>
public sealed class DatabaseDamage(string folder)
{
    /// <summary>Name of the mark file. It contains the database's error message.</summary>
    public const string MarkFileName = "damaged";

    private const int Corrupt = 11,
        NotADatabase = 26;
    private readonly TaskCompletionSource found = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The answer to every request once damage is found.</summary>
    public static Refusal Refusal { get; } =
        Refusal.Of("database-damaged", "数据库已损坏，系统已停止办理和接收数据。请立即通知系统管理员从备份恢复，请勿删除原来的数据。");

    /// <summary>Completes when this program learns of damage.</summary>
    public Task Found => found.Task;

    /// <summary>True once damage is found.</summary>
    public bool IsFound => Found.IsCompleted;

    /// <summary>What SQLite finds wrong when it reads a whole file; null for nothing.</summary>
    /// <exception cref="SqliteException">The file cannot be read for another reason.</exception>
    public static string? CheckFile(string file)
    {
        try
        {
            var settings = new SqliteConnectionStringBuilder
            {
                DataSource = file,
                Mode = SqliteOpenMode.ReadWrite,
                Pooling = false,
                DefaultTimeout = 3,
            };
            using var connection = new SqliteConnection(settings.ToString());
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA quick_check(1)";
            return command.ExecuteScalar() is string finding and not "ok" ? finding : null;
        }
        catch (SqliteException fault) when (IsDamage(fault))
        {
            return fault.Message;
        }
    }

    /// <summary>Looks for the mark, and with SQLite reads the whole database.</summary>
    /// <returns>Whether it is damaged.</returns>
    public bool DetectDamage(StorageKind kind)
    {
        var file = Path.Combine(folder, "house.db");
        try
        {
            if (File.Exists(Path.Combine(folder, MarkFileName)))
                found.TrySetResult();
            else if (kind == StorageKind.Embedded && File.Exists(file) && CheckFile(file) is { } finding)
                Record(finding);
        }
        catch (SqliteException)
        {
            // A file that is locked or unreadable is not damaged. The code that opens it next reports the error.
        }
        return IsFound;
    }

    /// <summary>The database is empty, although its data folder was in use. No mark is left, since a wrong setting may be the cause.</summary>
    public void NoticeLoss() => found.TrySetResult();

    /// <summary>Whether a fault that ended a start is damage, and has left the mark for the next start.</summary>
    public bool IsMarkedBy(Exception fault)
    {
        Notice(fault);
        return IsDamage(fault) && File.Exists(Path.Combine(folder, MarkFileName));
    }

    /// <summary>Called for every failed query and commit of the modules.</summary>
    internal void Notice(Exception fault)
    {
        if (IsDamage(fault))
            Record(fault.GetBaseException().Message);
    }

    private static bool IsDamage(Exception? fault) =>
        fault
            is SqliteException { SqliteErrorCode: Corrupt or NotADatabase }
                or PostgresException { SqlState: PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted }
        || (fault is not null && IsDamage(fault.InnerException));

    private void Record(string finding)
    {
        if (!found.TrySetResult())
            return;
        try
        {
            File.WriteAllText(Path.Combine(folder, MarkFileName), finding + "\n");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // A failing disk may not store the mark. This program stops anyway.
        }
    }
}
