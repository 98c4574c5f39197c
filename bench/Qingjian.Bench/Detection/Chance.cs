namespace Qingjian.Bench.Detection;

/// <summary>The random numbers of simulated outlets and manipulations.</summary>
internal static class Chance
{
    public static double Between(this Random chance, double min, double max) => min + (max - min) * chance.NextDouble();

    public static double Normal(this Random chance) => Math.Sqrt(-2 * Math.Log(1 - chance.NextDouble())) * Math.Cos(Math.Tau * chance.NextDouble());

    /// <summary>Whether something that happens so many times a month happens in this hour.</summary>
    public static bool Happens(this Random chance, double timesAMonth) => chance.NextDouble() < timesAMonth / (30 * 24);

    /// <summary>Noise around zero with a standard deviation, which forgets its past in about so many hours.</summary>
    public static double[] Wander(this Random chance, int hours, double deviation, double memory)
    {
        var (values, kept) = (new double[hours], Math.Exp(-1 / memory));
        for (var at = 0; at < hours; at++)
            values[at] = at == 0 ? deviation * chance.Normal() : kept * values[at - 1] + Math.Sqrt(1 - kept * kept) * deviation * chance.Normal();
        return values;
    }

    /// <summary>A level that is drawn anew so many times a month.</summary>
    public static double[] Levels(this Random chance, int hours, double timesAMonth, Func<double> draw)
    {
        var values = new double[hours];
        for (var at = 0; at < hours; at++)
            values[at] = at == 0 || chance.Happens(timesAMonth) ? draw() : values[at - 1];
        return values;
    }

    /// <summary>The hours of events that begin so many times a month. Short ones are more frequent than long ones.</summary>
    public static bool[] Events(this Random chance, int hours, double timesAMonth, int shortest, int longest)
    {
        var within = new bool[hours];
        for (var at = 0; at < hours; at++)
            if (chance.Happens(timesAMonth))
                Array.Fill(within, true, at, Math.Min(hours - at, (int)Math.Exp(chance.Between(Math.Log(shortest), Math.Log(longest + 1)))));
        return within;
    }
}
