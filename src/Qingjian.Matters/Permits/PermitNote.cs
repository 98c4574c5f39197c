namespace Qingjian.Matters.Permits;

internal enum PermitNoteKind
{
    Done,
    Missed,
    Waived,
    Claimed,
    Reminded,
    Settled,
    Asked,
    Clue,
}

/// <summary>What a person said or did about a due day or a question. The due days and questions themselves are calculated from the file and are not
/// stored.</summary>
internal sealed class PermitNote : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public required string EnterpriseId { get; init; }
    public required string Division { get; init; }

    /// <summary>See <see cref="PermitItem"/>.</summary>
    public required string Subject { get; init; }

    /// <summary>How many notes on the subject came before it.</summary>
    public int Position { get; init; }
    public PermitNoteKind Kind { get; init; }
    public required string Remark { get; init; }

    /// <summary>See <see cref="PermitItem.Basis"/>.</summary>
    public required string Basis { get; init; }
    public DateOnly? AskAgainOn { get; set; }
    public string? RequestId { get; set; }
    public string? ClueId { get; set; }
    public required string NotedBy { get; init; }
    public DateTimeOffset NotedAt { get; init; }
    public DateTimeOffset? TakenBackAt { get; set; }

    public string Describe() => $"{NotedBy} {BeijingTime.DayOf(NotedAt):O}{(Remark.Length > 0 ? "：" : "")}{Remark}";
}
