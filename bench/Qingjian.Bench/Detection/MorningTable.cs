using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Supervision;
using Morning = Qingjian.Bench.Detection.MorningMonth.Morning;

namespace Qingjian.Bench.Detection;

/// <summary>Prints the work that the morning list of a city makes. The month is played once with honest outlets only, and then ten times with
/// another tenth of them manipulated for up to a week.</summary>
internal static class MorningTable
{
    private const int Plays = 10;

    /// <param name="city">Simulated outlets over the same days.</param>
    public static void Print(IReadOnlyList<Trial> city, PatternRule rule, TriggerRule triggers)
    {
        var honest = new MorningMonth(rule, triggers).Play(city.Select(trial => trial.Untouched), (_, _) => false);
        var (mixed, fates) = (new List<Morning>(), new List<Fate>());
        foreach (var play in Enumerable.Range(0, Plays))
        {
            var laid = city.Select((trial, at) => at * Plays / city.Count == play && trial.Manipulated is [var first, ..] ? first : null).ToList();
            var month = new MorningMonth(rule, triggers).Play(
                city.Select((trial, at) => laid[at] is { } one ? trial.Untouched.With(one.Week) : trial.Untouched),
                (at, day) => day >= laid[at]?.Week.First
            );
            mixed.AddRange(month.Mornings);
            fates.AddRange(laid.Index().Where(each => each.Item is not null).Select(each => FateOf(each.Index, each.Item!, month, honest)));
        }
        var columns = new[] { honest.Mornings, mixed }.Select(all => all.FindAll(morning => morning.Day >= city[0].CountedFrom)).ToList();
        void Row(string name, bool workingDays, Func<Morning, int> of) =>
            Tables.Row([
                name,
                .. from all in columns
                let counts = all.Where(morning => morning.Worked || !workingDays).Select(of).ToList()
                select FormattableString.Invariant($"{counts.Average():0.0} ({counts.Max()})"),
            ]);
        Tables.Row($"{city.Count} outlets: mean (most)", "all honest", "a tenth manipulated");
        Row("new matters a day", false, morning => morning.New);
        Row("clues by score a day", false, morning => morning.Clues);
        Row("listed a working day", true, morning => morning.Listed.Count);
        Row("of these, answers to read", true, morning => morning.Listed.Count(stage => stage is MorningStage.Answered or MorningStage.Contradicted));
        Row("minutes a working day", true, morning => morning.Listed.Sum(Minutes));
        Row("answers about maintenance beside the list a day", false, morning => morning.Aside);
        Row("backlog after the list", true, morning => morning.Backlog);
        Row("of the backlog, ended unlisted a day", false, morning => morning.Lapsed);
        Row("open matters too light to be listed", true, morning => morning.Trifles);
        var reached = new Tally(0, 0, fates);
        Console.WriteLine($"Of {fates.Count} manipulations {reached.ShowCaught()} were listed or a clue within a week, after {reached.ShowDays()} days.");
    }

    // Assumed, not measured: to look at the curve and send the drafted question; to ring a silent plant and decide; to read an answer and decide.
    private static int Minutes(MorningStage stage) =>
        stage switch
        {
            MorningStage.Unasked => 2,
            MorningStage.Unanswered => 5,
            _ => 3,
        };

    // A matter that the honest month shows in the same week and in the same way does not count.
    private static Fate FateOf(int outlet, Laid laid, MorningMonth month, MorningMonth honest)
    {
        var anyway = honest.Seen.Where(seen => seen.Outlet == outlet && laid.InWeek(seen.Day)).Select(seen => (seen.Key, seen.Clue)).ToList();
        var days = month.Seen.Where(seen => seen.Outlet == outlet && laid.InWeek(seen.Day) && !anyway.Contains((seen.Key, seen.Clue)));
        return new(laid.Class, days.Min(seen => (double?)laid.DaysUntil(seen.Day)));
    }
}
