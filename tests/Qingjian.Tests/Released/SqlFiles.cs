using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Released;

/// <summary>SQL files as migrations name them: <c>name.sql</c> for both stores, <c>name.sqlite.sql</c> and <c>name.postgres.sql</c> for one.</summary>
internal static class SqlFiles
{
    /// <summary>Those of a folder that are meant for a store, by name; none where the folder is absent.</summary>
    public static IEnumerable<string> In(string folder, StorageKind kind) =>
        (Directory.Exists(folder) ? Directory.GetFiles(folder, "*.sql") : [])
            .Where(file => !file.EndsWith(kind == StorageKind.Embedded ? ".postgres.sql" : ".sqlite.sql", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
}
