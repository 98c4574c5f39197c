namespace Qingjian.Matters.Draws;

/// <summary>Gives visits their days. A pair does its visits together where it can, so that nobody changes partners within a day without need.</summary>
internal static class VisitDays
{
    /// <summary>The most visits of one inspector on a day that are planned when no limit is given.</summary>
    private const int MaxAutoPerDay = 6;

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
        while (max < MaxAutoPerDay && Place(unhindered, booked, max).Placed.Count < wanted.Count)
            max++;
        var plan = Place(wanted, booked, max);
        return max < MaxAutoPerDay && Place(wanted, booked, max + 1) is var fuller && fuller.Placed.Count > plan.Placed.Count ? fuller : plan;
    }

    /// <summary>Pure: places each visit on the earliest day on which nobody exceeds the given number of visits. Visits with the fewest possible days are placed
    /// first.</summary>
    public static Plan Place(IReadOnlyList<Wanted> wanted, IReadOnlyList<Booked> booked, int max)
    {
        var partners = new Dictionary<(string Person, DateOnly Day), List<string>>();
        foreach (var each in booked)
            Book(each.Lead, each.Second, each.Day);
        var placed = new List<(string Id, DateOnly Day)>();
        foreach (var visit in wanted.OrderBy(each => each.Days.Count))
        {
            var freeDays = visit.Days.Where(day => PartnersOn(visit.Lead, day).Count < max && PartnersOn(visit.Second, day).Count < max).ToList();
            if (freeDays.Count == 0)
                continue;
            var day = freeDays.MinBy(each =>
                PartnersOn(visit.Lead, each).Contains(visit.Second) ? 0
                : PartnersOn(visit.Lead, each).Count + PartnersOn(visit.Second, each).Count == 0 ? 1
                : 2
            );
            Book(visit.Lead, visit.Second, day);
            placed.Add((visit.Id, day));
        }
        return new(max, placed);

        List<string> PartnersOn(string person, DateOnly day) => partners.GetValueOrDefault((person, day)) ?? (partners[(person, day)] = []);

        void Book(string lead, string second, DateOnly day)
        {
            PartnersOn(lead, day).Add(second);
            PartnersOn(second, day).Add(lead);
        }
    }
}
