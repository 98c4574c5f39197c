using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Home;

/// <summary>开发区 that the list of divisions lacks. Below a city it counts as a county, below a county as a township.</summary>
internal sealed class DevelopmentZone : IVersioned
{
    /// <summary>Its division code, which begins with that of its parent.</summary>
    public required string Id { get; init; }
    public required string Name { get; set; }
    public required string Parent { get; init; }

    /// <summary>A removed zone is offered nowhere, but old rows still show its name.</summary>
    public DateTimeOffset? RemovedAt { get; set; }
    public long Version { get; set; }

    public Division AsDivision() => new(Id, Name, Parent, Id.Length == 6 ? "county" : "township");
}
