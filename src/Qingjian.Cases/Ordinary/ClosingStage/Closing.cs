namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>结案 (DOC41).</summary>
internal sealed record Closing(string Ground, string Result, string ProposedBy, string ProposedByName, DateTimeOffset ProposedAt)
{
    public string? PaperId { get; init; }
    public string? ApprovedByName { get; init; }
    public DateOnly? On { get; init; }

    /// <summary>归档; from then on nothing is done to the case (办法30 art 80).</summary>
    public Archived? Archived { get; init; }
}

/// <param name="On">Beijing day.</param>
/// <param name="Number">档号.</param>
/// <param name="Term">保管期限.</param>
/// <param name="ByName">Who filed it.</param>
internal sealed record Archived(DateOnly On, string Number, ArchiveTerm Term, string ByName);

internal enum ArchiveTerm
{
    [Label("永久")]
    Permanent,

    [Label("30年")]
    ThirtyYears,

    [Label("10年")]
    TenYears,
}
