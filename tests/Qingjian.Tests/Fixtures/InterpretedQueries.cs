using System.Linq.Expressions;
using System.Reflection;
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
internal class InterpretedQueries(DatabaseDependencies dependencies, RelationalDatabaseDependencies relational) : RelationalDatabase(dependencies, relational)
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
        var (run, times) = (Interpreted<TResult>(Dependencies.QueryCompilationContextFactory, query, async), 0);
        return asked =>
        {
            if (Interlocked.Increment(ref times) == Often)
                run = asked.Context.GetService<IQueryCompilationContextFactory>().Create(async).CreateQueryExecutor<TResult>(query);
            return run(asked);
        };
    }

    protected static Func<QueryContext, TResult> Interpreted<TResult>(IQueryCompilationContextFactory store, Expression query, bool async) =>
        new Constants().VisitAndConvert(store.Create(async).CreateQueryExecutorExpression<TResult>(query), null).Compile(preferInterpretation: true);

    private sealed class Constants : ExpressionVisitor
    {
        protected override Expression VisitExtension(Expression node) =>
            node is LiftableConstantExpression constant ? Expression.Constant(constant.OriginalExpression.Value, node.Type) : base.VisitExtension(node);

        // Only Entity Framework can make an assignment to a read-only field anew.
        protected override Expression VisitBinary(BinaryExpression node) =>
            node is { NodeType: ExpressionType.Assign, Left: MemberExpression { Member: FieldInfo { IsInitOnly: true } } field }
                ? ((MemberExpression)Visit(field)).Assign(Visit(node.Right))
                : base.VisitBinary(node);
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
