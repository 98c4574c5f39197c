using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Released;

/// <summary>The migrations that came after a release. One that changes an empty table passes every test, whatever it would do to a bureau's rows.</summary>
internal static class LaterMigrations
{
    /// <summary>A line for each table without rows that a later migration changes or reads.</summary>
    public static List<string> OnEmptyTables(StoredRows released, StorageKind kind)
    {
        var ran = released.Values("platform_migration", "digest").ToHashSet();
        var files = Directory
            .GetDirectories(Path.Combine(HostFixture.Repository, "src"))
            .SelectMany(project => SqlFiles.In(Path.Combine(project, "Migrations"), kind))
            .Select(file => (Name: Path.GetRelativePath(HostFixture.Repository, file), Sql: File.ReadAllText(file)))
            .ToLookup(file => ran.Contains(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(file.Sql)))));
        files[true].Count().ShouldBeGreaterThanOrEqualTo(ran.Count, "each migration that the released program ran lies unchanged in src/*/Migrations");
        return [.. files[false].SelectMany(file => Touched(file.Sql).Intersect(released.Empty).Select(table => $"{file.Name}: {table}"))];
    }

    /// <summary>The names in a migration, but for those places where the rows of a table cannot matter: a reference to it, an index that is not
    /// unique, the table on which a trigger is put, and the one to which it adds a row.</summary>
    public static IEnumerable<string> Touched(string sql)
    {
        var bare = Regex.Replace(sql, @"--.*|/\*[\s\S]*?\*/|'[^']*'", " ").ToLowerInvariant();
        const string harmless = @"\breferences\s+\w+|\bcreate\s+index\b[^;]*|\bcreate\s+trigger\b[^;]*?\bon\s+\w+(\s+begin\s+insert\s+into\s+\w+)?";
        return Regex.Matches(Regex.Replace(bare, harmless, " "), @"\w+").Select(name => name.Value);
    }
}
