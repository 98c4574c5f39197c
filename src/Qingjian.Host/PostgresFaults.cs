using Npgsql;

namespace Qingjian.Host;

/// <summary>Explains a PostgreSQL failure at startup, and what to do about it.</summary>
internal static class PostgresFaults
{
    /// <returns>A Chinese sentence.</returns>
    public static string Describe(NpgsqlException fault) =>
        PostgresServers.IsUnverified(fault)
            ? $"无法确认另一台机器上的 PostgreSQL 的身份（{fault.Message}）。请为它启用 SSL，再在 Storage:ConnectionString 里加上 "
                + "Channel Binding=Require（密码须以 scram-sha-256 方式验证），或者加上 Root Certificate=签发它的证书的文件（证书须写有 Host 里的地址）。"
        : fault is not PostgresException serverError
            ? $"连不上 PostgreSQL（{fault.Message}）。请检查它是否已启动，以及 Storage:ConnectionString 里的地址和端口。"
        : serverError.SqlState switch
        {
            PostgresErrorCodes.InvalidPassword => "PostgreSQL 不接受这个用户名或密码。请检查 Storage:ConnectionString 里的 Username 和 Password。",
            PostgresErrorCodes.InvalidAuthorizationSpecification =>
                $"PostgreSQL 不让这个用户连接（{serverError.MessageText}）。请检查 Storage:ConnectionString 里的 Username，以及 PostgreSQL 的 pg_hba.conf。",
            PostgresErrorCodes.InvalidCatalogName =>
                $"PostgreSQL 里没有这个数据库（{serverError.MessageText}）。请先建立它（CREATE DATABASE 库名 OWNER 用户名 TEMPLATE template0 ENCODING 'UTF8';），或改正 Storage:ConnectionString 里的 Database。",
            PostgresErrorCodes.InsufficientPrivilege =>
                $"PostgreSQL 用户的权限不够（{serverError.MessageText}）。请让它拥有这个数据库：ALTER DATABASE 库名 OWNER TO 用户名;",
            PostgresErrorCodes.TooManyConnections => "PostgreSQL 的连接已经用完。请关闭不用的连接，或提高 max_connections。",
            PostgresErrorCodes.CannotConnectNow => "PostgreSQL 正在启动、恢复或停止。请稍后再启动清鉴。",
            PostgresErrorCodes.ReadOnlySqlTransaction => "这个 PostgreSQL 是只读的（可能是备机）。请在 Storage:ConnectionString 里写主机的地址。",
            PostgresErrorCodes.UntranslatableCharacter => "这个 PostgreSQL 数据库的编码存不了中文。请用 ENCODING 'UTF8' 建立数据库。",
            PostgresErrorCodes.DiskFull => "PostgreSQL 所在的磁盘已满。请腾出空间后再启动。",
            _ => $"PostgreSQL 报错（{serverError.SqlState}：{serverError.MessageText}）。请查看 PostgreSQL 的日志。",
        };
}
