namespace Qingjian.Cases.ImportedHistory;

/// <summary>An imported decision as format 2 stored it. The start makes a case of each, and nothing writes new ones.</summary>
internal sealed class OldDecision : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Number { get; init; }

    public required string NumberKey { get; init; }
    public bool NoPenalty { get; init; }
    public required string Party { get; init; }

    /// <summary>The name as it is compared.</summary>
    public required string PartyKey { get; init; }

    /// <summary>Of 18 symbols, or the 组织机构代码 of nine that became its symbols 9 to 17.</summary>
    public string? CreditCode { get; init; }
    public required string CauseCode { get; init; }
    public required string CauseName { get; init; }
    public required string Facts { get; init; }

    /// <summary>Day of the discovery; that of the decision where the list did not say.</summary>
    public DateOnly FoundOn { get; init; }
    public DateOnly DecidedOn { get; init; }

    /// <summary>Null where none was given, or the list did not say.</summary>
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
