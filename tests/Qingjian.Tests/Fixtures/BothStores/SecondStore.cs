using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>The empty database on PostgreSQL that gets the queries of all stories, one at a time.</summary>
internal static class SecondStore
{
    private static readonly Lazy<Task<MainDatabase>> House = new(Open);
    private static readonly SemaphoreSlim Free = new(1);
    private static readonly Dictionary<Type, DbContextOptions> Known = [];

    /// <summary>Waits until nobody else is querying; disposing releases the lock.</summary>
    public static async Task<IDisposable> Turn()
    {
        await Free.WaitAsync();
        return new Taken();
    }

    /// <summary>The options that point a context of this type at this database, as the program would. Call while holding the lock.</summary>
    public static async Task<DbContextOptions> OptionsOf(Type context)
    {
        if (Known.TryGetValue(context, out var known))
            return known;
        var builder = (DbContextOptionsBuilder)Activator.CreateInstance(typeof(DbContextOptionsBuilder<>).MakeGenericType(context))!;
        (await House.Value).Configure(builder);
        return Known[context] = builder.Options;
    }

    private static async Task<MainDatabase> Open()
    {
        // Nothing is written there.
        var folder = AppContext.BaseDirectory;
        var database = await PreparedInstallation.Copy(StorageKind.Postgres, folder);
        return new(
            Options.Create(
                new StorageOptions
                {
                    Kind = StorageKind.Postgres,
                    Folder = folder,
                    ConnectionString = database,
                }
            )
        );
    }

    private sealed class Taken : IDisposable
    {
        public void Dispose() => Free.Release();
    }
}
