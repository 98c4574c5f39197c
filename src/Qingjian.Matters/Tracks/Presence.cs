using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Tracks;

/// <summary>Whether the track of an officer agrees with a sealed record that names him. The row contains no location and remains after the track is
/// deleted.</summary>
internal sealed class Presence : IDivisionScoped
{
    [UnderSeal]
    public required string InspectionId { get; init; }
    public required string PersonId { get; init; }
    public required string Name { get; init; }

    /// <summary>Number and target of the record.</summary>
    public required string Title { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public DateOnly VisitedOn { get; init; }

    /// <summary>Null where his track says nothing of that time.</summary>
    public bool? There { get; set; }

    /// <summary>How many stretches the task had when they were read; a phone that was offline may bring more.</summary>
    public int Stretches { get; set; }

    /// <summary>True if a point lies within the fence during the time of the record; false if that time has trusted points but none within the fence; otherwise
    /// null.</summary>
    public static bool? WasPresent(Inspection record, IEnumerable<TrackPoint> points, Fence fence, TrackRules rules)
    {
        var track = Track.Of(points.Where(point => point.At >= record.StartedAt && point.At <= record.EndedAt), rules);
        return Stay.Of(track, fence, rules) is not null ? true
            : track.Lines.Count > 0 ? false
            : null;
    }
}
