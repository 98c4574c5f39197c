using System.Linq.Expressions;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;

#pragma warning disable EF9100 // Experimental: a change of Entity Framework would break the build of the tests, and not the program.

namespace Qingjian.Tests.Fixtures;

/// <summary>Entity Framework makes machine code for reading the rows of each query. A run has thousands of queries and asks most of them only a few
/// times, so here that code is interpreted until its query has been asked often. The SQL is the same either way.</summary>
internal class InterpretedQueries(DatabaseDependencies dependencies, RelationalDatabaseDependencies relational, ICurrentDbContext current)
    : RelationalDatabase(dependencies, relational)
{
    private const int Often = 200;

    /// <summary>Puts it into all contexts of a host.</summary>
    public static void AddTo(IServiceCollection services) => services.AddSingleton(typeof(IDbContextOptionsConfiguration<>), typeof(Within<>));

    /// <summary>A run asks more different queries than the program keeps, and would translate the forgotten ones again.</summary>
    [ModuleInitializer]
    internal static void KeepAll()
    {
        foreach (var kind in Enum.GetValues<StorageKind>())
            MainDatabase.QueryCaches[kind] = new MemoryCache(new MemoryCacheOptions());
    }

    public override Func<QueryContext, TResult> CompileQuery<TResult>(Expression query, bool async)
    {
        var (run, times) = (Interpreted<TResult>(current.Context, query, async), 0);
        return asked =>
        {
            if (Interlocked.Increment(ref times) == Often)
                run = asked.Context.GetService<IQueryCompilationContextFactory>().Create(async).CreateQueryExecutor<TResult>(query);
            return run(asked);
        };
    }

    protected static Func<QueryContext, TResult> Interpreted<TResult>(DbContext db, Expression query, bool async)
    {
        var executor = db.GetService<IQueryCompilationContextFactory>().Create(async).CreateQueryExecutorExpression<TResult>(query);
        var inlined = db.GetService<ILiftableConstantProcessor>().InlineConstants(executor, supportsPrecompiledQuery: false);
        return ((Expression<Func<QueryContext, TResult>>)inlined).Compile(preferInterpretation: true);
    }

    private sealed class Within<TDb> : IDbContextOptionsConfiguration<TDb>
        where TDb : DbContext
    {
        public void Configure(IServiceProvider serviceProvider, DbContextOptionsBuilder optionsBuilder)
        {
            if (serviceProvider.GetRequiredService<MainDatabase>().Kind == StorageKind.Embedded && BothStores.AskingBoth.IsOn)
                optionsBuilder.ReplaceService<IDatabase, BothStores.AskingBoth>();
            else
                optionsBuilder.ReplaceService<IDatabase, InterpretedQueries>();
        }
    }
}
