using Qingjian.Judgement.Patterns;
using static Qingjian.Tests.Judgement.Given;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>Examples of P35 to P39, of pH in units and of water at room temperature.</summary>
internal static class LastingExamples
{
    private static readonly FactorSeries[] Quiet = Over(4);

    internal static IEnumerable<CheckExample> All =>
        [
            Yes("P35", "diluted for four days", () => Quiet.With(Cod, Times(0.7)).Hits()),
            Yes("P35", "sinks by half", () => Quiet.With(Cod, (n, value) => value * (1 - n / 192.0)).Hits()),
            Yes("P35", "all is diluted with more water than ever", () => Quiet.With(Cod, Times(0.5)).With(Ammonia, Times(0.5)).With(Flow, Times(2)).Hits()),
            Yes("P35", "an analysis every four hours", () => Quiet.With(Cod, Times(0.6)).Always(Cod, (n, value) => n % 4 == 0 ? value : double.NaN).Hits()),
            Yes("P35", "pH rises by 0.6", () => Quiet.With(Ph, (_, value) => value + 0.6).Hits()),
            Yes("P35", "pH slides by one unit in five days", () => Over(5).With(Ph, (n, value) => value - n / 120.0).Hits()),
            No("P35", "less water", () => Quiet.With(Flow, Times(0.5)).Hits()),
            No("P35", "the end of a high spell", () => Quiet.Always(Cod, (n, value) => n is >= -96 and < 0 ? 2 * value : value).Hits()),
            No("P35", "a load lower than any that was learnt", () => Quiet.With(Cod, Times(0.7)).With(Flow, Times(0.3)).Hits()),
            Edge("P35", "by a tenth", false, () => Quiet.With(Cod, Times(0.9)).Hits()),
            Edge("P35", "for half a day", false, () => Quiet.With(Cod, (n, value) => n < 12 ? 0.7 * value : value).Hits()),
            Edge("P35", "for one day, which is half of the shortest stretch", true, () => Quiet.With(Cod, (n, value) => n < 24 ? 0.7 * value : value).Hits()),
            Yes("P36", "halved from ten to six", () => Quiet.With(Cod, HalvedAtNight).Hits()),
            Yes("P36", "a third less from one to five", () => Quiet.With(Cod, (n, value) => n % 24 is >= 1 and < 5 ? 0.67 * value : value).Hits()),
            No("P36", "a plant that has always run low at night", () => Quiet.Always(Cod, HalvedAtNight).Hits()),
            Edge("P36", "one night", false, () => Quiet.With(Cod, HalvedAtNight, from: 60).Hits()),
            Edge("P36", "two nights of three", true, () => Quiet.With(Cod, HalvedAtNight, from: 36).Hits()),
            Yes("P37", "peaks are damped", () => Quiet.With(Cod, Damped).Hits()),
            No("P37", "a control that has always damped them", () => Quiet.Always(Cod, Damped).Hits()),
            Edge("P37", "for one day", false, () => Quiet.With(Cod, Damped, from: 72).Hits()),
            Yes("P38", "an earlier stretch, scaled and with noise", () => Quiet.With(Cod, Replayed).Hits()),
            No("P38", "a timetable", () => Quiet.Always(Cod, (n, value) => Quiet.ValueOf(Cod, (n + 2400) % 24) + value / 20).Hits()),
            Edge("P38", "half a day of it", false, () => Quiet.With(Cod, Replayed, from: 84).Hits()),
            Yes("P39", "a factor that swung now scatters", () => Quiet.Always(Cod, SwingsUntil(0)).Hits()),
            No("P39", "one that has always scattered", () => Quiet.Hits()),
            Edge("P39", "for one day", false, () => Quiet.Always(Cod, SwingsUntil(72)).Hits()),
            No("P02", "a value that stands while no water flows", () => Quiet.With(Cod, (_, _) => 35.2).With(Flow, Times(0)).Hits()),
            Yes("P31", "pH jumps from 7.3 to 6.7", () => Quiet.With(Ph, (_, value) => value - 0.6).Hits()),
            Edge("P31", "pH moves by 0.15", false, () => Quiet.With(Ph, (_, value) => value - 0.15).Hits()),
            Yes("P20", "water of 12 degrees stays at 22", () => Quiet.With(Temperature, Room).Hits()),
            No("P20", "water that always has 22 degrees", () => Quiet.Always(Temperature, Room).Hits()),
            No("P20", "water that warms with the spring", () => Quiet.Always(Temperature, (n, value) => Room(n, value) + n / 36.0).Hits()),
            Edge("P20", "room temperature while nothing is discharged", false, () => Quiet.With(Temperature, Room).With(Flow, Times(0)).Hits()),
        ];

    private static Func<int, double, double> Times(double factor) => (_, value) => factor * value;

    private static Func<int, double, double> SwingsUntil(int hour) => (n, value) => n < hour ? value + 12 * Math.Sin(n / 5.0) : value;

    private static double Damped(int hour, double value) => Math.Min(value, 35 + (value - 35) / 10);

    private static double Replayed(int hour, double value) => 0.9 * Quiet.ValueOf(Cod, hour - 300) + value / 20;

    private static double Room(int hour, double value) => 21 + value / 12;
}
