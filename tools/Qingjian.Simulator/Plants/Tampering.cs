namespace Qingjian.Simulator.Plants;

/// <summary>Five small plants whose COD is not as measured, one way each, for the models to find. Written by logger and day alone.</summary>
internal static class Tampering
{
    private const int Diluted = 56,
        Clipped = 57,
        Leaping = 58,
        Copying = 60,
        Maintained = 63;

    // MN of the neighbour whose curve is sent.
    private const string Neighbour = "010000A8900016F061105701";
    private const int VisitHour = 10;

    /// <summary>What is sent in place of the true value of a moment.</summary>
    public static double Sent(int place, Substance factor, DateTime local, double value)
    {
        var hour = HourOfTurn(local);
        return factor.Code != "w01018"
            ? value
            : place switch
            {
                Diluted when hour is >= 21 and < 56 => 0.5 * value,
                Clipped when hour < 48 => Math.Min(value, factor.Level),
                Leaping when hour == 38 => 0.2 * value,
                Copying when hour < 48 => 0.7 * Weather.At(Neighbour, factor, local) + 3,
                Maintained when hour is > VisitHour and < 72 => 0.55 * value,
                _ => value,
            };
    }

    /// <summary>Whether the maintenance firm is there.</summary>
    public static bool Visited(int place, DateTime local) => place == Maintained && HourOfTurn(local) == VisitHour;

    // All of it comes again every thirteen days.
    private static long HourOfTurn(DateTime local) => local.Ticks / TimeSpan.TicksPerHour % (13 * 24);
}
