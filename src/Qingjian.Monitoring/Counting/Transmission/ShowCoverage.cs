using Qingjian.Judgement;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>重点排污单位联网全覆盖: how many key units must be connected, how many are, and their 传输有效率 by county or city.</summary>
internal static class ShowCoverage
{
    /// <param name="Units">Key units that work.</param>
    /// <param name="Connected">The number of those units with a logger in use that has sent data and is bound to an outlet today.</param>
    /// <param name="Missing">Names of those not connected, at most 50.</param>
    internal sealed record AreaLine(
        string Division,
        string Name,
        int Units,
        int Connected,
        decimal? Coverage,
        int Outlets,
        int OutletsConnected,
        decimal? Product,
        decimal? ProductThen,
        IReadOnlyList<Unconnected> Missing
    );

    internal sealed record Unconnected(string EnterpriseId, string Name);

    internal sealed record Coverage(AreaLine Total, IReadOnlyList<AreaLine> Areas, DateOnly From, DateOnly To, decimal Target);

    public static void Map(RouteGroupBuilder transmission) => transmission.MapGet("/coverage", Handle).Requires(Permission.ReadReadings).WithSummary("联网覆盖情况");

    private static async Task<Ok<Coverage>> Handle(
        [AsParameters] ListQuery query,
        MonitoringDb db,
        RateRows rates,
        ISources sources,
        IStations stations,
        LinkBoard links,
        IDivisions divisions,
        Rulebook book,
        CancellationToken ct,
        Word<RateLevel>? level = null
    )
    {
        var (from, to) = await ListRates.Period(query, db, ct);
        var firms = await sources.WorkingKeyUnits(query.Division, ct);
        var today = db.Today;
        var speaking = KeyUnitSet.Speaking(stations, links, today);
        var firmsSpeaking = speaking.Select(station => station.EnterpriseId).ToHashSet(StringComparer.Ordinal);
        var outletsSpeaking = speaking
            .SelectMany(station => station.Bindings)
            .Where(binding => binding.Holds(today))
            .Select(binding => binding.OutletId)
            .ToHashSet(StringComparer.Ordinal);
        var ids = firms.Select(firm => firm.Id).ToHashSet(StringComparer.Ordinal);
        var outlets = (await sources.AllOutlets(ct)).Where(outlet => ids.Contains(outlet.EnterpriseId)).ToList();
        var sums = (await rates.Sums(from, to, query.Division, ct)).Where(sum => ids.Contains(sum.EnterpriseId)).ToList();
        var byCity = level is { Value: RateLevel.City };

        AreaLine Line(string division, string name, Func<string, bool> holds)
        {
            var units = firms.Where(firm => holds(firm.Division)).ToList();
            var (mine, row) = (
                outlets.Where(outlet => holds(outlet.Division)).ToList(),
                rates.Row(division, name, null, null, null, division, sums.Where(sum => holds(sum.Division)), 1m)
            );
            var connected = units.Count(firm => firmsSpeaking.Contains(firm.Id));
            return new(
                division,
                name,
                units.Count,
                connected,
                units.Count == 0 ? null : (decimal)connected / units.Count,
                mine.Count,
                mine.Count(outlet => outletsSpeaking.Contains(outlet.Id)),
                row.Product,
                row.ProductThen,
                [
                    .. units
                        .Where(firm => !firmsSpeaking.Contains(firm.Id))
                        .OrderBy(firm => firm.Name, StringComparer.Ordinal)
                        .Take(50)
                        .Select(firm => new Unconnected(firm.Id, firm.Name)),
                ]
            );
        }

        string Area(string division) => byCity ? division[..4] + "00" : division[..6];
        return TypedResults.Ok(
            new Coverage(
                Line("000000", "合计", _ => true),
                [
                    .. firms
                        .Select(firm => Area(firm.Division))
                        .Distinct()
                        .Order(StringComparer.Ordinal)
                        .Select(area => Line(area, divisions.NameOf(area), division => Area(division) == area)),
                ],
                from,
                to,
                book.TransmissionOn(to)?.Target ?? 1m
            )
        );
    }
}
