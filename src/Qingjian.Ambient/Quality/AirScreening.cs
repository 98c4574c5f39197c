using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>Finds the suspect hours of days that have ended. The store marks the day of every changed value, so no input path bypasses the screening.
/// Neighbours outside the caller's area are read too, because a county's figure must not depend on who asks.</summary>
internal sealed class AirScreening(AmbientDb db, StationReviewLaw law, AmbientLaw standards)
{
    /// <summary>The days whose stored screening result is out of date.</summary>
    /// <param name="Own">Days of a station near one of its changed days.</param>
    /// <param name="Shared">Days on which a station changed that others are compared with.</param>
    internal sealed record OutdatedDays(IReadOnlyDictionary<string, Site> Stations, HashSet<(string SiteId, int Number)> Own, HashSet<int> Shared, int Last)
    {
        public List<int> Numbers => [.. Own.Select(day => day.Number).Distinct()];

        public bool Has(SiteDay row) =>
            row.Number <= Last
            && Stations.ContainsKey(row.SiteId)
            && (row.Changes != row.Counted || (row.Held is not null && (Own.Contains((row.SiteId, row.Number)) || Shared.Contains(row.Number))));
    }

    /// <summary>Call this before reading the rows. Anything that the job stores in between is then merely screened again.</summary>
    /// <param name="among">The changed days to consider; all changed days by default.</param>
    public async Task<OutdatedDays> FindOutdatedDays(CancellationToken ct, IReadOnlyList<SiteDay>? among = null)
    {
        var (last, reach) = (SiteDay.NumberOf(QualityPeriod.Yesterday(db.Now)), law.On(db.Today).ReachInDays());
        var stations = await db.Sites.IgnoreQueryFilters().AsNoTracking().Where(site => site.Kind == SiteKind.Air).ToDictionaryAsync(site => site.Id, ct);
        among ??= await db.Set<SiteDay>().AsNoTracking().Where(row => row.Changes != row.Counted && row.Number <= last).ToListAsync(ct);
        var changed = among.Where(row => stations.ContainsKey(row.SiteId)).ToList();
        return new(
            stations,
            [.. changed.SelectMany(row => Enumerable.Range(row.Number - reach, 2 * reach + 1).Select(number => (row.SiteId, number)))],
            [.. changed.Where(row => stations[row.SiteId].ToPurposeHistory().IsEvaluated(SiteDay.DayOf(row.Number))).Select(row => row.Number)],
            last
        );
    }

    /// <summary>Screens those of the rows that are outdated, and stores nothing.</summary>
    public async Task Screen(IEnumerable<SiteDay> rows, OutdatedDays outdated, CancellationToken ct)
    {
        foreach (var block in rows.Where(outdated.Has).GroupBy(row => (Block: row.Number / SiteDays.BlockDays, Rules: law.On(SiteDay.DayOf(row.Number)))))
        {
            var rules = block.Key.Rules;
            var neighbourIds = block.ToDictionary(row => row, row => ListNeighbourIds(row, outdated.Stations, rules.Neighbours));
            var ids = neighbourIds.SelectMany(pair => pair.Value.Append(pair.Key.SiteId)).Distinct().ToList();
            var (from, until) = (
                StartOfDay(block.Min(row => row.Number) - rules.ReachInDays()),
                StartOfDay(Math.Min(outdated.Last, block.Max(row => row.Number) + rules.ReachInDays()) + 1)
            );
            var read = await QueryHours(ids, from, until)
                .OrderBy(row => row.At)
                .Select(row => new SiteReading(row.SiteId, row.At, row.Measured))
                .ToListAsync(ct);
            var readings = read.ToLookup(reading => reading.SiteId);
            var hours = ids.ToDictionary(id => id, id => new StationHours([.. readings[id]], rules, standards));
            foreach (var row in block)
                (row.Suspects, row.Held) = (hours[row.SiteId].FindSuspects(SiteDay.DayOf(row.Number), neighbourIds[row].ConvertAll(id => hours[id])), 0);
            foreach (var station in block.Where(row => row.Suspects.Count > 0).GroupBy(row => row.SiteId))
                await HoldUnconfirmed([.. station], hours[station.Key], ct);
        }
    }

    private async Task HoldUnconfirmed(List<SiteDay> rows, StationHours hours, CancellationToken ct)
    {
        var stored = await QueryHours([rows[0].SiteId], StartOfDay(rows.Min(row => row.Number)), StartOfDay(rows.Max(row => row.Number) + 1))
            .ToDictionaryAsync(row => row.At, ct);
        foreach (var row in rows)
        {
            var waiting = row
                .Suspects.Select(each => each with { Hours = [.. each.Hours.Where(hour => IsUnconfirmed(hour, each.Code))] })
                .Where(each => each.Hours.Count > 0)
                .ToList();
            var rest = hours.MeansWithout(SiteDay.DayOf(row.Number), waiting);
            row.Suspects = waiting.ConvertAll(each => each with { Rest = rest.TryGetValue(each.Code, out var value) ? value : null });
            row.Held = SuspectHours.Count(waiting);

            bool IsUnconfirmed(int hour, string code) =>
                stored.GetValueOrDefault(StartOfDay(row.Number).AddHours(hour))?.CurrentValue(code) is { Confirmed: false };
        }
    }

    private IQueryable<SiteValues> QueryHours(List<string> ids, DateTimeOffset from, DateTimeOffset until) =>
        db
            .Values.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(row => ids.Contains(row.SiteId) && row.Period == SitePeriod.Hour && row.At >= from && row.At < until);

    private static List<string> ListNeighbourIds(SiteDay row, IReadOnlyDictionary<string, Site> stations, StationReview.Neighbourhood rule)
    {
        var station = stations[row.SiteId];
        var near =
            from other in stations.Values
            where other != station && !other.Closed
            let metres = new Coordinates(station.Longitude, station.Latitude).MetresTo(new(other.Longitude, other.Latitude))
            where metres <= 1000.0 * rule.WithinKilometres && other.ToPurposeHistory().IsEvaluated(SiteDay.DayOf(row.Number))
            orderby metres, other.Code
            select other.Id;
        return [.. near.Take(rule.NearestStations)];
    }

    private static DateTimeOffset StartOfDay(int number) => BeijingTime.StartOf(SiteDay.DayOf(number));
}
