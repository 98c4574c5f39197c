using System.Text.Json.Serialization;
using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>What one site measured in one period, with the full history of submissions and reviews.</summary>
internal sealed class SiteValues : IDivisionScoped, IVersioned
{
    public required string SiteId { get; init; }
    public SitePeriod Period { get; init; }
    public DateTimeOffset At { get; init; }
    public required string Division { get; init; }

    /// <summary>The values that count now.</summary>
    public required IReadOnlyDictionary<string, decimal> Measured { get; set; }

    /// <summary>Oldest first; append-only.</summary>
    public IReadOnlyList<ValueEntry> Entries { get; set; } = [];
    public long Version { get; set; }

    /// <summary>The current value of a factor, whether or not it counts.</summary>
    public SiteValue? CurrentValue(string code) => FindLastValue(code, _ => true);

    /// <summary>Finds the entry that supplied a factor's value, ignoring later reviews.</summary>
    public ValueEntry? SourceOf(string code) => Entries.LastOrDefault(entry => entry.Way is not ValueWay.Review && entry.Values.ContainsKey(code));

    /// <summary>Whether an incoming value differs from the last one received. A repeated value is not new, so it stays void if a review voided it, and a value
    /// that a logger repeats does not undo a correction.</summary>
    public bool IsNewValue(ValueWay way, string code, SiteValue value) =>
        FindLastValue(code, entry => way is ValueWay.Logger ? entry.Way is ValueWay.Logger : entry.Way is not ValueWay.Review) is not { } last
        || (last.Number, last.Flaw) != (value.Number, value.Flaw);

    public void Enter(ValueEntry entry)
    {
        var validValues = Measured.ToDictionary();
        foreach (var (code, value) in entry.Values)
            if (value is { Flaw: null, Number: { } number })
                validValues[code] = number;
            else
                validValues.Remove(code);
        (Measured, Entries) = (validValues, [.. Entries, entry]);
    }

    /// <summary>审核: records a person's review of some of the period's factors.</summary>
    /// <param name="valid">Null undoes a review.</param>
    public void Review(IReadOnlyCollection<string> codes, bool? valid, string by, DateTimeOffset at, string reason, string? decisionId = null)
    {
        var values = codes.ToDictionary(
            code => code,
            code => CurrentValue(code)! with { Flaw = valid is false ? ValueFlaw.Void : null, Confirmed = valid is true }
        );
        if (values.Count > 0)
            Enter(new(ValueWay.Review, by, at, reason, values, decisionId));
    }

    private SiteValue? FindLastValue(string code, Func<ValueEntry, bool> filter) =>
        Entries.LastOrDefault(entry => filter(entry) && entry.Values.ContainsKey(code))?.Values[code];
}

/// <summary>Values of one period that arrived together.</summary>
/// <param name="By">A person, or the MN of a logger.</param>
/// <param name="Note">The row of a file, the id of a packet, the number of a sample, the reason of a review.</param>
/// <param name="DecisionId">Set for a review that decided on suspect hours.</param>
internal sealed record ValueEntry(
    ValueWay Way,
    string By,
    DateTimeOffset At,
    string Note,
    IReadOnlyDictionary<string, SiteValue> Values,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? DecisionId = null
);

/// <param name="Number">In the unit of its factor.</param>
/// <param name="Sent">The text as received, if it holds more than the number: another unit, a sign or a flag.</param>
/// <param name="Flaw">Why it does not count; null when it does.</param>
/// <param name="Confirmed">A person declared it valid, so it is no longer suspect.</param>
internal sealed record SiteValue(
    decimal? Number,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Sent = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ValueFlaw? Flaw = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Confirmed = false
);

internal enum ValueWay
{
    [Label("接口")]
    Interface,

    [Label("文件")]
    File,

    [Label("数采仪")]
    Logger,

    [Label("审核")]
    Review,

    [Label("实验室")]
    Laboratory,
}

internal enum ValueFlaw
{
    [Label("带标记", Tone.Paused)]
    Flagged,

    [Label("不合理", Tone.Bad)]
    Impossible,

    [Label("未检出")]
    Undetected,

    [Label("审核无效", Tone.Near)]
    Void,
}
