namespace Qingjian.Staff.Agencies;

/// <summary>编制 of an organisation, stored under the organisation's id.</summary>
internal sealed class Establishment : IVersioned
{
    public required string Id { get; init; }

    /// <summary>The organisation's own authorised posts, without those of the organisations below it; null where none are registered.</summary>
    public int? Quota { get; set; }

    /// <summary>局队站合一: branch, team and monitoring station are one unit.</summary>
    public bool Combined { get; set; }
    public long Version { get; set; }
}
