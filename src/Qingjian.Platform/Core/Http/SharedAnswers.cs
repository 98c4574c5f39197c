using System.Data.Common;
using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Runs a query that many people ask once, and caches the answer until one of its tables is written. If the request does not share
/// (<see cref="AnswerSharing"/>), or a query names the caller, the query is simply run. Callers must not modify the result.</summary>
public static class SharedAnswers
{
    private static readonly TimeSpan QueryAge = TimeSpan.FromMinutes(10),
        WorkAge = TimeSpan.FromMinutes(1);
    private static readonly string Nobody = NewId.Make();

    /// <summary>The caller, if the current request shares answers; otherwise null.</summary>
    public static Caller? Asker => AnswerSharing.Current?.Caller;

    /// <summary>The rows of a query, shared with all callers whose query has the same SQL and values. The query selects figures or fields, not whole entities,
    /// and does nothing to them outside the database.</summary>
    public static Task<IReadOnlyList<T>> Shared<T>(this IQueryable<T> query, CancellationToken ct) =>
        Query<IReadOnlyList<T>>(query, async () => await query.ToListAsync(ct), null, false, ct);

    /// <summary>The number of rows of a query, shared with all callers whose query has the same SQL and values.</summary>
    public static Task<int> SharedCount<T>(this IQueryable<T> rows, CancellationToken ct) =>
        Query(rows.Select(row => 1), () => rows.CountAsync(ct), null, false, ct);

    /// <summary>Shares a query that takes only rows in one state and within the caller's own area, where guest access makes no difference. Writes to rows in
    /// other states do not invalidate the answer.</summary>
    public static Task<IReadOnlyList<T>> SharedInOwnArea<T>(this IQueryable<T> query, Enum state, CancellationToken ct) =>
        Query<IReadOnlyList<T>>(
            query,
            async () => await query.ToListAsync(ct),
            async (former, written) => written($"{state}") ? await query.ToListAsync(ct) : former,
            true,
            ct
        );

    /// <summary>The result of work that runs several queries, shared with all who hold the same role in the same area. Anything that depends on the clock, or
    /// on something other than tables, may be a minute old.</summary>
    /// <param name="db">The context that the work reads.</param>
    /// <param name="question">The name of the work, and everything on which it depends except role and area.</param>
    /// <param name="work">Computes the answer.</param>
    /// <param name="ct">Cancels.</param>
    public static async Task<T> Shared<T>(this ModuleDb db, string question, Func<Task<T>> work, CancellationToken ct)
    {
        if (AnswerSharing.Current is not { Caller: var caller } request || db.Caller != caller)
            return await work();
        var reads = await Reads(request, false, ct);
        var key = $"{RolesOf(caller)} {caller.Division} {(reads.WithoutSeals ? "" : caller.PersonId)} {BeijingTime.ClockOf(db.Now).Hour} {question}";
        return await request.Kept.Of<T>(new(key, reads, WorkAge, work), ct);
    }

    /// <summary>Caches an answer that is personal to the caller and is requested repeatedly. With <paramref name="lasting"/> it is cached as long as the answer
    /// of a query.</summary>
    internal static Task<T> KeptForAsker<T>(this ModuleDb db, string question, Func<Task<T>> work, CancellationToken ct, bool lasting = false) =>
        AnswerSharing.Current is { Caller: var caller } request && db.Caller == caller
            ? request.Kept.Of<T>(
                new(
                    $"{caller.PersonId} {caller.PostId} {RolesOf(caller)} {caller.Division} {caller.OrganisationId} {db.Today:O} {question}",
                    // These queries may name the caller, so the read tracker watches for an id that nobody has.
                    new(Nobody),
                    lasting ? QueryAge : WorkAge,
                    work
                ),
                ct
            )
            : work();

    /// <summary>Counts the rows in each state that occurs. The counts are cached: after a write only the states that it touched are counted again.</summary>
    internal static Task<IReadOnlyDictionary<TState, int>> CountsBy<T, TState>(
        this IQueryable<T> rows,
        Expression<Func<T, TState>> state,
        CancellationToken ct
    )
        where TState : struct, Enum
    {
        var stored = state.Body is MemberExpression { Member.Name: TableWrites.StateProperty, Expression: ParameterExpression };
        return Query(Grouped(rows), () => Count(rows), stored && Root(rows.Expression)?.ElementType == typeof(T) ? Mend : null, false, ct);

        IQueryable<KeyValuePair<TState, int>> Grouped(IQueryable<T> some) =>
            some.GroupBy(state).Select(group => new KeyValuePair<TState, int>(group.Key, group.Count()));

        async Task<IReadOnlyDictionary<TState, int>> Count(IQueryable<T> some) => (await Grouped(some).ToListAsync(ct)).ToDictionary();

        async Task<IReadOnlyDictionary<TState, int>> Mend(IReadOnlyDictionary<TState, int> former, Func<string, bool> written)
        {
            var touched = Enum.GetValues<TState>().Where(each => written($"{each}")).ToList();
            var again = await Count(rows.Where(state.Is(each => touched.Contains(each))));
            return former.Where(each => !touched.Contains(each.Key)).Concat(again).ToDictionary();
        }
    }

    private static async Task<T> Query<T>(
        IQueryable query,
        Func<Task<T>> work,
        Func<T, Func<string, bool>, Task<T>>? mend,
        bool withoutGuests,
        CancellationToken ct
    )
    {
        if (AnswerSharing.Current is not { } request)
            return await work();
        var (outer, reads) = (TableReads.Current, await Reads(request, withoutGuests, ct));
        TableReads.Current = reads;
        await using var command = query.CreateDbCommand();
        TableReads.Current = outer;
        if (reads.IsNamedBy(command))
            return await work();
        var values = command.Parameters.Cast<DbParameter>().Select(each => each.Value is DBNull ? null : each.Value).Prepend(command.CommandText);
        var key = Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(values)));
        // If a query reads its table twice, a row in one state may affect the result for a row in another state.
        var table = Root(query.Expression)?.EntityType.GetTableName();
        var once = request.Kept.Tables(TableReads.In(command.CommandText)).Count(each => each == table) == 1;
        return await request.Kept.Of<T>(new(key, reads, QueryAge, work) { Table = once ? table : null, Mend = mend }, ct);
    }

    private static string RolesOf(Caller caller) => string.Join('+', caller.InEachPost().Select(post => post.Role));

    // Most people read no sealed case. Their queries are the same once the filter of seals names nobody.
    private static async Task<TableReads> Reads(AnswerSharing.Request request, bool withoutGuests, CancellationToken ct)
    {
        var person = request.Caller.PersonId;
        var teams = await request.Kept.Of<List<string>>(
            new("readers of seals", new(person), QueryAge, () =>
                request.Services.GetRequiredService<PlatformDb>().CaseSeals.Select(seal => seal.Readers).Distinct().ToListAsync(ct)
            ),
            ct
        );
        return new(person) { WithoutSeals = !teams.Exists(team => team.Contains($"|{person}|", StringComparison.Ordinal)), WithoutGuests = withoutGuests };
    }

    private static EntityQueryRootExpression? Root(Expression query) =>
        query is MethodCallExpression { Arguments: [var source, ..] } ? Root(source) : query as EntityQueryRootExpression;
}
