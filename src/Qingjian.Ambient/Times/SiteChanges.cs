using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Times;

/// <summary>The change list is not scoped by area. The scope comes from the values that it is joined to.</summary>
internal sealed class SiteChanges(AmbientDb db) : ISiteChanges
{
    public async Task<long> FindLastPosition(CancellationToken ct) => await db.Set<SiteChange>().MaxAsync(change => (long?)change.Position, ct) ?? 0;

    public async Task<IReadOnlyList<SiteValuesChanged>> ListChanges(long after, long last, CancellationToken ct)
    {
        var changed = await (
            from change in db.Set<SiteChange>()
            where change.Position > after && change.Position <= last
            from row in db.Values.Where(each => each.SiteId == change.SiteId && each.Period == change.Period && each.At == change.At)
            orderby change.Position
            select new SiteValuesChanged(row.SiteId, row.Period, row.At, row.Measured)
        ).ToListAsync(ct);
        return changed.ConvertAll(each => each with { Time = each.Time.ToOffset(BeijingTime.Offset) });
    }
}
