using Qingjian.Insight.Evaluation;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Drills;

/// <summary>Ranks a drill by the current records, with the same result for every caller.</summary>
internal sealed class RankDrill(InsightDb db, IServiceScopeFactory scopes)
{
    public async Task<Outcome<DrillRanks>> Of(Drill drill, CancellationToken ct)
    {
        await using var reader = scopes.AsReaderOf(drill.Division);
        var (reckoner, extent) = (reader.ServiceProvider.GetRequiredService<Reckoner>(), new Extent(drill.Division, drill.FromDay, drill.ToDay));
        if (await reckoner.Read(drill.Items.Select(item => item.Measure).OfType<string>(), extent, ct) is { } why)
            return why;
        var entered = await db.Set<DrillScore>()
            .AsNoTracking()
            .Where(score => score.DrillId == drill.Id)
            .ToDictionaryAsync(score => (score.PersonId, score.Item), score => (decimal?)score.Score, ct);
        var measured = new Dictionary<string, Reckoned>();
        foreach (var item in drill.Items.Where(item => item.Measure is not null))
            measured[item.Title] = await reckoner.Of(item.Measure!, extent, "officer", null, ct);

        var officers = (
            from person in drill.Participants
            let marks = drill.Items.Select(item => Mark(item, person)).ToList()
            select new OfficerRank(0, person, marks.Sum(mark => mark.Points), marks)
        ).ToList();
        var units = officers
            .GroupBy(one => one.Person.UnitId)
            .Select(same => new UnitRank(0, same.Key, same.First().Person.Unit, same.Count(), Rounded(same.Average(one => one.Points))));
        return new DrillRanks(
            Ranked(officers, one => one.Points, (one, rank) => one with { Rank = rank }),
            Ranked(units, one => one.Points, (one, rank) => one with { Rank = rank }),
            db.Now
        );

        DrillMark Mark(DrillItem item, DrillParticipant person)
        {
            var cell = measured.GetValueOrDefault(item.Title)?.Of(new Member(person.Id, person.Name));
            var value = cell is null ? entered.GetValueOrDefault((person.Id, item.Title)) : cell.Value;
            return new(value, Rounded(item.Points * ((value > item.Most ? item.Most : value) ?? 0)), cell?.Rows > 0 ? cell.Path : null);
        }
    }

    private static decimal Rounded(decimal points) => Math.Round(points, 2, MidpointRounding.AwayFromZero);

    private static List<T> Ranked<T>(IEnumerable<T> all, Func<T, decimal> points, Func<T, int, T> placed)
    {
        var ranked = new List<T>();
        foreach (var equals in all.GroupBy(points).OrderByDescending(same => same.Key))
        {
            var rank = ranked.Count + 1;
            ranked.AddRange(equals.Select(one => placed(one, rank)));
        }
        return ranked;
    }
}
