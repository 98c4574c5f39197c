namespace Qingjian.Registry.Labels;

/// <summary>智慧标签: a saved condition; sources carry the label while they meet it. Lists, the map and exports filter by its name, as by the tags that people set
/// by hand. A condition may refer to other labels.</summary>
internal sealed class Label : IInstallationWide, IVersioned
{
    public required string Id { get; init; }
    public required string Name { get; set; }

    /// <summary>The purpose of the label.</summary>
    public string Note { get; set; } = "";
    public required LabelRule Rule { get; set; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public long Version { get; set; }
}

/// <summary>The filters of the list of sources, as they appear in its URL.</summary>
internal sealed record LabelRule(
    string? Q = null,
    string? Division = null,
    string? State = null,
    string? Industry = null,
    string? Medium = null,
    string? Tag = null,
    string? Kind = null,
    string? Risk = null,
    string? Credit = null,
    string? List = null
);

/// <summary>A period during which a source carries a label.</summary>
internal sealed class Labelled
{
    public required string Id { get; init; }
    public required string LabelId { get; init; }
    public required string EnterpriseId { get; init; }

    /// <summary>First Beijing day.</summary>
    public DateOnly From { get; init; }

    /// <summary>First Beijing day without the label; null while the source still carries it.</summary>
    public DateOnly? Until { get; set; }
}
