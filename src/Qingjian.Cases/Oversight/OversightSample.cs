namespace Qingjian.Cases.Oversight;

internal enum OversightSampleKind
{
    [Label("案件")]
    Case,

    [Label("现场检查")]
    Inspection,
}

/// <summary>A case or a record of inspection that an oversight looks at.</summary>
internal sealed class OversightSample : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string RoundId { get; init; }

    /// <summary>The position, counted from 0. Drawn samples come first, in the order drawn.</summary>
    public int Place { get; init; }
    public bool Drawn { get; init; }
    public OversightSampleKind Kind { get; init; }

    [UnderSeal]
    public required string ObjectId { get; init; }
    public required string Number { get; init; }
    public required string Title { get; init; }

    /// <summary>Ids of everybody who worked on the case or record.</summary>
    public required IReadOnlyList<string> Involved { get; init; }

    /// <summary>Name of who examined it; null until then.</summary>
    public string? ExaminedBy { get; set; }
    public string? Note { get; set; }
}
