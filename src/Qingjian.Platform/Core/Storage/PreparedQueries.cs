using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Queries that PostgreSQL plans once for each connection.</summary>
public static class PreparedQueries
{
    private const string Tag = "prepared";

    /// <summary>Only for a very frequent query whose best plan is the same for all values, such as a look-up by key. The best plan of an access filter does
    /// depend on the values.</summary>
    public static IQueryable<T> Prepared<T>(this IQueryable<T> query) => query.TagWith(Tag);

    internal sealed class PrepareInterceptor : DbCommandInterceptor
    {
        public static PrepareInterceptor Instance { get; } = new();

        public override async ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
            DbCommand command,
            CommandEventData eventData,
            InterceptionResult<DbDataReader> result,
            CancellationToken ct = default
        )
        {
            if (command.CommandText.StartsWith($"-- {Tag}", StringComparison.Ordinal))
                await command.PrepareAsync(ct);
            return result;
        }
    }
}
