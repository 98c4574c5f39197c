using Qingjian.Registry.Places;

namespace Qingjian.Registry.Rivers;

/// <summary>上游: who discharges into the water above a place.</summary>
internal static class Upstream
{
    /// <param name="Outlet">Code and name.</param>
    /// <param name="Water">River that it belongs to.</param>
    /// <param name="Metres">From there to the place, along the water.</param>
    internal sealed record Mouth(string Outlet, string Water, int Metres);

    /// <summary>The stretches upstream of the centre of a ring, no farther than its radius; refused where no river is near.</summary>
    public static Outcome<IReadOnlyDictionary<string, RiverNetwork.Stretch>> FindStretches(Reach reach, RiverNetwork rivers) =>
        reach.Metres is not { } metres ? Refusal.OfField("river-middle", "river", "沿河上游从一个点起算，请点选圆心，请勿绘制区域。")
        : rivers.FindSpot(reach.Middle) is { } spot ? rivers.FindUpstream(spot, metres)
        : Refusal.OfField("river-none", "river", $"圆心周围{RiverNetwork.MaxOffsetMetres / 1000}公里内没有登记的河段，请点选河边的位置，或先导入河段。");

    /// <summary>For each enterprise that discharges into the stretches, its outlet nearest to the place, with the outlet's coordinate.</summary>
    public static async Task<IReadOnlyDictionary<string, (Mouth Mouth, Coordinates At)>> FindOutlets(
        IReadOnlyDictionary<string, RiverNetwork.Stretch> above,
        RiverNetwork rivers,
        RegistryDb db,
        CancellationToken ct
    )
    {
        var outlets = await db
            .Outlets.Where(o => o.Medium == Medium.Water && !o.Closed)
            .Join(db.Enterprises, o => o.EnterpriseId, e => e.Id, (o, e) => new { Outlet = o, Source = e })
            .Select(each => new
            {
                Owner = each.Source.Id,
                Name = each.Outlet.Code + " " + each.Outlet.Name,
                Longitude = each.Outlet.Latitude == null ? each.Source.Longitude : each.Outlet.Longitude,
                Latitude = each.Outlet.Latitude ?? each.Source.Latitude,
            })
            .Where(each => each.Latitude != null)
            .ToListAsync(ct);
        // A source that is a river outfall counts as its own outlet.
        outlets.AddRange(
            await db
                .Enterprises.Where(e => e.Kind == "river-outfall" && e.Latitude != null)
                .Select(e => new
                {
                    Owner = e.Id,
                    Name = "入河排污口",
                    e.Longitude,
                    e.Latitude,
                })
                .ToListAsync(ct)
        );
        return outlets
            .Select(outlet => (outlet.Owner, outlet.Name, At: new Coordinates(outlet.Longitude!.Value, outlet.Latitude!.Value)))
            .Select(outlet => (outlet.Owner, outlet.Name, outlet.At, Spot: rivers.FindSpot(outlet.At)))
            .Where(outlet => outlet.Spot is not null)
            .Select(outlet => (outlet.Owner, outlet.Name, outlet.At, outlet.Spot!.Code, Metres: rivers.MeasureDownstream(outlet.Spot, above)))
            .Where(outlet => outlet.Metres is not null)
            .GroupBy(outlet => outlet.Owner)
            .Select(same => same.MinBy(outlet => outlet.Metres))
            .ToDictionary(
                outlet => outlet.Owner,
                outlet => (new Mouth(outlet.Name, above[outlet.Code].Water, (int)Math.Round(outlet.Metres!.Value)), outlet.At)
            );
    }
}
