namespace Qingjian.Platform.Core.Storage;

/// <summary>The native SQLite library. Up to 3.51.2 it may damage a file when two connections commit or checkpoint at the same moment (sqlite.org, wal.html,
/// "The WAL-Reset Bug"), which our writers do; 3.50.7 and 3.44.6 have the fix as well.</summary>
internal static class SqliteLibrary
{
    private static readonly Version FirstFixed = new(3, 51, 3);
    private static readonly Version[] BackPorts = [new(3, 50, 7), new(3, 44, 6)];

    /// <summary>Refuses a library with the fault.</summary>
    /// <param name="version">As the library reports it, e.g. <c>3.53.4</c>.</param>
    /// <exception cref="UnfitStoreException">The library has the bug.</exception>
    public static void EnsureFixed(string version)
    {
        var found = Version.Parse(version);
        if (found >= FirstFixed || BackPorts.Any(port => found.Major == port.Major && found.Minor == port.Minor && found >= port))
            return;
        throw new UnfitStoreException(
            $"SQLite 库的版本是 {version}，该版本有一个会损坏数据库的错误（WAL-reset）。"
                + "请用本程序自带的 e_sqlite3 库，或换成 3.51.3 以上的版本（3.50.7、3.44.6 也可以），再启动。"
        );
    }
}
