using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>Provides the daily means of sites: the stored means, or means recalculated from the hours if these have changed since.</summary>
internal sealed class SiteDays(AmbientDb db, ISites sites, AirScreening screening, AmbientLaw law)
{
    /// <summary>The number of days whose hours are read in one query.</summary>
    public const int BlockDays = 32;

    public const string Temperature = "a01001",
        Humidity = "a01002",
        Wind = "a01007";

    private static readonly string[] Weather = [Temperature, Humidity, Wind];

    /// <summary>Loads the days by site id, in date order. A day with neither a valid nor a suspect value is omitted.</summary>
    public async Task<ILookup<string, DayMeans>> LoadDays(IEnumerable<AmbientSite> requestedSites, DateOnly from, DateOnly to, CancellationToken ct)
    {
        var sitesById = requestedSites.ToDictionary(site => site.Id);
        var (ids, first, last) = (sitesById.Keys.ToList(), SiteDay.NumberOf(from), SiteDay.NumberOf(to));
        var outdated = sitesById.Values.Any(site => site.Kind is SiteKind.Air) ? await screening.FindOutdatedDays(ct) : null;
        var rows = await db.Set<SiteDay>()
            .AsNoTracking()
            .Where(row => ids.Contains(row.SiteId) && row.Number >= first && row.Number <= last)
            .OrderBy(row => row.SiteId)
            .ThenBy(row => row.Number)
            .ToListAsync(ct);
        if (outdated is not null)
            await screening.Screen(rows, outdated, ct);
        foreach (var block in rows.Where(row => row.Counted != row.Changes || row.ByHand is null).GroupBy(row => row.Number / BlockDays))
            await Count([.. block], sitesById, ct);
        return rows.Where(row => row.Means.Count > 0 || row.Held > 0)
            .ToLookup(
                row => row.SiteId,
                row => new DayMeans(SiteDay.DayOf(row.Number), row.Means) { ByHand = NameList.Split(row.ByHand!), Suspects = row.Suspects }
            );
    }

    /// <summary>Calculates the means of days that are close together. The values are read after the rows, so a change in between leaves its day marked as
    /// stale.</summary>
    public async Task Count(IReadOnlyList<SiteDay> rows, IReadOnlyDictionary<string, AmbientSite> sitesById, CancellationToken ct)
    {
        var (from, until) = (StartOfDay(rows.Min(row => row.Number)), StartOfDay(rows.Max(row => row.Number) + 1));
        var (stations, sections) = (SiteIdsOf(SiteKind.Air), SiteIdsOf(SiteKind.Water));
        var readings = (await sites.Readings([.. stations, .. sections], SitePeriod.Hour, from, until, ct)).ToLookup(Key);
        var samples = (await sites.Readings(sections, SitePeriod.Sample, from, until, ct)).ToLookup(Key);
        foreach (var row in rows)
        {
            var dayReadings = readings[(row.SiteId, row.Number)].ToList();
            var day = SiteDay.DayOf(row.Number);
            var means = stations.Contains(row.SiteId)
                ? new(day, AverageAir(dayReadings, day))
                : AverageWater(dayReadings, samples[(row.SiteId, row.Number)], day);
            (row.Means, row.ByHand) = (means.Values, NameList.Of(means.ByHand));
            row.Counted = row.Changes;
        }

        HashSet<string> SiteIdsOf(SiteKind kind) => [.. rows.Select(row => row.SiteId).Where(id => sitesById.GetValueOrDefault(id)?.Kind == kind)];
        static (string, int) Key(SiteReading reading) => (reading.SiteId, SiteDay.NumberOf(BeijingTime.DayOf(reading.At)));
        static DateTimeOffset StartOfDay(int number) => BeijingTime.StartOf(SiteDay.DayOf(number));
    }

    private DayMeans AverageWater(List<SiteReading> hours, IEnumerable<SiteReading> samples, DateOnly day)
    {
        List<DayMeans> all =
        [
            .. hours.Select(hour => new DayMeans(day, hour.Values)),
            .. samples.Select(sample => new DayMeans(day, sample.Values) { ByHand = [.. sample.Values.Keys] }),
        ];
        var means = WaterEvaluation.Mean(WaterEvaluation.PreferAutomatic(all, law.WaterRules(day)));
        return new(day, means) { ByHand = [.. means.Keys.Except(hours.SelectMany(hour => hour.Values.Keys))] };
    }

    private Dictionary<string, decimal> AverageAir(List<SiteReading> hours, DateOnly day)
    {
        var index = law.Air(day).Body;
        var means = index
            .EvaluateDay(hours.ToDictionary(hour => BeijingTime.ClockOf(hour.At).Hour, hour => hour.Values))
            .Parts.ToDictionary(part => part.Code, part => part.Concentration);
        foreach (var code in Weather)
            if (hours.Where(hour => hour.Values.ContainsKey(code)).ToList() is var measured && measured.Count >= index.DayHours)
                means[code] = Math.Round(measured.Average(hour => hour.Values[code]), 2);
        return means;
    }
}
