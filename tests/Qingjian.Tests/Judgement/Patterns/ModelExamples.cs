using Qingjian.Judgement.Patterns;
using Qingjian.Vocabulary;
using static Qingjian.Tests.Judgement.Given;

namespace Qingjian.Tests.Judgement;

/// <summary>Examples of P25 to P34, and of what their version asks further of older patterns. Those that are not hit are innocent.</summary>
internal static class ModelExamples
{
    /// <summary>First hour of the day that is judged; twenty days teach.</summary>
    internal const int Today = 20 * 24;

    internal static readonly DateTime Judged = First.AddHours(Today);

    private static readonly string[] Gases = ["a21002", "a21026", "a34013"];

    internal static IEnumerable<CheckExample> All =>
        [
            Yes("P25", "twice as high while the officers are there", Inspected(Times(2, Today + 10, 3))),
            No("P25", "a plant that does so every day at ten", Inspected((n, value) => n % 24 is >= 10 and < 13 ? 2 * value : value)),
            Edge("P25", "a tenth higher", false, Inspected(Times(1.1, Today + 10, 3))),
            Edge("P25", "half as high", true, Inspected(Times(0.4, Today + 10, 3))),
            Yes("P26", "the day is cut off at 40", Found(Plant((n, value) => n >= Today ? Math.Min(value, 40) : value))),
            No("P26", "an instrument that moves in steps of five", Found(Plant((_, value) => Math.Round(value / 5) * 5))),
            Edge("P26", "three hours at one height", false, Found(Plant((n, value) => n - Today is 4 or 6 or 9 ? 52 : value))),
            Edge("P26", "five of them", true, Found(Plant((n, value) => n - Today is 4 or 6 or 9 or 10 or 12 ? 52 : value))),
            Yes("P27", "half as high after maintenance", Maintained(Times(0.5, Today - 14, 48))),
            No("P27", "maintenance that changes nothing", Maintained(AsItIs)),
            Edge("P27", "the work was on another analyser", false, Maintained(Times(0.5, Today - 14, 48), "a21026")),
            Yes("P28", "a neighbour's curve, scaled, raised and three hours later", Neighbours(n => 0.6 * Gas(n - 3, 7) + 5)),
            No("P28", "the same working hours and load", Neighbours(n => Gas(n, 0))),
            No("P28", "a power cut at both", Neighbours(n => n == Today + 9 ? 900 : Gas(n, 0), n => n == Today + 9 ? 900 : Gas(n, 7))),
            No("P28", "one timetable at both", Neighbours(n => Gas(n % 24, 7), n => Gas(n % 24, 7))),
            Edge("P28", "a day later", true, Neighbours(n => Gas(n - 24, 7))),
            Edge("P28", "an hour more", false, Neighbours(n => Gas(n - 25, 7))),
            Yes("P29", "one hour at twice the level", Found(Plant(Times(2, Today + 9, 1)))),
            No("P29", "all gases leap together", Found(Plant(Times(2, Today + 9, 1), all: true))),
            No("P29", "a batch at nine every day", Found(Plant((n, value) => n % 24 == 9 ? 2 * value : value))),
            Edge("P29", "one hour at a third", true, Found(Plant(Times(0.3, Today + 9, 1)))),
            Edge(
                "P29",
                "three days are too few to learn from",
                false,
                Found(Plant((n, value) => n < Today - 72 ? double.NaN : Times(2, Today + 9, 1)(n, value)))
            ),
            Yes("P30", "one gas sinks by a third in two days", Found(Plant(Sinks(0.35, 48)))),
            No("P30", "all gases sink with the load", Found(Plant(Sinks(0.35, 48), all: true))),
            Edge("P30", "by a tenth", false, Found(Plant(Sinks(0.1, 48)))),
            Yes("P31", "diluted from nine on", Found(Plant(Times(0.6, Today + 9, 24)))),
            No("P31", "the load falls, and all gases with it", Found(Plant(Times(0.6, Today + 9, 24), all: true))),
            Edge("P31", "a step of a tenth", false, Found(Plant(Times(0.9, Today + 9, 24)))),
            Yes("P31", "the end of a dilution of four days", Found(Plant(Times(0.7, Today - 90, 96)))),
            No("P31", "the way back from an outlier", Found(Plant(Times(3, Today + 9, 2)))),
            Edge("P31", "a step upward", true, Found(Plant(Times(1.8, Today + 9, 24)))),
            Yes("P32", "sinks by half in three days", Found(Plant(Sinks(0.55, 72)))),
            No("P32", "a plant that runs low two days in five", Found(Plant((n, value) => n / 24 % 5 is 0 or 4 ? 0.5 * value : value))),
            Yes("P32", "below the floor at which the analyser stands most nights", Found(Plant((n, value) => (n < Today ? 1 : 0.5) * Floored(n, value)))),
            No("P32", "at that floor all day", Found(Plant((n, value) => n < Today ? Floored(n, value) : 2))),
            No("P32", "a plant that runs low one day in every week", Found(Plant((n, value) => n / 24 % 7 == 6 ? 0.5 * value : value))),
            Edge("P32", "rises as much", false, Found(Plant(Sinks(-1, 72)))),
            Yes("P33", "twenty hours drawn with a ruler", Found(Plant(Ruled(20)))),
            No("P33", "a factor that is always smooth", Found(Plant((n, _) => 40 + 8 * Math.Sin(n / 9.0)))),
            Edge("P33", "six hours", false, Found(Plant(Ruled(6)))),
            Yes("P34", "one gas is that of five days and twelve hours before", Found(Swinging(n => n >= Today ? n - 132 : n))),
            Yes("P34", "random numbers around 40", Found([Of(Gases[0], n => n >= Today ? 40 + 3 * Noise(n, 5) : Swung(n, 0)), .. Swinging(n => n)[1..]])),
            No("P34", "the load takes another course, and all gases with it", Found(Swinging(n => n >= Today ? n - 132 : n, all: true))),
            Edge("P34", "for four hours", false, Found(Swinging(n => n >= Today + 20 ? n - 132 : n))),
            Yes("P01", "zero without a limit", Found(Plant(Times(0, Today + 5, 4)))),
            No("P01", "zero every night", Found(Plant((n, value) => n % 24 < 6 ? 0 : value))),
            Yes("P02", "frozen without a limit", Found(Plant((n, value) => n - Today is >= 5 and < 12 ? 41.37 : value))),
            Yes("P02", "frozen again at that level", Found(Plant((n, value) => (n - Today is >= 5 and < 12) || (n + 24) / 72 is 2 or 5 ? 41.37 : value))),
            No("P02", "a coarse instrument that often stands for hours", Found(Plant((_, value) => Math.Round(value / 15) * 15))),
            Yes("P04", "a leap that the past never saw", Found(Plant(Times(3, Today + 9, 1)))),
            No("P04", "a leap as on most days", Found(Plant((n, value) => n % 24 == 9 ? 3 * value : value))),
            Edge("P13", "eight hours copied", true, Found(Plant((n, value) => n - Today is >= 5 and < 13 ? Gas(n - 100, 0) : value))),
            Yes("P14", "digits that were even and are no longer", Found(Plant((n, value) => n >= Today - 150 ? Math.Round(value, 1) + 0.05 : value))),
            No("P14", "an instrument that always rounds", Found(Plant((_, value) => Math.Round(value, 1)))),
        ];

    /// <summary>A gas of a plant whose load moves by day, over days and from hour to hour, with some noise of its own.</summary>
    internal static double Gas(int n, int gas) =>
        40 * (1 + 0.1 * Math.Sin(n * Math.PI / 12) + 0.05 * Math.Sin(n / 17.0) + 0.04 * Noise(n, 9) + 0.03 * Noise(n, gas));

    /// <summary>Three gases without limits, of which the first, or all, are changed.</summary>
    internal static FactorSeries[] Plant(Func<int, double, double> change, bool all = false) =>
        [.. Gases.Select((factor, gas) => Of(factor, n => all || gas == 0 ? change(n, Gas(n, gas)) : Gas(n, gas)))];

    internal static Func<int, double, double> Times(double factor, int from, int hours) => (n, value) => n >= from && n < from + hours ? factor * value : value;

    internal static double AsItIs(int n, double value) => value;

    private static double Noise(int n, int of) => (double)(Natural(n + 100 + 5000 * of) - 40m) / 10;

    private static FactorSeries Of(string factor, Func<int, double> value) =>
        Series(Today + 24, (n, hour) => hour with { Value = Sent(value(n)), Measured = Sent(value(n)) }, factor, limit: null) with
        {
            LastDecimal = 0.01m,
        };

    private static decimal? Sent(double value) => double.IsNaN(value) ? null : Math.Round(value.ToDecimal(), 2);

    private static Func<int, double, double> Sinks(double share, int hours) =>
        (n, value) => value * (1 - share * Math.Max(0, n - (Today + 23 - hours)) / hours);

    private static double Floored(int n, double value) => n % 24 < 8 ? 2 : value / 4;

    // A gas that follows a restless load closely.
    private static double Swung(int n, int gas) => Gas(n, gas) * (1 + 0.3 * Noise(n, 8));

    private static FactorSeries[] Swinging(Func<int, int> hour, bool all = false) =>
        [.. Gases.Select((factor, gas) => Of(factor, n => Swung(all || gas == 0 ? hour(n) : n, gas)))];

    private static Func<int, double, double> Ruled(int hours) => (n, value) => n >= Today + 2 && n < Today + 2 + hours ? 41 - 0.13 * (n - Today) : value;

    private static Func<IEnumerable<PatternHit>> Found(FactorSeries[] plant) => () => FindPatterns.FindHits(plant, Judged, Newest);

    private static Func<IEnumerable<PatternHit>> Inspected(Func<int, double, double> change) =>
        () => Visits.FindAtInspections(Plant(change), [(Judged.AddHours(9.8), Judged.AddHours(13))], Judged, Newest);

    private static Func<IEnumerable<PatternHit>> Maintained(Func<int, double, double> change, string factor = "a21002") =>
        () => Visits.FindAfterMaintenance(Plant(change), [new(Judged.AddHours(-15), Judged.AddHours(-14)) { Factors = [factor] }], Judged, Newest);

    private static Func<IEnumerable<PatternHit>> Neighbours(Func<int, double> own, Func<int, double>? other = null) =>
        () =>
            Twins
                .FindMatches([Of(Gases[0], own)], Curve.Of("other", [Of(Gases[0], other ?? (n => Gas(n, 7)))]), Judged, Newest.Patterns[Twins.Code])
                .Select(twin => Twins.Hit(twin, "运维公司", "邻厂", Newest.Patterns[Twins.Code]));
}
