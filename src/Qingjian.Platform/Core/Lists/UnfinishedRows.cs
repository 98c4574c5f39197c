using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Lists;

/// <summary>The names under which every list of entities with a state machine offers its unfinished rows.</summary>
internal static class UnfinishedRows
{
    public const string Tab = "unfinished",
        LateCount = "lateStep",
        Order = "deadline";
}

/// <summary>The rows of a list on which work remains: those in a state that leads on, and those that wait for somebody now.</summary>
internal sealed class UnfinishedRows<T>
{
    private static readonly Expression<Func<T, string>> Id = Listing.TieBreaker<T>.TextId!;
    private readonly Dictionary<string, DateTimeOffset> deadlines;
    private readonly Expression<Func<T, bool>> isUnfinished;
    private readonly Expression<Func<T, bool>>? isLate;

    public UnfinishedRows(Expression<Func<T, bool>> isUnderWay, IReadOnlyList<OpenStep> steps, bool isInMemory)
    {
        var waits = HasStep(step => step.HasBegun);
        isLate = steps.Any(step => step.IsLate) ? HasStep(step => step.IsLate) : null;
        isUnfinished = waits.Update(Expression.OrElse(Expression.Invoke(isUnderWay, waits.Parameters), waits.Body), waits.Parameters);
        deadlines = steps
            .Where(step => step.DueAt is not null)
            .GroupBy(step => step.Id)
            .ToDictionary(same => same.Key, same => same.Min(step => step.DueAt!.Value));

        Expression<Func<T, bool>> HasStep(Func<OpenStep, bool> condition)
        {
            var found = steps.Where(condition).Select(step => step.Id).ToHashSet();
            List<string> ids = [.. found.Order(StringComparer.Ordinal)];
            return isInMemory ? Id.Is(id => found.Contains(id)) : Id.Is(id => EF.Parameter(ids).Contains(id));
        }
    }

    /// <summary>The tabs of a list, and one for its unfinished rows. The rows with an overdue step are counted too.</summary>
    public Tabs<T> AddTab(Tabs<T> tabs) => tabs.IsEmpty ? tabs : new WithUnfinished(tabs, isUnfinished, isLate);

    public DateTimeOffset GetDeadline(string id) => deadlines.GetValueOrDefault(id, DateTimeOffset.MaxValue);

    /// <summary>Puts the unfinished entities with a deadline first, the earliest at the top. The others keep their order.</summary>
    public List<T> SortByDeadline(List<T> entities)
    {
        var (idOf, counts) = (Id.CompileFor(entities.Count), isUnfinished.CompileFor(entities.Count));
        return [.. entities.OrderBy(entity => counts(entity) ? GetDeadline(idOf(entity)) : DateTimeOffset.MaxValue)];
    }

    /// <summary>Takes a page in the order of <see cref="SortByDeadline"/>. Only the ids of the rows with a deadline are sorted in memory.</summary>
    public async Task<Page<TView>> ToPageByDeadline<TView>(
        IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Tabs<T> tabs,
        Expression<Func<T, TView>> view,
        Func<TView, string> idOf,
        CancellationToken ct
    )
    {
        if (query.Text is not null)
            rows = await rows.NarrowToFoundIds(ct);
        var (counts, tabRows) = (await tabs.CountRows(rows, ct), rows.WhereInTab(tabs, query.State));
        var total = tabs.FindTotal(counts, query.State) ?? await tabRows.SharedCount(ct);
        List<string> knownIds = [.. deadlines.Keys];
        var dueIds = knownIds.Count == 0 ? [] : await WithIds(tabRows.Where(isUnfinished), knownIds).Select(Id).ToListAsync(ct);
        List<string> leadingIds = [.. dueIds.OrderBy(GetDeadline).ThenBy(id => id, StringComparer.Ordinal).Skip(query.Skip).Take(query.Take)];
        var items = leadingIds.Count == 0 ? [] : await WithIds(tabRows, leadingIds).Select(view).ToListAsync(ct);
        items = [.. items.OrderBy(item => leadingIds.IndexOf(idOf(item)))];
        if (leadingIds.Count < query.Take)
        {
            var others = tabRows.Where(Id.Is(id => !EF.Parameter(dueIds).Contains(id))).Sorted(query, orders);
            items.AddRange(await others.Skip(Math.Max(0, query.Skip - dueIds.Count)).Take(query.Take - leadingIds.Count).Select(view).ToListAsync(ct));
        }
        return new(items, Math.Max(total, items.Count), Math.Max(1, query.Page), query.Take, tabs.IsEmpty ? null : counts);
    }

    private static IQueryable<T> WithIds(IQueryable<T> rows, List<string> ids) => rows.Where(Id.Is(id => EF.Parameter(ids).Contains(id)));

    private sealed class WithUnfinished(Tabs<T> declared, Expression<Func<T, bool>> condition, Expression<Func<T, bool>>? isLate) : Tabs<T>
    {
        internal override bool IsEmpty => false;

        internal override Dictionary<string, int> CountInMemory(IReadOnlyList<T> rows) =>
            new(declared.CountInMemory(rows))
            {
                [UnfinishedRows.Tab] = rows.Count(condition.CompileFor(rows.Count)),
                [UnfinishedRows.LateCount] = isLate is null ? 0 : rows.Count(isLate.CompileFor(rows.Count)),
            };

        public override async Task<Dictionary<string, int>> CountRows(IQueryable<T> rows, CancellationToken ct) =>
            new(await declared.CountRows(rows, ct))
            {
                [UnfinishedRows.Tab] = await rows.Where(condition).SharedCount(ct),
                [UnfinishedRows.LateCount] = isLate is null ? 0 : await rows.Where(isLate).SharedCount(ct),
            };

        internal override int? FindTotal(IReadOnlyDictionary<string, int> counts, string? name) =>
            name == UnfinishedRows.Tab ? counts[name] : declared.FindTotal(counts, name);

        internal override Expression<Func<T, bool>>? FindCondition(string? name) => name == UnfinishedRows.Tab ? condition : declared.FindCondition(name);
    }
}
