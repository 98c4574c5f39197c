using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Lists;

// Reads all rows of the list, or the ticked ones, for its export.
public sealed partial class ListDefinition<T, TRow>
{
    private async Task<Outcome<Whole>> ReadAll(Delegate from, Tabs<T> declared, string[]? ticked, ListCall call)
    {
        var (found, tabs, query) = await Find(from, declared, call);
        var ct = call.Stop;
        if (ticked is not null && found is IQueryable<T> all && RowsOf is null && Listing.Ties<T>.TextId is { } id)
            found = all.Where(id.Is(each => EF.Parameter(ticked).Contains(each)));
        switch (found)
        {
            case Refusal why:
                return why;
            case Page<T> cut:
                return new Whole(await Shown(cut.ToAll(), call));
            case IQueryable<T> rows when ToRows is null:
                return new Whole(await Narrowed(rows, query).ToAll(query, OrdersOf(query), tabs, View, ct));
            case IQueryable<T> rows when ShowsMany && Listing.Ties<T>.TextId is not null:
                var under = Narrowed(rows, query).Under(tabs, query.State);
                return new Whole(await under.ToAllDressed(query, OrdersOf(query), ExportedPart(), async some => (await Shown(some, call)).ToList(), ct));
            case IQueryable<T> rows:
                var entities = await Narrowed(rows, query).ToAll(query, OrdersOf(query), tabs, ExportedPart(), ct);
                return ShowsMany ? new Whole(await Shown([.. entities], call)) : new Whole(entities.Select(Each(call)), entities.Count);
            default:
                return new Whole(await Shown(Under(Narrowed((IEnumerable<T>)found!, query), tabs, query), call));
        }
    }

    private Expression<Func<T, T>> ExportedPart()
    {
        if (ExportReads is null)
            return entity => entity;
        // Viewing a planned visit is recorded only when the whole entity is read.
        if (ExportReads.Body is not NewExpression { Members: { } names } fields || typeof(ITellsOfTask).IsAssignableFrom(typeof(T)))
            throw new InvalidOperationException($"ExportReads of the list {Title} must make an anonymous object, of a thing that tells of no task.");
        var filled = names.Zip(fields.Arguments, (name, value) => Expression.Bind(typeof(T).GetProperty(name.Name)!, value));
        return Expression.Lambda<Func<T, T>>(Expression.MemberInit(Expression.New(typeof(T)), filled), ExportReads.Parameters);
    }

    // Keeps only the ticked rows, even for a list that the database could not filter by them.
    private static Whole Among(Whole all, string[]? ticked) =>
        ticked?.ToHashSet() is { } ids ? new(all.Rows.Where(row => ids.Contains($"{RowId!.GetValue(row)}")).ToList()) : all;

    private sealed record Whole(IEnumerable<TRow> Rows, int Count)
    {
        public Whole(IReadOnlyCollection<TRow> rows)
            : this(rows, rows.Count) { }
    }
}
