using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

public sealed class SqliteRawStoreTests : RawStoreContract
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qj-raw");
    private SqliteRawStore store;

    public SqliteRawStoreTests() => store = new SqliteRawStore(folder.FullName);

    private protected override IRawStore Store => store;

    private protected override void Restart()
    {
        store.Dispose();
        store = new SqliteRawStore(folder.FullName);
    }

    private string November => Path.Combine(folder.FullName, "raw-2026-11.db");

    private protected override void ChangeSecond(string assignment)
    {
        using var file = SqliteFile.OpenForWriting(November);
        file.Run($"UPDATE chunk SET {assignment} WHERE first = 2");
    }

    private protected override void BreakPages()
    {
        store.Dispose();
        using (var file = SqliteFile.OpenForWriting(November))
            file.EmptyLog();
        var pages = File.ReadAllBytes(November).Chunk(4096).ToList();
        Array.Clear(pages.First(page => page.Skip(4).All(letter => letter == 'Z')));
        File.WriteAllBytes(November, [.. pages.SelectMany(page => page)]);
    }

    public override void Dispose()
    {
        store.Dispose();
        folder.Delete(recursive: true);
    }
}
