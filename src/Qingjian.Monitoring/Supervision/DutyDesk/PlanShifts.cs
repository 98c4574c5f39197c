namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Makes the shifts of a stretch of days from a pattern: each day has the same shifts, and people take turns in the order given.</summary>
internal static class PlanShifts
{
    private const int MaxDays = 92;

    /// <param name="Name">E.g. 白班.</param>
    /// <param name="Start">Beijing time of day.</param>
    /// <param name="Hours">Length, 1 to 24.</param>
    internal sealed record ShiftPattern(string Name, TimeOnly Start, int Hours);

    internal sealed record Planned(string Name, DateTimeOffset From, DateTimeOffset To, IReadOnlyList<OnDuty> People);

    /// <summary>The shifts in order. Refused unless the shift patterns follow one another through 24 hours and everybody has a rest between two
    /// shifts.</summary>
    public static Outcome<IReadOnlyList<Planned>> Plan(
        DateOnly from,
        DateOnly to,
        IReadOnlyList<ShiftPattern> turns,
        IReadOnlyList<OnDuty> people,
        int perShift
    )
    {
        if (to < from || to.DayNumber - from.DayNumber >= MaxDays)
            return Refusal.OfField("roster-days", "to", $"起始日期不得晚于截止日期，一次最多排{MaxDays}天。");
        if (turns.Count is 0 or > 6 || turns.Any(turn => turn.Hours is < 1 or > 24 || turn.Name.Trim().Length is 0 or > 20))
            return Refusal.OfField("roster-turns", "turns", "请填写1到6个班次，每班须有名称，时长1到24小时。");
        for (var at = 0; at < turns.Count; at++)
        {
            var next = turns[(at + 1) % turns.Count];
            if (turns[at].Start.AddHours(turns[at].Hours) != next.Start)
                return Refusal.OfField(
                    "roster-gap",
                    "turns",
                    $"24小时值守须首尾相接：{turns[at].Name}结束于{turns[at].Start.AddHours(turns[at].Hours):HH:mm}，{next.Name}开始于{next.Start:HH:mm}。"
                );
        }
        if (turns.Sum(turn => turn.Hours) != 24)
            return Refusal.OfField("roster-gap", "turns", "各班次合计须为24小时。");
        if (perShift < 1 || people.Count < perShift)
            return Refusal.OfField("roster-people", "people", "值班人员不足一个班次的人数。");
        if (people.DistinctBy(person => person.PersonId).Count() != people.Count)
            return Refusal.OfField("roster-people", "people", "值班人员有重复，请核对。");
        if ((turns.Count > 1 || to > from) && people.Count < 2 * perShift)
            return Refusal.OfField("roster-rest", "people", $"连续两班不能是同一人，至少需{2 * perShift}人轮换。");

        var planned = new List<Planned>();
        var nextPerson = 0;
        for (var day = from; day <= to; day = day.AddDays(1))
            foreach (var turn in turns)
            {
                var begin = BeijingTime.InstantOf(day.ToDateTime(turn.Start));
                planned.Add(
                    new(
                        turn.Name.Trim(),
                        begin,
                        begin.AddHours(turn.Hours),
                        [.. Enumerable.Range(0, perShift).Select(each => people[(nextPerson + each) % people.Count])]
                    )
                );
                nextPerson += perShift;
            }
        return planned;
    }
}
