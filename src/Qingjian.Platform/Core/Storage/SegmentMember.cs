namespace Qingjian.Platform.Core.Storage;

/// <summary>A source that currently has a label. The register of sources assigns the labels and shows their members to every module, so that whatever belongs
/// to a source can be filtered by label (<see cref="ModuleDb.Segment"/>).</summary>
public sealed class SegmentMember
{
    /// <summary>Name of the label.</summary>
    public required string Name { get; init; }

    /// <summary>The source.</summary>
    public required string EnterpriseId { get; init; }
}
