using System.Text.Json.Serialization;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper as issued: content frozen, number fixed, digest in the evidence log. Never changed; a correction is a new paper.</summary>
[SearchIndex(nameof(Number), nameof(Title))]
public sealed class Paper : IShared, ISearched, IVersioned, ISequenced, IRevealsTask, IHasCheckCode
{
    string? IRevealsTask.RevealedTaskId() => OwnerType == "task" ? OwnerId : null;

    public required string Id { get; init; }

    /// <summary>Type of the entity that the paper belongs to, e.g. <c>case</c>.</summary>
    public required string OwnerType { get; init; }

    [UnderSeal, NamesVisit]
    public required string OwnerId { get; init; }
    public required string Division { get; init; }

    /// <summary>Code in <c>law/documents</c>.</summary>
    public required string Code { get; init; }
    public required string Title { get; init; }
    public string? Number { get; init; }

    /// <summary>Whether it goes to the party, and so is served.</summary>
    public bool ForParty { get; init; }
    public long Version { get; set; }

    /// <summary>The text as JSON of <see cref="PaperContent"/>.</summary>
    [Encrypted("制发的文书")]
    public required string Content { get; init; }
    public required string ContentSha256 { get; init; }
    public required string TemplateVersion { get; init; }

    /// <summary>Digest of the DOCX bytes in <see cref="PaperFile"/>.</summary>
    public required string DocxSha256 { get; init; }

    /// <summary>Date printed on the paper.</summary>
    public DateOnly PrintedOn { get; init; }
    public DateTimeOffset IssuedAt { get; init; }

    /// <inheritdoc />
    public long Position { get; init; } = ISequenced.Pending;
    public required string IssuedBy { get; init; }
    public required string IssuedByName { get; init; }

    /// <summary>How and when the party got it.</summary>
    public Service? Service { get; set; }

    /// <summary>The paper this one corrects, changes or revokes.</summary>
    public string? CorrectsId { get; init; }

    /// <summary>The guests of the owning entity when the paper was issued.</summary>
    public string Guests { get; init; } = "";
    public string? CancelledReason { get; set; }
}

/// <summary>The DOCX bytes of a paper, in the same transaction as its number.</summary>
public sealed class PaperFile
{
    public required string PaperId { get; init; }

    [Encrypted("制发的文书")]
    public required byte[] Docx { get; init; }
}

/// <summary>送达 (DOC36): the receipt date starts the clocks.</summary>
public sealed record Service(
    ServiceMethod Method,
    string Receiver,
    string? ReceiverRelation,
    DateOnly ReceivedOn,
    IReadOnlyList<string> ServedByNames,
    string? Witness,
    string? RefusalReason,
    string? ProofFileId,
    string ProofPaperId,
    DateTimeOffset RecordedAt,
    string RecordedByName
)
{
    /// <summary>送达地点; null where it was not recorded.</summary>
    public string? Place { get; init; }

    /// <summary>Number of the letter, the body that was entrusted or passed it on, the electronic address, or the medium of the notice; null for a paper
    /// that was handed over or left.</summary>
    public string? Through { get; init; }

    /// <summary>Set if the program itself delivered the stamped paper to the party, at <see cref="RecordedAt"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PortalDelivery? Portal { get; init; }
}

/// <summary>The digests of the files that were delivered to the party's portal, and who acknowledged them there.</summary>
public sealed record PortalDelivery(string SealName, string PdfSha256, string OfdSha256, string? AcknowledgedBy = null, DateTimeOffset? AcknowledgedAt = null);

public enum ServiceMethod
{
    /// <summary>直接送达.</summary>
    Direct,

    /// <summary>留置送达.</summary>
    Left,

    /// <summary>委托送达.</summary>
    Entrusted,

    /// <summary>邮寄送达.</summary>
    Post,

    /// <summary>转交送达.</summary>
    Forwarded,

    /// <summary>电子送达 (only with a signed confirmation, 处罚法 art 61).</summary>
    Electronic,

    /// <summary>公告送达.</summary>
    PublicNotice,
}

/// <summary>A number as given: stays with its reason when the paper is cancelled, so that the series has no gap.</summary>
public sealed class PaperNumber
{
    public required string Kind { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }
    public int Sequence { get; init; }
    public required string Number { get; init; }
    public required string PaperId { get; init; }
    public string? CancelledReason { get; set; }
}
