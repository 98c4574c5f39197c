using System.Linq.Expressions;
using System.Reflection;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.DependencyInjection;

#pragma warning disable EF9100 // Experimental: a change of Entity Framework would break the build of the tests, and not the program.

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>Stands between a host on SQLite and its database: each query that Entity Framework compiles there becomes a <see cref="Question"/> to
/// PostgreSQL too. So a story is lived once, and both stores answer all that it asks.</summary>
internal sealed class AskingBoth(DatabaseDependencies dependencies, RelationalDatabaseDependencies relational) : RelationalDatabase(dependencies, relational)
{
    /// <summary>Puts it into all contexts of a host.</summary>
    public static void AddTo(IServiceCollection services) => services.AddSingleton(typeof(IDbContextOptionsConfiguration<>), typeof(Within<>));

    public override Func<QueryContext, TResult> CompileQuery<TResult>(Expression query, bool async)
    {
        var own = base.CompileQuery<TResult>(query, async);
        var question = new Question(query, asked => own(asked), (db, same) => Interpreted<TResult>(db, same, async));
        return asked =>
        {
            question.Compare(asked);
            return own(asked);
        };
    }

    // It runs once or twice there, and compiling it would cost more than all the rest.
    private static Func<QueryContext, object?> Interpreted<TResult>(DbContext db, Expression query, bool async)
    {
        var translated = db.GetService<IQueryCompilationContextFactory>().Create(async).CreateQueryExecutorExpression<TResult>(query);
        var run = new Constants().VisitAndConvert(translated, null).Compile(preferInterpretation: true);
        return asked => run(asked);
    }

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
        public void Configure(IServiceProvider serviceProvider, DbContextOptionsBuilder optionsBuilder) =>
            optionsBuilder.ReplaceService<IDatabase, AskingBoth>();
    }
}
