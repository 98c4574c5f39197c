using Qingjian.Simulator.People;

namespace Qingjian.Simulator.Sites;

/// <summary>The days of heavy pollution for which the demo city has its orange warning.</summary>
internal sealed record Haze(DateOnly First)
{
    public const int Days = 4;

    /// <summary>Those of the warning that is on record. Before there is one, the last days on which the simulated plants were under an order.</summary>
    public static async Task<Haze> Find(Person reader, DateOnly today, CancellationToken ct) =>
        new(
            (await reader.Rows("api/episodes?size=200", ct))
                .Where(episode => episode.Text("level") == "orange")
                .Min(episode => (DateOnly?)DateOnly.FromDateTime(episode.GetProperty("fromAt").GetDateTimeOffset().UtcDateTime.AddHours(8)))
                ?? DateOnly.FromDayNumber((today.DayNumber - 1) / 10 * 10)
        );

    /// <summary>What a site measures, with the particles that gather from the noon before and clear on the last evening.</summary>
    public Dictionary<string, double>? Over(DemoSite site, long hour, Dictionary<string, double>? values)
    {
        var since = hour - HourOf(First);
        if (values is null || !values.TryGetValue("a34004", out var fine))
            return values;
        var more = Math.Round(Math.Clamp(Math.Min((since + 12) / 12.0, (Days * 24 - since) / 6.0), 0, 1) * (105 + 30 * site.Load - 0.8 * fine));
        values["a34004"] += more;
        if (values.TryGetValue("a34002", out var coarse))
            values["a34002"] = coarse + more;
        return values;
    }

    /// <summary>About the city's AQI of a day, by its PM2.5.</summary>
    public int Index(DateOnly day)
    {
        var hours =
            from site in DemoSite.All
            where site.Kind == "air"
            from hour in Enumerable.Range(HourOf(day), 24)
            select Over(site, hour, site.At(hour))?["a34004"];
        return (int)(
            hours.Average()!.Value switch
            {
                <= 35 and var fine => fine * 50 / 35,
                <= 60 and var fine => 50 + (fine - 35) * 2,
                <= 115 and var fine => 100 + (fine - 60) * 50 / 55,
                var fine => 150 + (fine - 115) * 50 / 35,
            }
        );
    }

    private static int HourOf(DateOnly day) => (day.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber) * 24;
}
