using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Tree;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The audit record of one operation, with the events and evidence entries that are written in the same transaction as the change.</summary>
/// <param name="Kind">Dotted verb, e.g. <c>case.decide</c>.</param>
/// <param name="ObjectType">Kind of the object, e.g. <c>case</c>.</param>
/// <param name="ObjectId">Id of the object.</param>
/// <param name="Title">Chinese line for the trail; no personal data beyond the object's own name.</param>
public sealed record AuditRecord(string Kind, string ObjectType, string ObjectId, string Title)
{
    /// <summary>Reason given by the person, where one is asked for.</summary>
    public string? Reason { get; init; }

    /// <summary>Where its object lies, for an act that has no row of the object at hand; it decides who sees the entries.</summary>
    internal (string Division, string? EnterpriseId)? Area { get; init; }

    /// <summary>Among several acts of one commit: the rows that this one changes, where they are not its object and what hangs on it.</summary>
    public IReadOnlyList<object>? Rows { get; init; }

    internal List<object> Events { get; } = [];
    internal List<EvidenceItem> Evidence { get; } = [];

    /// <summary>Stored files that are handed in, each with the id of the thing that takes it.</summary>
    internal List<(string To, string Id)> Files { get; } = [];

    /// <summary>Tells a fact to whoever listens, after the commit. See <see cref="Events"/>.</summary>
    public AuditRecord Publish(object message)
    {
        Events.Add(message);
        return this;
    }

    /// <summary>Tells a fact no sooner than at an instant; it is stored with the commit all the same.</summary>
    public AuditRecord Publish(object message, DateTimeOffset notBefore) => Publish(new Events.HeldFact(message, notBefore));

    /// <summary>Takes over what another act brings to the commit; its entries keep their own object.</summary>
    internal void Merge(AuditRecord other)
    {
        Events.AddRange(other.Events);
        Files.AddRange(other.Files);
        Evidence.AddRange(
            other.Evidence.Select(item => item with { ObjectType = item.ObjectType ?? other.ObjectType, ObjectId = item.ObjectId ?? other.ObjectId })
        );
    }

    /// <summary>Enters a stored file into the evidence log. The digest goes in as it is, without a salt: it is also the file's name,
    /// so that the offline verifier can hold the file against the log.</summary>
    /// <param name="type">One of <see cref="EntryTypes"/>.</param>
    /// <param name="sha256">Lower-case hexadecimal SHA-256 of the content; for a batch the root of its row hashes.</param>
    /// <param name="size">Size of the content in bytes; for a batch the number of its rows.</param>
    /// <exception cref="ArgumentException">No such type, or no such digest.</exception>
    public AuditRecord AddEvidence(string type, string sha256, long size)
    {
        if (!EntryTypes.All.Contains(type))
            throw new ArgumentException($"\"{type}\" is not a type of entry.", nameof(type));
        if (!TreeDigest.TryParseHex(sha256, out var digest))
            throw new ArgumentException("A digest has 64 hexadecimal digits.", nameof(sha256));
        Evidence.Add(new(type, digest.ToHex(), size, "", null, null, null));
        return this;
    }

    /// <summary>Enters a stored file that is handed in to the object. Where that is under a <see cref="CaseSeal"/>, the file comes under it too.</summary>
    public AuditRecord AttachFile(string fileId, string sha256, long size)
    {
        Files.Add((ObjectId, fileId));
        AddEvidence(EntryTypes.EvidenceAdded, sha256, size);
        Evidence[^1] = Evidence[^1] with { FileId = fileId };
        return this;
    }

    /// <summary>Enters a stored file with both its digests; <paramref name="sm3"/> is lower-case hexadecimal, or null where the file has none.</summary>
    /// <exception cref="ArgumentException">No such type, or no such digest.</exception>
    public AuditRecord AddEvidence(string type, string sha256, long size, string? sm3)
    {
        if (sm3 is not null && !TreeDigest.TryParseHex(sm3, out _))
            throw new ArgumentException("A digest has 64 hexadecimal digits.", nameof(sm3));
        AddEvidence(type, sha256, size);
        Evidence[^1] = Evidence[^1] with { Sm3 = sm3 };
        return this;
    }

    /// <summary>Enters a step whose content is a record: kept as JSON beside the entry, digested with a salt, so that equal records do
    /// not show as equal and the log tells nothing of an erased one.</summary>
    /// <exception cref="ArgumentException">No such type.</exception>
    public AuditRecord AddEvidence(string type, object content)
    {
        if (!EntryTypes.All.Contains(type))
            throw new ArgumentException($"\"{type}\" is not a type of entry.", nameof(type));
        Evidence.Add(EvidenceItem.Of(type, content));
        return this;
    }
}

/// <summary>One line for the evidence log. Without an object of its own it belongs to that of the act.</summary>
internal sealed record EvidenceItem(string Type, string Sha256, long Size, string Salt, string? Content, string? ObjectType, string? ObjectId)
{
    public string? Sm3 { get; init; }
    public string? FileId { get; init; }

    /// <summary>Where its object lies, if not where that of the act does.</summary>
    public (string Division, string? EnterpriseId)? Area { get; init; }

    /// <summary>A record kept as JSON beside its entry, digested behind a salt.</summary>
    public static EvidenceItem Of(string type, object content)
    {
        var text = JsonSerializer.Serialize(content, content.GetType(), StoredJson.Options);
        var salt = SaltedDigest.NewSalt();
        var bytes = Encoding.UTF8.GetBytes(text);
        return new(type, SaltedDigest.Of(bytes, salt).ToHex(), bytes.Length, salt, text, null, null);
    }
}
