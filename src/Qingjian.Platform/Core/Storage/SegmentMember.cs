namespace Qingjian.Platform.Core.Storage;

/// <summary>A source that bears a label now. The register of sources makes the labels and shows their members to every room, so that whatever belongs to
/// a source can be chosen by them (<see cref="ModuleDb.Segment"/>).</summary>
public sealed class SegmentMember
{
    /// <summary>Name of the label.</summary>
    public required string Name { get; init; }

    /// <summary>The source.</summary>
    public required string EnterpriseId { get; init; }
}
