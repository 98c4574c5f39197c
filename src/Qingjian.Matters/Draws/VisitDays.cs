namespace Qingjian.Matters.Draws;

/// <summary>Gives visits their days. A pair does its visits together where it can, so that nobody changes partners within a day without need.</summary>
internal static class VisitDays
{
    /// <summary>The most visits of one inspector on a day that are planned when no limit is given.</summary>
    private const int MaxUnasked = 6;

    /// <param name="Id">The task.</param>
    /// <param name="Days">Those on which both can go there, in order.</param>
    internal sealed record Wanted(string Id, string Lead, string Second, IReadOnlyList<DateOnly> Days);

    /// <summary>A visit that two inspectors have on a day already.</summary>
    internal sealed record Booked(string Lead, string Second, DateOnly Day);

    /// <param name="PerDay">Most visits of one inspector on a day.</param>
    /// <param name="Placed">Tasks with their days, in the order in which they were placed; what found no day is left out.</param>
    internal sealed record Plan(int PerDay, IReadOnlyList<(string Id, DateOnly Day)> Placed);

    /// <summary>Pure: as few visits a day as the days allow. For somebody who can go on few of them, the limit is raised by one at most.</summary>
    public static Plan Spread(IReadOnlyList<Wanted> wanted, IReadOnlyList<DateOnly> days, IReadOnlyList<Booked> booked)
    {
        List<Wanted> unhindered = [.. wanted.Select(each => each with { Days = days })];
        var max = 1;
        while (max < MaxUnasked && Place(unhindered, booked, max).Placed.Count < wanted.Count)
            max++;
        var plan = Place(wanted, booked, max);
        return max < MaxUnasked && Place(wanted, booked, max + 1) is var fuller && fuller.Placed.Count > plan.Placed.Count ? fuller : plan;
    }

    /// <summary>Pure: places each visit on the earliest day on which nobody exceeds the given number of visits. Visits with the fewest possible days are placed
    /// first.</summary>
    public static Plan Place(IReadOnlyList<Wanted> wanted, IReadOnlyList<Booked> booked, int max)
    {
        var partners = new Dictionary<(string Person, DateOnly Day), List<string>>();
        foreach (var each in booked)
            Book(each.Lead, each.Second, each.Day);
        var placed = new List<(string Id, DateOnly Day)>();
        foreach (var one in wanted.OrderBy(each => each.Days.Count))
        {
            var open = one.Days.Where(day => With(one.Lead, day).Count < max && With(one.Second, day).Count < max).ToList();
            if (open.Count == 0)
                continue;
            var day = open.MinBy(each =>
                With(one.Lead, each).Contains(one.Second) ? 0
                : With(one.Lead, each).Count + With(one.Second, each).Count == 0 ? 1
                : 2
            );
            Book(one.Lead, one.Second, day);
            placed.Add((one.Id, day));
        }
        return new(max, placed);

        List<string> With(string person, DateOnly day) => partners.GetValueOrDefault((person, day)) ?? (partners[(person, day)] = []);

        void Book(string lead, string second, DateOnly day)
        {
            With(lead, day).Add(second);
            With(second, day).Add(lead);
        }
    }
}
