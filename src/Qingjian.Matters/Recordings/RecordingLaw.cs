using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Recordings;

/// <summary>How far recordings may differ from the record, and how soon after the visit they are stored.</summary>
internal sealed record RecordingRule(int LateStartMinutes, int EarlyEndMinutes, int LongestBreakMinutes, int StoreWithinHours, int FromSiteMetres);

/// <summary>The versions of <c>law/recording-rules</c>.</summary>
internal sealed class RecordingLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<RecordingRule> rules = new(storage.Value, "recording-rules");

    /// <summary>The time from which files are required. Earlier visits are compared too, but nobody is asked for their files.</summary>
    public DateTimeOffset Since => BeijingTime.StartOf(rules.On(DateOnly.MinValue).From);

    public LawVersion<RecordingRule> GetVersionFor(Inspection record) => rules.On(BeijingTime.DayOf(record.StartedAt));

    public RecordingRule GetRuleOn(DateOnly day) => rules.On(day).Body;

    /// <summary>When the files of a visit have to be stored; null while it has no end.</summary>
    public DateTimeOffset? CalculateDue(Inspection record) => CalculateDue(record.StartedAt, record.EndedAt);

    public DateTimeOffset? CalculateDue(DateTimeOffset start, DateTimeOffset? end) => end?.AddHours(GetRuleOn(BeijingTime.DayOf(start)).StoreWithinHours);
}
