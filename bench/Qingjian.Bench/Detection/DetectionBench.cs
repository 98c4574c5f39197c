using System.Diagnostics;
using System.Globalization;
using Qingjian.Bench.Detection.HeldOut;
using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Rules;

namespace Qingjian.Bench.Detection;

/// <summary>How many manipulations become a clue, how soon, and how many clues are groundless. Whoever changes a model works with
/// <c>training</c>, which also prints the threshold of each budget.</summary>
internal static class DetectionBench
{
    public const string Usage = "detection [simulated outlets] | detection training [simulated outlets] [seed]";

    public static int Run(string[] args)
    {
        var training = args is [_, "training", ..];
        if (args.Skip(training ? 2 : 1).Any(word => !int.TryParse(word, CultureInfo.InvariantCulture, out var number) || number < 1))
        {
            Console.WriteLine(Usage);
            return 2;
        }
        if (MeasuredSeries.Skips("detection"))
            return 0;
        if (Environment.GetEnvironmentVariable(RealOutlets.FurtherVariable) is not { Length: > 0 })
            Console.WriteLine($"Without further real series; {RealOutlets.FurtherVariable} may name their folder.");
        var book = Book();
        var newest = book.PatternVersions[^1];
        void Mornings(List<Trial> trials, PatternRule rule) =>
            MorningTable.Print(trials.FindAll(trial => trial.Group == SimulatedOutlet.Group), rule, book.TriggersOn(DateOnly.FromDateTime(Outlet.Origin))!);
        if (training)
        {
            var trials = Training.Trials(Number(args, 2, 60), Number(args, 3, 1), newest);
            Tables.Figures(trials, newest);
            Tables.Budgets(trials, newest);
            Mornings(trials, newest);
            return 0;
        }
        List<Trial> heldOut = [.. HeldOutTrials.Real(newest), .. HeldOutTrials.Simulated(Number(args, 1, 300), newest)];
        Tables.Figures(heldOut, newest);
        Tables.Thresholds(heldOut, newest, newest.Scoring!.Budgets);
        Mornings(heldOut, newest);
        return 0;
    }

    /// <summary>All models over one day of a province, each outlet with four factors and 92 days behind it; the hours are in memory.</summary>
    public static int Province(string[] args)
    {
        if (MeasuredSeries.Skips("models"))
            return 0;
        var (count, rule) = (Number(args, 1, 2_500), Book().PatternVersions[^1]);
        var outlets = RealOutlets.All(training: false).Where(outlet => outlet.Factors.Count == 4 && outlet.Days > 150).ToList();
        var watch = Stopwatch.StartNew();
        var hits = ParallelEnumerable.Range(0, count).Sum(at => outlets[at % outlets.Count].HitsOf(92 + at % 58, rule).Count);
        Console.WriteLine(FormattableString.Invariant($"{count} outlets (goal 60 s): {watch.Elapsed.TotalSeconds:0.0} s, {hits} hits"));
        return 0;
    }

    public static Rulebook Book() => Rulebook.Load(LawFolder.Read(LawFolder.Shipped)).Book;

    public static int Number(string[] args, int at, int usual) => args.Length > at ? int.Parse(args[at], CultureInfo.InvariantCulture) : usual;
}
