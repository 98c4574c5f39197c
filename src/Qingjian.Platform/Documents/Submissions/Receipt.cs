using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Submissions;

/// <summary>回执: proof that an enterprise stated something, when, and with which content. It is written in the commit of the statement itself and never changed.
/// Its text is entered in the evidence log, so anybody who holds it can have it checked.</summary>
internal sealed class Receipt : IDivisionScoped, IOfEnterprise, IHasCheckCode
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string Number { get; init; }

    /// <summary>What was stated, as the audit log words it.</summary>
    public required string Title { get; init; }
    public required string AboutId { get; init; }
    public DateTimeOffset At { get; init; }
    public required string SignedBy { get; init; }

    /// <summary>Who filled it in, where another person signed it.</summary>
    public string? FilledBy { get; init; }

    /// <summary>The text as JSON of <see cref="Papers.PaperContent"/>.</summary>
    public required string Content { get; init; }
    public required string ContentSha256 { get; init; }
}
