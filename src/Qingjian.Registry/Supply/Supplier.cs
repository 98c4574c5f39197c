namespace Qingjian.Registry.Supply;

/// <summary>接入平台: another platform that sends entries automatically, with a key of its own. Its entries always get its registered origin, whatever it
/// sends.</summary>
internal sealed class Supplier : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Name { get; init; }

    /// <summary>Its area: nothing outside it can be read or written.</summary>
    public required string Division { get; init; }

    /// <summary>Code of the origin in <c>law/source-entries</c>.</summary>
    public required string Origin { get; init; }

    /// <summary>Kinds of entry that the platform may send and read.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>SHA-256 of the key.</summary>
    public required string KeyHash { get; init; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public DateTimeOffset EndsAt { get; set; }
    public DateTimeOffset? LastAt { get; set; }

    /// <summary>Number of entries that the platform has added or changed.</summary>
    public int Brought { get; set; }
}
