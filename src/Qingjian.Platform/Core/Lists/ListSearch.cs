using System.Linq.Expressions;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Lists;

/// <summary>Finds the first rows of a list that have all words. Few matches are all read and sorted. Where they are many, the first stand near the top of
/// the list, and are looked for there.</summary>
/// <param name="rows">What the list shows the caller.</param>
/// <param name="words">What each word finds.</param>
/// <param name="sorted">Puts rows in the order of the list.</param>
/// <param name="sought">The request.</param>
internal sealed class ListSearch<T>(IQueryable<T> rows, List<ListSearch<T>.Word> words, Func<IQueryable<T>, IQueryable<T>> sorted, Sought sought)
{
    /// <param name="Said">Rows that have the word in their own fields.</param>
    /// <param name="Named">Ids that it finds in another way. The list may not show them all.</param>
    internal sealed record Word(IQueryable<T>? Said, IQueryable<string>? Named)
    {
        public IQueryable<string>[] Ways { get; } = [.. new[] { Said?.Select(Id), Named }.OfType<IQueryable<string>>()];
    }

    private static Expression<Func<T, string>> Id => Listing.Ties<T>.TextId!;

    /// <param name="endsAsTyped">Null where no end of a number was typed.</param>
    public async Task<FoundIds> Find(Expression<Func<T, bool>>? endsAsTyped)
    {
        if (words.Exists(word => word.Ways.Length == 0))
            return new([], [], 0);
        var fitting = words.Select(word => word.Ways.Aggregate(Queryable.Concat)).Aggregate(Queryable.Intersect);
        // The filter of planned visits takes longer to plan than this query to run. Its ids all pass through the filtered rows below.
        var some = await fitting.EvenWithheld().Take(sought.Many).ToListAsync(sought.Stop);
        if (some.Count == 0)
            return new([], [], 0);
        if (some.Count < sought.Many)
            return await AmongFew(WithIds([.. some.Distinct()]), endsAsTyped ?? (_ => false));

        // Not by Id, whose parameter is that of the inner query.
        var all = rows.Where(thing => fitting.Contains(EF.Property<string>(thing!, nameof(Id))));
        var top = sorted(rows).Take(sought.Top);
        var ids = await First(top, all);
        var byNumber = endsAsTyped is null ? [] : await First(top.Where(endsAsTyped), (words[0].Said ?? all).Where(endsAsTyped));
        // That there are more is said only of rows that the caller may see. A row may have matched in two ways.
        var counted = sought.Many / 2 - 1;
        var total = await WithIds([.. some.Distinct()]).CountAsync(sought.Stop);
        if (total <= counted)
            total = await all.Take(counted + 1).CountAsync(sought.Stop);
        return new(ids, byNumber, Math.Min(total, counted), total > counted);
    }

    private IQueryable<T> WithIds(List<string> ids) => rows.Where(Id.Is(id => ids.Contains(id)));

    private async Task<FoundIds> AmongFew(IQueryable<T> few, Expression<Func<T, bool>> endsAsTyped)
    {
        var thing = endsAsTyped.Parameters[0];
        var pair = Expression.New(typeof(Tuple<string, bool>).GetConstructors()[0], Expression.Property(thing, nameof(Id)), endsAsTyped.Body);
        var found = await sorted(few).Select(Expression.Lambda<Func<T, Tuple<string, bool>>>(pair, thing)).ToListAsync(sought.Stop);
        return new(
            [.. found.Select(each => each.Item1).Take(sought.Most)],
            [.. found.Where(each => each.Item2).Select(each => each.Item1).Take(sought.Most)],
            found.Count
        );
    }

    private async Task<List<string>> First(IQueryable<T> top, IQueryable<T> all)
    {
        var ids = await words.Aggregate(top, Having).Select(Id).Take(sought.Most).ToListAsync(sought.Stop);
        return ids.Count == sought.Most ? ids : await sorted(all).Select(Id).Take(sought.Most).ToListAsync(sought.Stop);
    }

    // Asks row by row. Given EXISTS, PostgreSQL might read all matches first.
    private static IQueryable<T> Having(IQueryable<T> some, Word word)
    {
        var (one, other) = (word.Ways[0].WithoutSearchIndex(), word.Ways[^1].WithoutSearchIndex());
        return some.Where(thing =>
            (
                one.FirstOrDefault(id => id == EF.Property<string>(thing!, nameof(Id)))
                ?? other.FirstOrDefault(id => id == EF.Property<string>(thing!, nameof(Id)))
            ) != null
        );
    }
}
