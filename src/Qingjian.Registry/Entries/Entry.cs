using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>档案条目: what one origin says about one subject of a source, such as a boiler, an approval or the officer in charge. Another origin that describes the
/// same subject has an entry of its own; <see cref="EntryKind.Origins"/> says which entry counts.</summary>
[StoredName("registry.entry")]
internal sealed class Entry : IDivisionScoped, IOfEnterprise, IVersioned, IKeepsHistory
{
    public required string Id { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Division { get; set; }

    /// <summary>Code of its <see cref="EntryKind"/>.</summary>
    public required string Kind { get; init; }

    /// <summary>The name that distinguishes the entry from others of its kind, e.g. MF0101.</summary>
    public required string Name { get; set; }

    /// <summary>Code of its <see cref="EntryOrigin"/>.</summary>
    public required string Origin { get; init; }

    /// <summary>By code of the field; what nobody answered is left out.</summary>
    public required IReadOnlyDictionary<string, string> Answers { get; set; }

    /// <summary>First Beijing day on which it holds; null when it is not known.</summary>
    public DateOnly? From { get; set; }

    /// <summary>Last day, inclusive; null while it holds.</summary>
    public DateOnly? Until { get; set; }

    /// <summary>Last day on which it may be renewed; null when nothing runs out.</summary>
    public DateOnly? RenewBy { get; set; }

    /// <summary>Ids of stored files.</summary>
    public IReadOnlyList<string> Files { get; set; } = [];
    public string Note { get; set; } = "";

    /// <summary>Who entered the present state.</summary>
    public required string By { get; set; }
    public DateTimeOffset Since { get; set; }
    string IKeepsHistory.FileId => EnterpriseId!;
    public long Version { get; set; }

    public bool IsValidOn(DateOnly day) => (From is null || From <= day) && (Until is null || day <= Until);
}
