using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Bench.Detection;

/// <summary>Prints the figures of some trials under one rule.</summary>
internal static class Tables
{
    private static readonly int[] UsualBudgets = [1, 2, 3, 5, 10, 20];

    public static void Figures(IReadOnlyList<Trial> trials, PatternRule rule)
    {
        var tallies = trials.Select(trial => (trial.Name, trial.Group, Tally: trial.WeighedBy(rule)(rule.ClueFrom))).ToList();
        var groups = tallies.GroupBy(each => each.Group, each => each.Tally).Concat(tallies.GroupBy(_ => "all", each => each.Tally)).ToList();
        Row($"clues from {rule.ClueFrom}", "manipulations", "a clue within a week", "median days", "outlet-months", "groundless", "per 100 outlets and month");
        foreach (var group in tallies.GroupBy(each => each.Name, each => each.Tally).Concat(groups))
        {
            var sum = Tally.Sum(group);
            Row(group.Key, sum.Fates.Count, sum.ShowCaught(), sum.ShowDays(), Math.Round(sum.Months, 1), sum.Groundless, sum.ShowRate());
        }
        Row(["class", .. groups.Select(group => group.Key), "a clue within a week", "median days"]);
        void Classes(string name, Func<string, bool> among)
        {
            var sums = groups.ConvertAll(group => Tally.Sum(group).Only(among));
            Row([name, .. sums.Select(sum => $"{sum.Caught} of {sum.Fates.Count}"), sums[^1].ShowCaught(), sums[^1].ShowDays()]);
        }
        var names = trials.SelectMany(trial => trial.Manipulated).Select(laid => laid.Class).Distinct().Order(StringComparer.Ordinal);
        foreach (var part in names.GroupBy(name => Array.Exists(Manipulation.Training, known => known.Name == name)))
        {
            foreach (var name in part)
                Classes(name, name.Equals);
            Classes(part.Key ? "classes of training" : "held-out classes", part.Contains);
        }
    }

    /// <summary>For each budget the lowest threshold from which on all keep within it.</summary>
    public static void Budgets(IReadOnlyList<Trial> trials, PatternRule rule)
    {
        var at = Weighed(trials, rule);
        var falling = Enumerable.Range(0, 900).Select(step => 0.999m - step / 1000m).Select(threshold => (Threshold: threshold, at(threshold).Rate)).ToList();
        var rows = UsualBudgets.Select(budget => new ClueBudget(budget, falling.TakeWhile(each => each.Rate <= budget).LastOrDefault((1m, 0)).Item1));
        Thresholds(trials, rule, rows);
    }

    /// <summary>What the thresholds of some budgets give.</summary>
    public static void Thresholds(IReadOnlyList<Trial> trials, PatternRule rule, IEnumerable<ClueBudget> budgets)
    {
        var at = Weighed(trials, rule);
        Row("budget", "threshold", "a clue within a week", "median days", "groundless per 100 outlets and month");
        foreach (var (budget, sum) in budgets.Select(budget => (budget, at(budget.ClueFrom))))
            Row(budget.Groundless, budget.ClueFrom, sum.ShowCaught(), sum.ShowDays(), sum.ShowRate());
    }

    public static void Row(params object[] cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");

    private static Func<decimal, Tally> Weighed(IReadOnlyList<Trial> trials, PatternRule rule)
    {
        var weighed = trials.Select(trial => trial.WeighedBy(rule)).ToList();
        return threshold => Tally.Sum(weighed.Select(tally => tally(threshold)));
    }
}
