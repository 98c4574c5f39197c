using Qingjian.Judgement.Transmission;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Overview;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Today;

/// <summary>各县区: the parts of an area side by side over 30 days. A county is compared by its enterprises, an enterprise by its outlets.</summary>
internal static class CompareAreas
{
    private const int Length = 30;

    /// <summary>What a row stands for.</summary>
    internal enum Part
    {
        Division,
        Enterprise,
        Outlet,
    }

    /// <param name="Id">Division code, or id of the enterprise or outlet.</param>
    /// <param name="Over">Hours above a limit.</param>
    /// <param name="Before">Hours above a limit in the 30 days before; null when the installation has no data for the first of those days.</param>
    /// <param name="Transmission">传输率 in percent; null when nothing was due.</param>
    /// <param name="Rates">Console address of the rates.</param>
    /// <param name="OnTime">Percent answered in time of the orders that were answered or are due; null for none.</param>
    /// <param name="Needed">Orders that asked for an answer.</param>
    internal sealed record Row(string Id, string Name, Figure Over, int? Before, decimal? Transmission, string Rates, decimal? OnTime, Figure Needed);

    /// <param name="Region">Division whose borders show the rows; null when they are no divisions.</param>
    internal sealed record Areas(Part Part, string? Region, IReadOnlyList<Row> Rows);

    private sealed record Place(string Division, string? EnterpriseId, string OutletId);

    public static void Map(RouteGroupBuilder overview) => overview.MapGet("/areas", Handle).Requires(Permission.ReadOrders).WithSummary("各地区近期的对比");

    private static Task<Ok<Areas>> Handle(
        MonitoringDb db,
        RateRows rates,
        ISources sources,
        IDivisions divisions,
        CancellationToken ct,
        string? division = null
    ) => db.Shared($"areas {division}", () => Read(db, rates, sources, divisions, division, ct), ct);

    private static async Task<Ok<Areas>> Read(MonitoringDb db, RateRows rates, ISources sources, IDivisions divisions, string? division, CancellationToken ct)
    {
        var (now, today) = (db.Now, db.Today);
        var span = new StageSpan(today.AddDays(1 - Length), today);
        var (from, before) = (BeijingTime.StartOf(span.From), BeijingTime.StartOf(span.Before));
        var area = string.IsNullOrEmpty(division) ? db.Caller.Division : DivisionScope.Prefix(division);
        var part =
            db.Caller.EnterpriseId is not null ? Part.Outlet
            : area.Length >= 6 ? Part.Enterprise
            : Part.Division;

        var hours = await db
            .Verdicts.AsNoTracking()
            .InDivision(division)
            .Where(HoursOver.IsOverLimit)
            .Where(v => v.StartAt >= before)
            .Select(v => new { Place = new Place(v.Division, v.EnterpriseId, v.OutletId), Now = v.StartAt >= from })
            .ToListAsync(ct);
        var orders = await db
            .Orders.AsNoTracking()
            .InDivision(division)
            .Where(OrderMeasures.ByKey["needed"].Counts)
            .Where(o => o.IssuedAt >= from)
            .Select(o => new
            {
                Place = new Place(o.Division, o.EnterpriseId, o.OutletId),
                // An order that may still be answered in time does not count yet.
                OnTime = o.FirstAnsweredAt == null && o.FirstDueAt >= now ? (bool?)null : o.FirstAnsweredAt != null && o.FirstAnsweredAt <= o.FirstDueAt,
            })
            .ToListAsync(ct);
        var transmissionSums = (await rates.SumByOutlet(span.From, span.To, division, ct)).ToLookup(
            sum => KeyOf(new(sum.Division, sum.EnterpriseId, sum.OutletId)),
            sum => sum.Now
        );
        var (over, needed) = (hours.ToLookup(each => KeyOf(each.Place), each => each.Now), orders.ToLookup(each => KeyOf(each.Place), each => each.OnTime));
        var comparable = await db.DayTransmissions.AsNoTracking().InDivision(division).AnyAsync(row => row.SupersededAt == null && row.Day <= span.Before, ct);
        var names = await LoadNames();
        return TypedResults.Ok(
            new Areas(
                part,
                part == Part.Division ? area.PadRight(6, '0') : null,
                [
                    .. names
                        .Select(name => Row(name.Key, name.Value))
                        .OrderByDescending(row => row.Over.Value)
                        .ThenByDescending(row => row.Needed.Value)
                        .ThenBy(row => row.Id, StringComparer.Ordinal),
                ]
            )
        );

        string KeyOf(Place place) =>
            part switch
            {
                Part.Outlet => place.OutletId,
                Part.Enterprise => place.EnterpriseId ?? "",
                _ => place.Division[..Math.Min(6, area.Length + 2)].PadRight(6, '0'),
            };

        async Task<Dictionary<string, string>> LoadNames()
        {
            if (part == Part.Division)
                return divisions.ListChildren(area.Length == 0 ? null : area.PadRight(6, '0')).ToDictionary(each => each.Code, each => each.Name);
            var rowKeys = transmissionSums
                .Select(group => group.Key)
                .Concat(over.Select(group => group.Key))
                .Concat(needed.Select(group => group.Key))
                .Distinct()
                .ToList();
            return part == Part.Enterprise
                ? (await sources.LoadEnterprises(rowKeys, ct)).ToDictionary(each => each.Key, each => each.Value.Name)
                : (await sources.LoadOutlets(rowKeys, ct)).ToDictionary(each => each.Key, each => each.Value.Name);
        }

        Row Row(string key, string name)
        {
            var sum = transmissionSums[key].Aggregate(default(TransmissionCount), (one, other) => one + other);
            var areaFilter = part switch
            {
                Part.Division => $"&division={key}",
                Part.Enterprise => $"&enterpriseId={key}",
                _ => $"&outletId={key}",
            };
            var (query, due) = (span.ToQueryString(null) + areaFilter, needed[key].OfType<bool>().ToList());
            return new(
                key,
                name,
                HoursOver.BuildFigure(over[key].Count(now => now), query),
                comparable ? over[key].Count(now => !now) : null,
                sum.Transmission is { } share ? decimal.Round(share * 100, 1) : null,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"/rates?level=outlet&from={span.From:yyyy-MM-dd}&to={span.To:yyyy-MM-dd}{(part == Part.Outlet ? "" : areaFilter)}"
                ),
                due.Count > 0 ? decimal.Round(100m * due.Count(inTime => inTime) / due.Count, 0) : null,
                OrderMeasures.BuildFigure("needed", needed[key].Count(), query)
            );
        }
    }
}
