using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The two marks of a move from SQLite to PostgreSQL. They ensure that only one of the two databases is ever served, and never an incomplete
/// one.</summary>
public static class MoveMarks
{
    /// <summary>A schema of this name exists in the database from before the first table is created until the move is complete.</summary>
    public const string Schema = "qingjian_moving";

    /// <summary>A file of this name exists in the data folder once its SQLite files are no longer used.</summary>
    public const string MovedFileName = "moved";

    /// <summary>Whether a move into this database has begun and not ended.</summary>
    public static bool IsUnderWay(NpgsqlConnection database)
    {
        using var command = new NpgsqlCommand($"SELECT to_regnamespace('{Schema}') IS NOT NULL", database);
        return command.ExecuteScalar() is true;
    }

    /// <summary>Refuses a folder whose installation has moved.</summary>
    /// <exception cref="UnfitStoreException">The installation has moved to PostgreSQL.</exception>
    public static void EnsureNotMoved(string folder)
    {
        if (Path.Combine(folder, MovedFileName) is var mark && File.Exists(mark))
            throw new UnfitStoreException(
                $"数据目录 {folder} 中的 SQLite 数据已经迁到 PostgreSQL（{File.ReadAllText(mark).Trim()}），不能再用。"
                    + "请设置 Storage:Kind=Postgres 和 Storage:ConnectionString，数据目录不变。"
            );
    }

    internal static void EnsureMoveComplete(NpgsqlConnection database)
    {
        if (IsUnderWay(database))
            throw new UnfitStoreException("该 PostgreSQL 数据库仍在迁入，数据不全。请停止原来的系统，再运行一次 qingjian move，提示“迁移完成”之后再启动。");
    }
}
