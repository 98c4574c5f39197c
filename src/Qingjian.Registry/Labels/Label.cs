namespace Qingjian.Registry.Labels;

/// <summary>智慧标签: a saved condition that sources bear as a label while they meet it. Lists, map and exports choose by its name, as by the tags that people
/// set by hand; a label may ask for other labels.</summary>
internal sealed class Label : IInstallationWide, IVersioned
{
    public required string Id { get; init; }
    public required string Name { get; set; }

    /// <summary>What it is for.</summary>
    public string Note { get; set; } = "";
    public required LabelRule Rule { get; set; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public long Version { get; set; }
}

/// <summary>The filters of the list of sources, as its address holds them.</summary>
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

/// <summary>A source that bears a label, and until when it did.</summary>
internal sealed class Labelled
{
    public required string Id { get; init; }
    public required string LabelId { get; init; }
    public required string EnterpriseId { get; init; }

    /// <summary>First Beijing day.</summary>
    public DateOnly From { get; init; }

    /// <summary>First Beijing day without it; null while it bears it.</summary>
    public DateOnly? Until { get; set; }
}
