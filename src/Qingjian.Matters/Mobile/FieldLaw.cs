using Qingjian.Matters.Recordings;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Mobile;

/// <summary>What <c>law/field-work</c> says. A place is doubted as that of a track or a recording is, by their tables.</summary>
/// <param name="ClockSeconds">A phone's clock further than this from the server's is marked.</param>
/// <param name="AccuracyMetres">A place less exact than this is marked.</param>
/// <param name="SpeedKmh">A faster way from one place to the next is marked.</param>
/// <param name="SiteMetres">A place further than this from the source is marked.</param>
/// <param name="KeepDays">Days after the receipt for which the phone keeps everything.</param>
/// <param name="ComplaintMetres">Complaints from this near, of the last <paramref name="ComplaintDays"/> days, are shown before a visit.</param>
internal sealed record FieldRules(int ClockSeconds, int AccuracyMetres, int SpeedKmh, int SiteMetres, int KeepDays, int ComplaintMetres, int ComplaintDays);

internal sealed class FieldLaw(IOptions<StorageOptions> storage, TrackLaw tracks, RecordingLaw recordings)
{
    private readonly LawTable<FieldRules> rules = new(storage.Value, "field-work");

    public FieldRules At(DateTimeOffset instant)
    {
        var day = BeijingTime.DayOf(instant);
        var track = tracks.On(day);
        return rules.On(day).Body with { AccuracyMetres = track.VagueMetres, SpeedKmh = track.JumpKmh, SiteMetres = recordings.On(day).FromSiteMetres };
    }
}
