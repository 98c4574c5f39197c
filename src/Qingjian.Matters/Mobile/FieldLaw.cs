using Qingjian.Matters.Recordings;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Mobile;

/// <summary>The rules of <c>law/field-work</c>. The thresholds for a doubtful position come from the tables for tracks and recordings.</summary>
/// <param name="ClockSeconds">A phone's clock further than this from the server's is marked.</param>
/// <param name="AccuracyMetres">A place less exact than this is marked.</param>
/// <param name="SpeedKmh">Movement from one position to the next that is faster than this is marked.</param>
/// <param name="SiteMetres">A place further than this from the source is marked.</param>
/// <param name="KeepDays">Days after the receipt for which the phone keeps everything.</param>
/// <param name="ComplaintMetres">Complaints within this distance, from the last <paramref name="ComplaintDays"/> days, are shown before a visit.</param>
internal sealed record FieldRules(int ClockSeconds, int AccuracyMetres, int SpeedKmh, int SiteMetres, int KeepDays, int ComplaintMetres, int ComplaintDays);

internal sealed class FieldLaw(IOptions<StorageOptions> storage, TrackLaw tracks, RecordingLaw recordings)
{
    private readonly LawTable<FieldRules> rules = new(storage.Value, "field-work");

    public FieldRules GetRulesAt(DateTimeOffset instant)
    {
        var day = BeijingTime.DayOf(instant);
        var track = tracks.On(day);
        return rules.On(day).Body with { AccuracyMetres = track.VagueMetres, SpeedKmh = track.JumpKmh, SiteMetres = recordings.GetRuleOn(day).FromSiteMetres };
    }
}
