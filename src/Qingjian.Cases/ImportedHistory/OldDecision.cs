namespace Qingjian.Cases.ImportedHistory;

/// <summary>An imported decision as format 2 stored it. Each is converted to a case at start-up, and no new rows are written.</summary>
internal sealed class OldDecision : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Number { get; init; }

    public required string NumberKey { get; init; }
    public bool NoPenalty { get; init; }
    public required string Party { get; init; }

    /// <summary>The party's name, normalised for comparison.</summary>
    public required string PartyKey { get; init; }

    /// <summary>The 18-character credit code, or the nine-character 组织机构代码 that became its characters 9 to 17.</summary>
    public string? CreditCode { get; init; }
    public required string CauseCode { get; init; }
    public required string CauseName { get; init; }
    public required string Facts { get; init; }

    /// <summary>The day of discovery, or the day of the decision if the list did not state it.</summary>
    public DateOnly FoundOn { get; init; }
    public DateOnly DecidedOn { get; init; }

    /// <summary>Null if no fine was imposed or the list did not state it.</summary>
    public Money? Fine { get; init; }
    public required string ImportedByName { get; init; }
    public DateTimeOffset ImportedAt { get; init; }
}

/// <summary>Why the last start could not make a case of the <see cref="OldDecision"/> with this id.</summary>
internal sealed class OldDecisionFault
{
    public required string Id { get; init; }
    public required string Why { get; init; }
}
