using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>Stands between a host on SQLite and its database: each query that Entity Framework compiles there becomes a <see cref="Question"/> to
/// PostgreSQL too. So a story is lived once, and both stores answer all that it asks.</summary>
internal sealed class AskingBoth(DatabaseDependencies dependencies, RelationalDatabaseDependencies relational, ICurrentDbContext current)
    : InterpretedQueries(dependencies, relational, current)
{
    /// <summary>Off only in the quick run by hand. CI runs the same tests with it.</summary>
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("QINGJIAN_BOTH_STORES") != "0";

    public override Func<QueryContext, TResult> CompileQuery<TResult>(Expression query, bool async)
    {
        var own = base.CompileQuery<TResult>(query, async);
        var question = new Question(
            query,
            asked => own(asked),
            (db, same) =>
            {
                var run = Interpreted<TResult>(db, same, async);
                return asked => run(asked);
            }
        );
        return asked =>
        {
            question.Compare(asked);
            return own(asked);
        };
    }
}
