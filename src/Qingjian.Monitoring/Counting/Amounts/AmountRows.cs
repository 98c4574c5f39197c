using Qingjian.Judgement;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>排放量 of one factor of an outlet, enterprise or division in a year, in kg; measured and substituted apart.</summary>
/// <param name="Day">Sum of the last closed day, kg.</param>
/// <param name="Month">Sum of its month so far, kg.</param>
/// <param name="Measured">Year so far, measured, kg.</param>
/// <param name="Substituted">Year so far, substituted, kg.</param>
/// <param name="Unreplaced">Hours for which no amount may be substituted.</param>
/// <param name="Differing">Hours whose reported amount does not agree with the recomputed one.</param>
/// <param name="Days">Days with results.</param>
/// <param name="PermitTonnes">许可年排放量, t/a; null where none is laid down.</param>
/// <param name="Share">Year so far ÷ permit.</param>
/// <param name="Expected">Expected at the end of the year, kg: year so far and the mean of the last 30 days for the days to come.</param>
/// <param name="ExpectedShare">Expected ÷ permit.</param>
internal sealed record AmountRow(
    string Id,
    string Name,
    string? Owner,
    string? EnterpriseId,
    string? OutletId,
    string Division,
    string DivisionName,
    string Factor,
    string FactorName,
    decimal Day,
    decimal Month,
    decimal Measured,
    decimal Substituted,
    decimal Total,
    int SubstitutedHours,
    int Unreplaced,
    int Differing,
    int Days,
    DateOnly? FirstDay,
    decimal? PermitTonnes,
    decimal? Share,
    decimal Expected,
    decimal? ExpectedShare
)
{
    /// <summary>Permit less the year so far, kg; below nought once it is exceeded.</summary>
    public decimal? Left => PermitTonnes * 1000m - Total;

    /// <summary>The day on which the permit is exceeded at the present pace; null where it lasts the year, is exceeded already, or none is laid down.</summary>
    public DateOnly? UsedUpOn { get; init; }
}

/// <summary>Adds up amounts by factor over a year.</summary>
internal sealed class AmountRows(MonitoringDb db, ISources sources, IDivisions divisions, Rulebook book)
{
    private const int RecentDayCount = 30;

    public static void MapFunctions(ModelBuilder model) => model.HasDbFunction(() => Substring(default, 0, 0)).HasName("substr").IsBuiltIn();

    // A part of a day as it is stored, yyyy-MM-dd. Only the database runs it.
    private static string Substring(DateOnly day, int start, int length) => throw new NotSupportedException();

    /// <summary>Current results, as a query that can be narrowed. The flow is no amount of a pollutant and is left out.</summary>
    public IQueryable<DayAmount> QueryDays(DateOnly from, DateOnly to, string? division)
    {
        var rows = db
            .DayAmounts.AsNoTracking()
            .Where(row =>
                row.SupersededAt == null && row.Day >= from && row.Day <= to && row.Factor != MeasureAmounts.GasFlow && row.Factor != MeasureAmounts.WaterFlow
            );
        if (string.IsNullOrEmpty(division))
            return rows;
        var area = DivisionScope.Prefix(division);
        return rows.Where(row => row.Division.StartsWith(area));
    }

    /// <summary>The last day with results in a year; null without any.</summary>
    public async Task<DateOnly?> FindLastDay(int year, CancellationToken ct)
    {
        var (from, to) = (new DateOnly(year, 1, 1), new DateOnly(year, 12, 31));
        var rows = db.DayAmounts.AsNoTracking().Where(row => row.SupersededAt == null && row.Day >= from && row.Day <= to);
        return await rows.OrderByDescending(row => row.Day).Select(row => (DateOnly?)row.Day).FirstOrDefaultAsync(ct);
    }

    /// <param name="level">Whose amounts are added up.</param>
    /// <param name="year">Calendar year.</param>
    /// <param name="factor">HJ 212 code; null for all.</param>
    /// <param name="division">Narrows to a division.</param>
    /// <param name="ct">Cancels.</param>
    /// <param name="until">Last day that counts; null for the last with results.</param>
    /// <param name="enterpriseId">Narrows to an enterprise.</param>
    public async Task<List<AmountRow>> ListRows(
        RateLevel level,
        int year,
        string? factor,
        string? division,
        CancellationToken ct,
        DateOnly? until = null,
        string? enterpriseId = null
    )
    {
        if (await FindLastDay(year, ct) is not { } last)
            return [];
        last = until < last ? until.Value : last;
        var (first, month, recent) = (new DateOnly(year, 1, 1), new DateOnly(last.Year, last.Month, 1), last.AddDays(1 - RecentDayCount));
        var rows = QueryDays(first, last, division).WhereEquals(row => row.Factor, factor).WhereEquals(row => row.EnterpriseId, enterpriseId);
        // The days already lie within the year. Naming it as the index does lets the database use that index.
        var yearText = $"{year}";
        rows = rows.Where(row => Substring(row.Day, 1, 4) == yearText);
        // The recent sums are queried separately from those of the year, so that the day of each of the year's rows need not be compared four times.
        var since = month < recent ? month : recent;
        var recentSums = await rows.Where(row => row.Day >= since)
            .GroupBy(row => new
            {
                row.OutletId,
                row.EnterpriseId,
                row.Division,
                row.Factor,
            })
            .Select(group => new
            {
                group.Key,
                Day = group.Sum(row => row.Day == last ? row.Measured + row.Substituted : 0),
                Month = group.Sum(row => row.Day >= month ? row.Measured + row.Substituted : 0),
                Recent = group.Sum(row => row.Day >= recent ? row.Measured + row.Substituted : 0),
                RecentDays = group.Sum(row => row.Day >= recent ? 1 : 0),
                RecentLost = group.Sum(row => row.Day >= recent ? row.Invalid + row.Missing - row.SubstitutedHours : 0),
            })
            .ToDictionaryAsync(sum => sum.Key, sum => (sum.Day, sum.Month, sum.Recent, sum.RecentDays, sum.RecentLost), ct);
        var sums = (
            await rows.GroupBy(row => new
                {
                    row.OutletId,
                    row.EnterpriseId,
                    row.Division,
                    row.Factor,
                })
                .Select(group => new
                {
                    group.Key,
                    Measured = group.Sum(row => row.Measured),
                    Substituted = group.Sum(row => row.Substituted),
                    SubstitutedHours = group.Sum(row => row.SubstitutedHours),
                    Lost = group.Sum(row => row.Invalid + row.Missing),
                    Differing = group.Sum(row => row.Differing),
                    Days = group.Count(),
                    First = group.Min(row => row.Day),
                })
                .ToListAsync(ct)
        ).ConvertAll(row =>
            (
                row.Key.OutletId,
                EnterpriseId: row.Key.EnterpriseId ?? "",
                row.Key.Division,
                row.Key.Factor,
                row.Measured,
                row.Substituted,
                row.SubstitutedHours,
                row.Lost,
                row.Differing,
                row.Days,
                row.First,
                Lately: recentSums.GetValueOrDefault(row.Key)
            )
        );

        var permits = (await sources.DutiesOf([.. sums.Select(sum => sum.OutletId).Distinct()], last, ct))
            .SelectMany(duty => duty.Value.Factors.Where(each => each.YearlyTonnes is not null).Select(each => (Key: (duty.Key, each.Code), each.YearlyTonnes)))
            .ToDictionary(each => each.Key, each => each.YearlyTonnes!.Value);
        var outlets = await sources.LoadOutlets([.. sums.Select(sum => sum.OutletId).Distinct()], ct);
        var daysLeft = new DateOnly(year, 12, 31).DayNumber - last.DayNumber;
        return
        [
            .. sums.GroupBy(sum =>
                    (
                        Key: level switch
                        {
                            RateLevel.County => sum.Division[..6],
                            RateLevel.City => sum.Division[..4] + "00",
                            RateLevel.Enterprise => sum.EnterpriseId,
                            _ => sum.OutletId,
                        },
                        sum.Factor
                    )
                )
                .Select(group =>
                {
                    var firstSum = group.First();
                    var outlet = outlets.GetValueOrDefault(firstSum.OutletId);
                    var (measured, substituted) = (ToKilograms(group.Sum(sum => sum.Measured)), ToKilograms(group.Sum(sum => sum.Substituted)));
                    var dailyPace = group.Sum(sum =>
                        sum.Lately.RecentDays == 0
                            ? 0m
                            : KilogramsPerDay(sum.Lately.Recent, sum.Lately.RecentDays, sum.Lately.RecentLost)
                                ?? KilogramsPerDay(sum.Measured + sum.Substituted, sum.Days, sum.Lost - sum.SubstitutedHours)
                                ?? 0m
                    );
                    var expected = measured + substituted + dailyPace * daysLeft;
                    // A permit counts only where every outlet of the sum has one.
                    var permit = group.All(sum => permits.ContainsKey((sum.OutletId, sum.Factor)))
                        ? group.Sum(sum => permits[(sum.OutletId, sum.Factor)])
                        : (decimal?)null;
                    var permitLeft = permit * 1000m - measured - substituted;
                    var (name, owner) = level switch
                    {
                        RateLevel.Outlet => (outlet is null ? "已注销的排放口" : $"{outlet.Code} {outlet.Name}", outlet?.EnterpriseName),
                        RateLevel.Enterprise => (outlet?.EnterpriseName ?? "已注销的企业", null),
                        _ => (divisions.NameOf(group.Key.Key), (string?)null),
                    };
                    var division = level is RateLevel.County or RateLevel.City ? group.Key.Key : firstSum.Division;
                    return new AmountRow(
                        $"{group.Key.Key}-{group.Key.Factor}",
                        name,
                        owner,
                        level is RateLevel.Outlet or RateLevel.Enterprise ? firstSum.EnterpriseId : null,
                        level == RateLevel.Outlet ? firstSum.OutletId : null,
                        division,
                        divisions.NameOf(division),
                        group.Key.Factor,
                        book.FactorOn(group.Key.Factor, last)?.Name ?? group.Key.Factor,
                        ToKilograms(group.Sum(sum => sum.Lately.Day)),
                        ToKilograms(group.Sum(sum => sum.Lately.Month)),
                        measured,
                        substituted,
                        measured + substituted,
                        group.Sum(sum => sum.SubstitutedHours),
                        group.Sum(sum => sum.Lost - sum.SubstitutedHours),
                        group.Sum(sum => sum.Differing),
                        group.Max(sum => sum.Days),
                        group.Min(sum => sum.First),
                        permit,
                        permit is > 0 ? (measured + substituted) / 1000m / permit : null,
                        expected,
                        permit is > 0 ? expected / 1000m / permit : null
                    )
                    {
                        UsedUpOn = permitLeft >= 0 && permitLeft < dailyPace * daysLeft ? last.AddDays((int)(permitLeft.Value / dailyPace) + 1) : null,
                    };
                })
                .OrderBy(row => row.Owner ?? row.Name, StringComparer.Ordinal)
                .ThenBy(row => row.Factor, StringComparer.Ordinal),
        ];
    }

    /// <summary>Kilograms a day. An hour that is neither measured nor substituted is unknown and left out; null if all are.</summary>
    internal static decimal? KilogramsPerDay(long milligrams, int days, int unknownHours) =>
        days * 24 > unknownHours ? ToKilograms(milligrams) * 24 / (days * 24 - unknownHours) : null;

    public static decimal ToKilograms(long milligrams) => milligrams / DayAmount.Scale;
}
