using System.Collections.Concurrent;
using System.Linq.Expressions;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using SQLitePCL;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>One query of the program. PostgreSQL gets it when it is first asked, and again when SQLite first finds something by it, each time on the rows
/// that SQLite has at that moment. What changes rows or is written in SQL only has to run there.</summary>
/// <param name="query">As Entity Framework got it, with its parameters taken out.</param>
/// <param name="onSqlite">Runs it.</param>
/// <param name="compile">Compiles an expression of the same result for another context.</param>
internal sealed class Question(Expression query, Func<QueryContext, object?> onSqlite, Func<DbContext, Expression, Func<QueryContext, object?>> compile)
{
    private const int Answered = -1;

    // How often it was asked without finding anything, for each SQL that it becomes: absent parameters and the kind of caller leave conditions out.
    private readonly ConcurrentDictionary<string, int> tries = new();
    private readonly Roots roots = Roots.Of(query);
    private Func<QueryContext, object?>? onPostgres;

    /// <summary>Of the whole run: what PostgreSQL could not run or answered otherwise, in words.</summary>
    public static ConcurrentDictionary<Question, string> Differences { get; } = new();

    /// <summary>Of the whole run: all that PostgreSQL has run, and whether rows were compared.</summary>
    public static ConcurrentDictionary<Question, bool> Asked { get; } = new();

    public void Compare(QueryContext asked)
    {
        var caller = ((ModuleDb)asked.Context).Caller;
        var form = $"{caller.Role is null}{caller.EnterpriseId is null}{caller.IsOutside}{string.Concat(asked.Parameters.Values.Select(each => each is null))}";
        var tried = tries.AddOrUpdate(form, 0, (_, before) => before == Answered ? Answered : before + 1);
        // Jobs ask thousands of times and mostly find nothing.
        if (tried == Answered || (tried > 8 && !int.IsPow2(tried)) || roots.IsForSqlite)
            return;
        var seen = roots.OnlyReads ? AskSqlite(asked, evenIfEmpty: tried == 0) : null;
        if (seen is null && roots.OnlyReads)
            return;
        if (seen?.Answer.IsEmpty != true)
            tries[form] = Answered;
        // Off this thread, which may be one of the few that the runner has.
        if (!Task.Run(() => AskPostgres(asked, seen)).GetAwaiter().GetResult())
            tries[form] = tried;
    }

    private sealed record Seen(Answer Answer, string Sql, LentRows Rows);

    // On a connection of its own, so that answer and rows are of one moment and the story tracks nothing of it.
    private Seen? AskSqlite(QueryContext asked, bool evenIfEmpty)
    {
        try
        {
            using var db = Like(asked.Context, asked.Context.GetService<IDbContextOptions>());
            var line = (SqliteConnection)db.Database.GetDbConnection();
            line.Open();
            using var moment = line.BeginTransaction(deferred: true);
            db.Database.UseTransaction(moment);
            var sql = "";
            raw.sqlite3_trace(line.Handle, (object _, string statement) => sql += $"{statement}\n", null);
            try
            {
                var answer = Answer.Of(onSqlite(Same(asked, db))).GetAwaiter().GetResult();
                return (evenIfEmpty || !answer.IsEmpty) && sql is var own ? new(answer, own, LentRows.Read(line, own)) : null;
            }
            finally
            {
                raw.sqlite3_trace(line.Handle, (strdelegate_trace?)null, null);
            }
        }
        // A failure on SQLite is the story's own matter: some stories damage their database on purpose.
        catch (Exception)
        {
            return null;
        }
    }

    // False when it could not be asked with these rows or parameters.
    private async Task<bool> AskPostgres(QueryContext asked, Seen? seen)
    {
        using var turn = await SecondStore.Turn();
        try
        {
            await using var db = Like(asked.Context, await SecondStore.OptionsOf(asked.Context.GetType()));
            // It is never committed.
            await using var loan = await db.Database.BeginTransactionAsync();
            var rows = seen?.Rows ?? LentRows.None;
            if (!rows.LendTo(db.Database.GetDbConnection()))
                return false;
            onPostgres ??= compile(db, Roots.Moved(query, db));
            var answer = await Answer.Of(onPostgres(Same(asked, db)));
            Asked[this] = Asked.GetValueOrDefault(this) || (rows.Whole && seen?.Answer.IsEmpty == false);
            if (rows.Whole && seen?.Answer.DifferenceFrom(answer, seen.Sql) is { } difference)
                Differences.TryAdd(this, $"{difference}\n{seen.Sql}");
        }
        catch (Exception fault) when (LentRows.IsAboutNul(fault))
        {
            return false;
        }
        catch (Exception fault)
        {
            Differences.TryAdd(this, $"PostgreSQL fails: {fault.Message}\n{seen?.Sql ?? ExpressionPrinter.Print(query)}");
        }
        return true;
    }

    private static DbContext Like(DbContext asking, IDbContextOptions options)
    {
        var host = asking.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()!.ApplicationServiceProvider!;
        return (DbContext)ActivatorUtilities.CreateInstance(host, asking.GetType(), options, new CallerContext { Current = ((ModuleDb)asking).Caller });
    }

    private static QueryContext Same(QueryContext asked, DbContext db)
    {
        var same = db.GetService<IQueryContextFactory>().Create();
        foreach (var (name, value) in asked.Parameters)
            same.Parameters.Add(name, value);
        return same;
    }
}
