namespace Qingjian.Staff.Qualifying;

/// <summary>What a qualification is for.</summary>
internal enum QualificationKind
{
    [Label("岗位培训")]
    PostTraining,

    [Label("装备操作")]
    Device,

    [Label("业务技能")]
    Skill,
}

internal enum Tier
{
    [Label("初级")]
    Basic,

    [Label("中级")]
    Middle,

    [Label("高级")]
    High,
}

/// <summary>What an officer has shown that he can do: by an examination in this program, or by a paper from elsewhere. The division is that of his
/// organisation.</summary>
internal sealed class Qualification : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public QualificationKind Kind { get; init; }
    public Tier Tier { get; init; }

    /// <summary>Code of the kind of equipment; null unless it is for a device.</summary>
    public string? DeviceKind { get; init; }

    /// <summary>The course, or what the paper calls it.</summary>
    public required string Title { get; init; }

    /// <summary>The number of the certificate.</summary>
    public required string Number { get; init; }
    public required string Issuer { get; init; }
    public DateOnly ValidFrom { get; init; }

    /// <summary>Last day, inclusive; null where it has no end.</summary>
    public DateOnly? ValidUntil { get; init; }

    /// <summary>The page of the examination by which the qualification was earned; null for one from elsewhere.</summary>
    public string? EarnedAt { get; init; }
    public string? WithdrawnFor { get; set; }
    public long Version { get; set; }
}
