using Qingjian.Hj212;
using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Contract;

/// <summary>Readings as the loggers reported them, by MN. The registry determines which outlet a logger reports for on a day (<c>Station.OutletOf</c>). Results
/// are never null, and a missing value is never given as zero. Answers within milliseconds; thread-safe.</summary>
public interface IReadings
{
    /// <summary>Readings of one logger, oldest first.</summary>
    /// <param name="mn">The logger.</param>
    /// <param name="kind">Which periods.</param>
    /// <param name="from">First period start, inclusive.</param>
    /// <param name="until">Exclusive.</param>
    IReadOnlyList<Reading> Of(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until);

    /// <summary>The oldest or the newest few readings of one logger, in that order. Further readings are not loaded.</summary>
    IReadOnlyList<Reading> Take(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until, int max, bool newestFirst);

    /// <summary>Readings of the loggers with these MNs in a stretch of time. A reading whose factors are not accessed costs little.</summary>
    IReadOnlyList<Reading> ListAll(PeriodKind kind, DateTimeOffset from, DateTimeOffset until, IReadOnlySet<string> mns);

    /// <summary>The newest reading of a logger that starts in the stretch; null when there is none.</summary>
    Reading? FindLatest(string mn, PeriodKind kind, DateTimeOffset from, DateTimeOffset until);

    /// <summary>What one reading held before its present values, oldest first.</summary>
    IReadOnlyList<Reading> ListRevisions(string mn, PeriodKind kind, DateTimeOffset time);

    /// <summary>What readings of all loggers in a stretch of time held before their present values, by logger, time and revision.</summary>
    IReadOnlyList<Reading> ListRevisedIn(PeriodKind kind, DateTimeOffset from, DateTimeOffset until);

    /// <summary>Changes of period values after a position, in order. The caller should store the last position together with the results of processing the
    /// changes.</summary>
    IReadOnlyList<ReadingChange> ListChanges(long after, int take);

    /// <summary>Completes when a period value has been stored after this call; then ask for <see cref="ListChanges"/>. Wait with a time limit
    /// too: another node may have stored it.</summary>
    Task NextPeriodValue { get; }
}

/// <summary>All factors of one logger and period.</summary>
/// <param name="Mn">The logger.</param>
/// <param name="Kind">Which period.</param>
/// <param name="Time">Its start, or the moment, Beijing time.</param>
/// <param name="Revision">How often a value of it changed; 0 as first sent.</param>
/// <param name="Factors">In the order sent.</param>
public sealed record Reading(string Mn, PeriodKind Kind, DateTimeOffset Time, int Revision, IReadOnlyList<FactorReading> Factors)
{
    /// <summary>The factor of that code, null when it was not sent.</summary>
    public FactorReading? Find(string code)
    {
        foreach (var factor in Factors)
            if (factor.Code == code)
                return factor;
        return null;
    }
}

/// <summary>One factor of a reading, in the unit the station sends.</summary>
/// <param name="Code">HJ 212-2017 code; the logger's own where no table knows it.</param>
/// <param name="Flag">The letter that its 数据标记 is read as: N F M S D C T B P, or any other for an unknown flag; N when none was sent.</param>
public sealed record FactorReading(string Code, char Flag)
{
    /// <summary>What the logger sent and what that means, where it is more than that letter; else null.</summary>
    public FlagMeaning? Meaning { get; init; }

    /// <summary>The flag as it was sent.</summary>
    public string FlagText => Meaning?.Sent ?? Flag.ToString();

    /// <summary>Chinese name of the flag.</summary>
    public string FlagName => Meaning?.Word ?? DataFlags.NameOf(Flag) ?? FlagMeaning.Unknown(FlagText).Word;

    /// <summary>Whether the flag speaks of how a plant runs, and not of the instrument.</summary>
    public bool FlagIsState => Meaning?.StateMarks is not null;

    /// <summary>What was sent in place of <see cref="Value"/> where that is no number, such as an operating state.</summary>
    public string? Text { get; init; }

    /// <summary>Mean of the period (Avg), or the momentary value (Rtd).</summary>
    public decimal? Value { get; init; }

    /// <summary>Least value of the period.</summary>
    public decimal? Min { get; init; }

    /// <summary>Greatest value of the period.</summary>
    public decimal? Max { get; init; }

    /// <summary>Converted mean or momentary value (ZsAvg, ZsRtd); gas only.</summary>
    public decimal? Converted { get; init; }

    /// <summary>Least converted value.</summary>
    public decimal? ConvertedMin { get; init; }

    /// <summary>Greatest converted value.</summary>
    public decimal? ConvertedMax { get; init; }

    /// <summary>Emission or flow of the period (Cou), in the mass unit.</summary>
    public decimal? Total { get; init; }

    /// <summary>Other fields as sent, by suffix: EFlag, SampleTime, RS, RT, Data, makers' own …</summary>
    public IReadOnlyDictionary<string, string> Others { get; init; } = NoOthers;

    /// <summary>A value lies outside what is physically possible; kept as sent.</summary>
    public bool Suspect { get; init; }

    /// <summary>Came later than two intervals after its time (补传).</summary>
    public bool Late { get; init; }

    /// <summary>From a list of another system, not from a logger: no packet stands behind it.</summary>
    public bool Imported { get; init; }

    /// <summary>The file and row of an imported value; null for a value of a logger, and for one that an earlier version imported.</summary>
    public ImportedFrom? From { get; init; }

    /// <summary>The valid hours behind an imported day mean, where its table says.</summary>
    public int? ValidHours { get; init; }

    /// <summary>The raw packet it came in.</summary>
    public long RawPacketId { get; init; }

    /// <summary>When that packet arrived.</summary>
    public DateTimeOffset ReceivedAt { get; init; }

    private static readonly IReadOnlyDictionary<string, string> NoOthers = new Dictionary<string, string>();
}
