using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Secrets;

namespace Qingjian.Platform.Lists;

// Answers the one search from the rows, numbers, texts and columns of the list.
public sealed partial class Register<T, TRow>
{
    /// <summary>Its rows bear the ids of things that other lists show, and further numbers by which the one search finds these.</summary>
    public bool HasOtherNumbers { get; init; }

    private static Expression<Func<T, string>> IdField => Listing.Ties<T>.TextId!;

    // A list that needs a parameter, such as the parts of one thing, is not searched.
    private SearchedList? ForSearch(Type filterType, Delegate from, Tabs<T> tabs)
    {
        if (Listing.Ties<T>.TextId is null || filterType.GetConstructors() is not [var make] || !make.GetParameters().All(each => each.HasDefaultValue))
            return null;
        var filter = make.Invoke([.. make.GetParameters().Select(each => each.DefaultValue)]);
        return new(
            typeof(T),
            HasOtherNumbers,
            sought => Search(word => Rows(new(new(word), filter, sought.Services, sought.Stop)), sought),
            async (ids, services, stop) =>
            {
                var call = new ListCall(new(), filter, services, stop);
                return await Rows(call) is { } rows ? await ColumnCipher.ForList(() => Describe(rows, ids, call, services)) : [];
            }
        );

        async Task<IQueryable<T>?> Rows(ListCall call) => (await Find(from, tabs, call)).Found is IQueryable<T> rows ? Narrowed(rows, call.Query) : null;
    }

    private async Task<FoundIds> Search(Func<string?, Task<IQueryable<T>?>> saying, Sought sought)
    {
        if (await saying(null) is not { } rows)
            return new([], [], 0);
        // A list without searched fields would let every row through.
        var searches = FiltersItself || (searched ??= Searched).Length > 0;
        var words = new List<ListSearch<T>.Word>();
        foreach (var word in sought.Words)
            words.Add(new(searches ? await saying(word) : null, sought.Named?.Invoke(word)));
        var query = new ListQuery();
        var known = OrdersOf(query);
        var search = new ListSearch<T>(rows, words, some => known.Count > 0 ? some.Sorted(query, known) : some.OrderByDescending(IdField), sought);
        return await search.Find(Numbers.Count > 0 && sought.Ending is { } end ? EndsIn(end) : null);
    }

    private Expression<Func<T, bool>> EndsIn(string end)
    {
        var (bare, written) = ($"%{Listing.Pattern(end)}", $"%{Listing.Pattern(end)}号");
#pragma warning disable CA1304, CA1311, CA1862 // The database does it, and knows no cultures.
        var each = Numbers.Select(number =>
            number.Is(value => EF.Functions.Like(value!.ToLower(), bare, "\\") || EF.Functions.Like(value!.ToLower(), written, "\\"))
        );
#pragma warning restore CA1304, CA1311, CA1862
        return Expression.Lambda<Func<T, bool>>(
            each.Select(one => ReplacingExpressionVisitor.Replace(one.Parameters[0], Thing, one.Body)).Aggregate(Expression.OrElse),
            Thing
        );
    }

    private async Task<IReadOnlyList<DescribedRow>> Describe(IQueryable<T> rows, IReadOnlyList<string> ids, ListCall call, IServiceProvider services)
    {
        var some = rows.Where(IdField.Is(id => ids.Contains(id))).OrderBy(IdField);
        var things = await some.ToListAsync(call.Stop);
        if (things.Count == 0)
            return [];
        var shown = Show is null ? await some.Select(View).ToListAsync(call.Stop) : await Shown(things, call);
        var caller = services.GetRequiredService<CallerContext>();
        // The two readings belong together row by row; where a row came or went between them, they tell no facts.
        return
        [
            .. things.Select(
                (thing, at) =>
                    new DescribedRow(
                        Compiled(IdField)(thing),
                        [.. Numbers.Select(number => Compiled(number)(thing)).OfType<string>().Where(number => number.Length > 0).Distinct()],
                        shown.Count == things.Count ? columns.FactsOf(caller.Shown(shown[at])) : []
                    )
            ),
        ];
    }
}
