using Qingjian.Judgement;
using Qingjian.Judgement.Transmission;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>The level at which rates are grouped.</summary>
internal enum RateLevel
{
    County,
    City,
    Enterprise,
    Outlet,
}

/// <summary>传输率、有效率、传输有效率 of one division, enterprise or outlet over some days.</summary>
/// <param name="Id">Division code, enterprise id or outlet id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Owner">Enterprise of an outlet.</param>
/// <param name="Outlets">How many outlets were counted.</param>
/// <param name="Missing">Hour values due that did not come (补全).</param>
/// <param name="Product">补全: 传输有效率, share of 1; null when nothing was received.</param>
/// <param name="ProductThen">即时.</param>
/// <param name="Met">Whether the product reaches the target; null without a rate.</param>
/// <param name="Excused">Hour values among those taken out that were lost in an outage of the platform.</param>
/// <param name="DueThen">Hour values due for 即时; null for days before the program listened.</param>
internal sealed record RateRow(
    string Id,
    string Name,
    string? Owner,
    string? EnterpriseId,
    string? OutletId,
    string Division,
    string DivisionName,
    int Outlets,
    long Due,
    long Received,
    long Valid,
    long Missing,
    long Invalid,
    long TakenOut,
    decimal? Transmission,
    decimal? Validity,
    decimal? Product,
    decimal? TransmissionThen,
    decimal? ValidityThen,
    decimal? ProductThen,
    bool? Met,
    long Excused,
    long? DueThen
);

/// <summary>Sums of outlets and days: numerators and denominators are added, rates are not.</summary>
internal sealed class RateRows(MonitoringDb db, ISources sources, IDivisions divisions, Rulebook book)
{
    internal sealed record Sum(
        string OutletId,
        string EnterpriseId,
        string Division,
        TransmissionCount Now,
        TransmissionCount? Then,
        long TakenOut,
        long Excused
    );

    /// <summary>Current counts of the days, as a query that can be narrowed.</summary>
    public IQueryable<DayTransmission> QueryDays(DateOnly from, DateOnly to, string? division)
    {
        var rows = db.DayTransmissions.AsNoTracking().Where(row => row.SupersededAt == null && row.Day >= from && row.Day <= to);
        if (string.IsNullOrEmpty(division))
            return rows;
        var area = DivisionScope.Prefix(division);
        return rows.Where(row => row.Division.StartsWith(area));
    }

    /// <summary>One sum for each outlet.</summary>
    public async Task<List<Sum>> SumByOutlet(DateOnly from, DateOnly to, string? division, CancellationToken ct)
    {
        var found = await QueryDays(from, to, division)
            .GroupBy(row => new
            {
                row.OutletId,
                row.EnterpriseId,
                row.Division,
            })
            .Select(group => new
            {
                group.Key,
                Due = group.Sum(row => (long)row.Due),
                Received = group.Sum(row => (long)row.Received),
                Valid = group.Sum(row => (long)row.Valid),
                DueThen = group.Sum(row => (long?)row.DueThen),
                ReceivedThen = group.Sum(row => (long?)row.ReceivedThen),
                ValidThen = group.Sum(row => (long?)row.ValidThen),
                Known = group.Count(row => row.DueThen != null),
                TakenOut = group.Sum(row => (long)row.TakenOut),
                Excused = group.Sum(row => (long)row.Excused),
            })
            .ToListAsync(ct);
        return found.ConvertAll(row => new Sum(
            row.Key.OutletId,
            row.Key.EnterpriseId ?? "",
            row.Key.Division,
            new(row.Due, row.Received, row.Valid),
            row.Known > 0 ? new TransmissionCount(row.DueThen ?? 0, row.ReceivedThen ?? 0, row.ValidThen ?? 0) : null,
            row.TakenOut,
            row.Excused
        ));
    }

    /// <summary>Rows of a level, by name.</summary>
    public async Task<List<RateRow>> ListRows(RateLevel level, DateOnly from, DateOnly to, string? division, CancellationToken ct)
    {
        var sums = await SumByOutlet(from, to, division, ct);
        var target = book.TransmissionOn(to)?.Target ?? 1m;
        var outlets = level == RateLevel.Outlet ? await sources.LoadOutlets([.. sums.Select(sum => sum.OutletId)], ct) : null;
        var firms = level == RateLevel.Enterprise ? await sources.LoadEnterprises([.. sums.Select(sum => sum.EnterpriseId).Distinct()], ct) : null;
        return
        [
            .. sums.GroupBy(sum => GroupKeyOf(level, sum))
                .Select(group =>
                {
                    var first = group.First();
                    var outlet = outlets?.GetValueOrDefault(first.OutletId);
                    var name = level switch
                    {
                        RateLevel.Outlet => outlet is null ? "已注销的排放口" : $"{outlet.Code} {outlet.Name}",
                        RateLevel.Enterprise => firms!.GetValueOrDefault(first.EnterpriseId)?.Name ?? "已注销的企业",
                        _ => divisions.NameOf(group.Key),
                    };
                    return Row(
                        group.Key,
                        name,
                        outlet?.EnterpriseName,
                        level is RateLevel.Outlet or RateLevel.Enterprise ? first.EnterpriseId : null,
                        level == RateLevel.Outlet ? first.OutletId : null,
                        level is RateLevel.County or RateLevel.City ? group.Key : first.Division,
                        group,
                        target
                    );
                })
                .OrderBy(row => row.Name, StringComparer.Ordinal),
        ];
    }

    /// <summary>One row for a set of sums.</summary>
    public RateRow Row(string id, string name, string? owner, string? enterprise, string? outlet, string division, IEnumerable<Sum> sums, decimal target)
    {
        var all = sums.ToList();
        var completed = all.Aggregate(default(TransmissionCount), (sum, each) => sum + each.Now);
        var inTime = all.Exists(each => each.Then is not null)
            ? all.Aggregate(default(TransmissionCount), (sum, each) => sum + (each.Then ?? default))
            : (TransmissionCount?)null;
        return new(
            id,
            name,
            owner,
            enterprise,
            outlet,
            division,
            divisions.NameOf(division),
            all.Count,
            completed.Due,
            completed.Received,
            completed.Valid,
            completed.Due - completed.Received,
            completed.Received - completed.Valid,
            all.Sum(each => each.TakenOut),
            completed.Transmission,
            completed.Validity,
            completed.Product,
            inTime?.Transmission,
            inTime?.Validity,
            inTime?.Product,
            completed.Due == 0 ? null : (completed.Product ?? 0m) >= target,
            all.Sum(each => each.Excused),
            inTime?.Due
        );
    }

    private static string GroupKeyOf(RateLevel level, Sum sum) =>
        level switch
        {
            RateLevel.City => sum.Division[..4] + "00",
            RateLevel.County => sum.Division[..6],
            RateLevel.Enterprise => sum.EnterpriseId,
            _ => sum.OutletId,
        };
}
