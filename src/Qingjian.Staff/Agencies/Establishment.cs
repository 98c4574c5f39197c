namespace Qingjian.Staff.Agencies;

/// <summary>编制 of an organisation, under its id.</summary>
internal sealed class Establishment : IVersioned
{
    public required string Id { get; init; }

    /// <summary>Posts of its own, without those of the organisations below; null where nobody has said.</summary>
    public int? Quota { get; set; }

    /// <summary>局队站合一: branch, team and monitoring station are one unit.</summary>
    public bool Combined { get; set; }
    public long Version { get; set; }
}
