using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Ruling J9: the hours for which an outlet is not responsible if their values are missing or late. Rates, verdicts and checks all use this
/// class.</summary>
internal sealed class ExcusedHours(OurFault ours, Rulebook book, IStations stations, IReadings readings)
{
    private const string Code = "J9";
    private static readonly DateOnly ShippedFrom = new(2000, 1, 1);

    private readonly Dictionary<(string OutletId, Outage Outage), HashSet<string>> sent = [];

    public OurFault Ours => ours;

    /// <summary>The shipped ruling holds where a bureau's own rulings do not answer the question.</summary>
    public static Ruling? RulingOn(Rulebook book, DateOnly day) => book.RulingsOn(day)?.Find(Code) ?? book.RulingsOn(ShippedFrom)?.Find(Code);

    /// <summary>How long before and after an outage a value shows that its factor was being sent. Zero excuses nothing.</summary>
    public static TimeSpan Margin(Rulebook book, DateOnly day) =>
        TimeSpan.FromHours(ushort.TryParse(RulingOn(book, day)?.Setting, CultureInfo.InvariantCulture, out var hours) ? hours : 0);

    /// <param name="hour">Its beginning, Beijing clock.</param>
    public bool Holds(string outletId, string factor, DateTime hour) => SentAround(outletId, hour)?.Contains(factor) == true;

    /// <summary>The beginnings of the excused hours of a day.</summary>
    public HashSet<DateTime> Of(string outletId, string factor, DateOnly day) =>
        [.. Enumerable.Range(0, 24).Select(hour => day.ToDateTime(new TimeOnly(hour, 0))).Where(hour => Holds(outletId, factor, hour))];

    /// <summary>The factors that an outlet sent around the outage that affects an hour; null where no outage affects it.</summary>
    public IReadOnlySet<string>? SentAround(string outletId, DateTime hour)
    {
        if (ours.OfHour(BeijingTime.InstantOf(hour)) is not { } outage)
            return null;
        if (!sent.TryGetValue((outletId, outage), out var factors))
            sent[(outletId, outage)] = factors = Read(outletId, outage);
        return factors;
    }

    private HashSet<string> Read(string outletId, Outage outage)
    {
        var margin = Margin(book, BeijingTime.DayOf(outage.Since));
        var (start, end) = (ours.Before(outage.Since, margin), ours.After(outage.Since, margin));
        // Values received after the end of the margin are left out, so that the result no longer changes from then on.
        return
        [
            .. from station in stations.SpeakingFor(outletId)
            from reading in readings.Of(station.Mn, PeriodKind.Hour, start, end)
            where station.Bindings.Any(binding => binding.OutletId == outletId && binding.Holds(BeijingTime.DayOf(reading.Time)))
            from factor in reading.Factors
            where factor.ReceivedAt <= end || reading.Revision > 0
            select factor.Code,
        ];
    }
}
