using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Lists;

// Serves the global search from the rows, numbers, texts and columns of the list.
public sealed partial class ListDefinition<T, TRow>
{
    /// <summary>The list's rows carry the ids of entities that other lists show, and further numbers by which the global search finds those entities.</summary>
    public bool HasOtherNumbers { get; init; }

    private static Expression<Func<T, string>> IdField => Listing.Ties<T>.TextId!;

    // A list that needs a parameter, such as the parts of one entity, is not searched.
    private SearchedList? ForSearch(Type filterType, Delegate from, Tabs<T> tabs)
    {
        if (Listing.Ties<T>.TextId is null || filterType.GetConstructors() is not [var make] || !make.GetParameters().All(each => each.HasDefaultValue))
            return null;
        var filter = make.Invoke([.. make.GetParameters().Select(each => each.DefaultValue)]);
        return new(
            typeof(T),
            HasOtherNumbers,
            // A list without searched fields would let every row through.
            async (ids, word, services, ct) =>
                (word is null || FiltersItself || (searched ??= Searched).Length > 0) && await Rows(new(new(word), filter, services, ct)) is { } rows
                    ? await rows.WithoutSearchIndex().Where(IdField.Is(id => ids.Contains(id))).Select(IdField).ToListAsync(ct)
                    : [],
            Searched,
            async (ids, services, ct) =>
            {
                var call = new ListCall(new(), filter, services, ct);
                return await Rows(call) is { } rows ? await ColumnCipher.ForList(() => Describe(rows, ids, call, services)) : [];
            }
        );

        async Task<IQueryable<T>?> Rows(ListCall call) => (await Find(from, tabs, call)).Found is IQueryable<T> rows ? Narrowed(rows, call.Query) : null;
    }

    private async Task<IReadOnlyList<DescribedRow>> Describe(IQueryable<T> rows, IReadOnlyList<string> ids, ListCall call, IServiceProvider services)
    {
        var some = rows.Where(IdField.Is(id => ids.Contains(id))).OrderBy(IdField);
        var entities = await some.ToListAsync(call.Stop);
        if (entities.Count == 0)
            return [];
        var shown = ToRows is null ? await some.Select(View).ToListAsync(call.Stop) : await Shown(entities, call);
        var caller = services.GetRequiredService<CallerContext>();
        // The two query results are paired row by row. If a row was added or removed between the queries, no facts are returned.
        return
        [
            .. entities.Select(
                (entity, at) =>
                    new DescribedRow(
                        Compiled(IdField)(entity),
                        [.. Numbers.Select(number => Compiled(number)(entity)).OfType<string>().Where(number => number.Length > 0).Distinct()],
                        shown.Count == entities.Count ? columns.FactsOf(caller.Shown(shown[at])) : []
                    )
            ),
        ];
    }
}
