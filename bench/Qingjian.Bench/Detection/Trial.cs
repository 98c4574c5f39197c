using Qingjian.Judgement.Patterns;

namespace Qingjian.Bench.Detection;

/// <summary>A manipulation that was laid into a copy of an outlet, with the hits of its first week.</summary>
/// <param name="From">Its first hour.</param>
/// <param name="Until">The hour after its last.</param>
internal sealed record Laid(string Class, string Factor, int From, int Until, CheckedDays Week)
{
    public bool InWeek(int day) => day >= Week.First && day < Week.First + Trial.Week;

    /// <summary>From its first hour to the end of a day.</summary>
    public double DaysUntil(int day) => day + 1 - From / 24.0;
}

/// <summary>All hits of one outlet, untouched and manipulated. Finding them is what takes time; they can be weighed again at little cost.</summary>
/// <param name="Days">The days from <paramref name="CountedFrom"/> on which it had a value; a plant that stands still proves nothing.</param>
internal sealed record Trial(string Name, string Group, int CountedFrom, int Days, CheckedDays Untouched, IReadOnlyList<Laid> Manipulated)
{
    public const int Week = 7;

    /// <summary>The same seed lays the same manipulations, whatever the rule. The classes take turns.</summary>
    /// <param name="aMonth">Manipulations for each counted month of an outlet.</param>
    public static List<Trial> Of(IEnumerable<Outlet> outlets, IReadOnlyList<Manipulation> classes, double aMonth, int seed, PatternRule rule)
    {
        var (chance, coming) = (new Random(seed), new Queue<Manipulation>());
        Manipulation Next()
        {
            if (coming.Count == 0)
                coming = new(classes.OrderBy(_ => chance.Next()));
            return coming.Dequeue();
        }
        List<Manipulation> For(Outlet outlet) => [.. Enumerable.Range(0, (int)Math.Round(aMonth * DaysOf(outlet) / 30)).Select(_ => Next())];
        return
        [
            .. outlets
                .Select(outlet => (Outlet: outlet, Classes: For(outlet), Seed: chance.Next()))
                .AsParallel()
                .AsOrdered()
                .Select(each => Of(each.Outlet, each.Classes, new Random(each.Seed), rule)),
        ];
    }

    private static Trial Of(Outlet outlet, List<Manipulation> classes, Random chance, PatternRule rule)
    {
        var laid = new List<Laid>();
        foreach (var manipulation in classes)
            if (manipulation.Into(outlet, chance) is var (changed, factor, from, until))
                laid.Add(new(manipulation.Name, factor, from, until, CheckedDays.Of(changed, from / 24, from / 24 + Week, rule)));
        // The week before is checked too, so that the first day that counts has a full score.
        return new(outlet.Name, outlet.Group, outlet.CountedFrom, DaysOf(outlet), CheckedDays.Of(outlet, outlet.CountedFrom - Week, outlet.Days, rule), laid);
    }

    private static int DaysOf(Outlet outlet) =>
        outlet.Factors[0].Hours.Skip(24 * outlet.CountedFrom).Chunk(24).Count(day => day.Any(hour => hour.Value is not null));

    /// <summary>What an officer gets of this outlet, for any threshold.</summary>
    public Func<decimal, Tally> WeighedBy(PatternRule rule)
    {
        var untouched = Untouched.Clues(rule);
        var manipulated = Manipulated.Select(laid => (Laid: laid, Clues: Untouched.Then(laid.Week).Clues(rule))).ToList();
        return threshold =>
        {
            var groundless = untouched(threshold);
            var fates = manipulated.ConvertAll(each => new Fate(each.Laid.Class, DaysUntilClue(each.Laid, each.Clues(threshold), groundless)));
            return new(Days, groundless.Count(day => day >= CountedFrom), fates);
        };
    }

    // A clue that the untouched series raises in the same week owes nothing to the manipulation.
    private static double? DaysUntilClue(Laid laid, List<int> clues, List<int> groundless) =>
        clues.Exists(laid.InWeek) && !groundless.Exists(laid.InWeek) ? laid.DaysUntil(clues.Find(laid.InWeek)) : null;
}
