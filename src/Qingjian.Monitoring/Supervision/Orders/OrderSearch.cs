using Qingjian.Platform.Core.Search;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Orders under the one search box, by number or enterprise.</summary>
internal sealed class OrderSearch(MonitoringDb db, IIndexedIds index) : ISourceSearch
{
    public int Order => 40;
    public bool FindsMatters => true;

    public async Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadOrders))
            return [];
        var ids = await index.FindIds<SupervisionOrder>(text, ct);
        var numbered = db.Orders.AsNoTracking().Where(o => ids.Contains(o.Id)).WhereContains(new ListQuery(text), o => o.Number);
        var found = await numbered.OrderByDescending(o => o.IssuedAt).Take(max).ToListAsync(ct);
        return [.. found.Select(o => new SearchHit("督办单", o.Id, o.Number, $"{o.EnterpriseName} {o.Title}（{o.State.InChinese()}）", $"/orders/{o.Id}"))];
    }
}
