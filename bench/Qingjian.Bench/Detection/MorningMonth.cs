using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Judgement.Supervision;

namespace Qingjian.Bench.Detection;

/// <summary>One person works through the morning list from Monday to Friday. Scores, the choice of the list and the end of 属正常 are the
/// program's own functions; the stages between them are kept here instead of in a database. He asks the plant about every matter before he decides.</summary>
internal sealed class MorningMonth(PatternRule rule, TriggerRule triggers)
{
    private const int UsualDays = 14;
    private const double Answering = 0.8;

    /// <param name="New">Matters that opened since the day before.</param>
    /// <param name="Listed">The stage of each matter that he worked on.</param>
    /// <param name="Backlog">Matters that would have been listed if the list were longer.</param>
    /// <param name="Trifles">Matters that weigh too little for any list.</param>
    /// <param name="Lapsed">Matters of the backlog that ended without ever being listed.</param>
    /// <param name="Clues">Raised by their score.</param>
    /// <param name="Aside">New answers about maintenance, which take no place on the list.</param>
    internal sealed record Morning(
        int Day,
        bool Worked,
        int New,
        IReadOnlyList<MorningStage> Listed,
        int Backlog,
        int Trifles,
        int Lapsed,
        int Clues,
        int Aside
    );

    private sealed class Matter(int outlet, ScoredMatter scored)
    {
        public int Outlet { get; } = outlet;
        public ScoredMatter Scored { get; set; } = scored;
        public MorningStage Stage { get; set; } = MorningStage.Unasked;
        public int Since { get; set; }
        public int LastScored { get; set; }
        public bool Waited { get; set; }
        public bool Listed { get; set; }
        public UsualHits? Usual { get; set; }
    }

    private readonly Dictionary<string, Matter> matters = [];
    private readonly Dictionary<int, List<RaisedClue>> raised = [];
    private readonly Random chance = new(1);

    public List<Morning> Mornings { get; } = [];

    /// <summary>Each matter that became a clue by its score or stood on a list that he worked on.</summary>
    public List<(int Outlet, string Key, int Day, bool Clue)> Seen { get; } = [];

    /// <param name="outlets">All over the same days.</param>
    /// <param name="cheats">Whether an outlet is manipulated on a day; he then makes a clue of its answer, and else calls the matter usual.</param>
    public MorningMonth Play(IEnumerable<CheckedDays> outlets, Func<int, int, bool> cheats)
    {
        var nights = outlets.SelectMany((days, outlet) => days.Findings(rule).Select(night => (Outlet: outlet, night.Day, night.Now, night.Findings)));
        foreach (var night in nights.GroupBy(each => each.Day))
        {
            var day = night.Key;
            var lapsed = Age(day);
            var opened = night.Sum(each => ScoreMatters.Of(each.Findings, each.Now, rule).Count(scored => Opens(each.Outlet, scored, day, each.Now)));
            lapsed += End(matter => matter.Stage == MorningStage.Unasked && matter.LastScored < day);
            var open = matters.Select(each => new DailyCandidate(each.Key, each.Value.Scored.Score, each.Value.Scored.MayBeClue, each.Value.Stage)).ToList();
            var worth = open.FindAll(one => DailyList.Choose([one], []).Count > 0);
            worth.ForEach(one => matters[one.Key].Waited = true);
            var worked = night.First().Now.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday);
            List<MorningStage> listed = worked ? [.. DailyList.Choose(open, []).Select(key => Decide(key, day, cheats))] : [];
            var (trifles, clues) = (
                open.Count(one => one.Stage == MorningStage.Unasked && !worth.Contains(one)),
                Seen.Count(seen => seen.Clue && seen.Day == day)
            );
            var aside = matters.Values.Count(matter => matter is { Stage: MorningStage.Answered, Scored.MayBeClue: false } && matter.Since == day - 1);
            Mornings.Add(new(day, worked, opened, listed, worth.Count - listed.Count, trifles, lapsed, clues, aside));
        }
        return this;
    }

    private int Age(int day)
    {
        foreach (var asked in matters.Values.Where(matter => matter.Stage == MorningStage.Asked))
            asked.Stage = chance.NextDouble() < Answering ? MorningStage.Answered : MorningStage.Unanswered;
        return End(matter =>
            matter.Stage != MorningStage.Unasked && day - matter.Since >= (matter.Stage == MorningStage.Normal ? UsualDays : rule.ClueAgainDays)
        );
    }

    private int End(Func<Matter, bool> over)
    {
        var ended = matters.Where(each => over(each.Value)).ToList();
        ended.ForEach(each => matters.Remove(each.Key));
        return ended.Count(each => each.Value is { Waited: true, Listed: false, Stage: not MorningStage.Clue });
    }

    private bool Opens(int outlet, ScoredMatter scored, int day, DateTime now)
    {
        var key = $"{outlet} {scored.Cause.Code}";
        var clues = raised[outlet] = raised.GetValueOrDefault(outlet, []);
        var opens =
            !matters.TryGetValue(key, out var known)
            || known.Usual?.DescribeWorsening(scored, now, rule) is not null
            || (known.Stage == MorningStage.Clue && CluePause.DescribeException(clues, scored, now, rule) is not null);
        var matter = opens ? matters[key] = new(outlet, scored) : known!;
        (matter.Scored, matter.LastScored) = (scored, day);
        if (scored.IsClue(rule) && !CluePause.IsPaused(clues, scored, now, rule) && matter.Stage is not (MorningStage.Normal or MorningStage.Clue))
        {
            (matter.Stage, matter.Since) = (MorningStage.Clue, day);
            clues.Add(new(now, scored.Hits));
            Seen.Add((outlet, key, day, true));
        }
        // A supervision order asks the plant by itself.
        else if (matter.Stage == MorningStage.Unasked && scored.Hits.Any(hit => triggers.FindForFinding(hit.Code) is not null))
            (matter.Stage, matter.Since) = (MorningStage.Asked, day);
        // It goes on, or comes back, after the day of the answer.
        else if (matter.Stage == MorningStage.Answered && scored.Hits.Any(hit => hit.To > Outlet.Origin.AddDays(matter.Since + 2)))
            matter.Stage = MorningStage.Contradicted;
        return opens;
    }

    private MorningStage Decide(string key, int day, Func<int, int, bool> cheats)
    {
        var (matter, was) = (matters[key], matters[key].Stage);
        (matter.Since, matter.Listed) = (day, true);
        Seen.Add((matter.Outlet, key, day, false));
        if (was == MorningStage.Unasked)
            matter.Stage = MorningStage.Asked;
        else if (matter.Scored.MayBeClue && cheats(matter.Outlet, day))
        {
            matter.Stage = MorningStage.Clue;
            raised[matter.Outlet].Add(new(Outlet.Origin.AddDays(day + 1).AddHours(2), matter.Scored.Hits));
        }
        else
            (matter.Stage, matter.Usual) = (MorningStage.Normal, UsualHits.Of(matter.Scored));
        return was;
    }
}
