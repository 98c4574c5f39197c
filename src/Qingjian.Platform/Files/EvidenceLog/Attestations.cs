using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Proves to another installation that an action in this installation entered some content into the evidence log.</summary>
/// <param name="Checkpoint">The signed checkpoint, as it is published.</param>
/// <param name="Index">Place of the entry in the log, from 0.</param>
/// <param name="Entry">Its bytes.</param>
/// <param name="Path">Hexadecimal hashes that lead from the entry to the root of the checkpoint.</param>
public sealed record Attestation(byte[] Checkpoint, long Index, byte[] Entry, IReadOnlyList<string> Path);

/// <summary>The result of checking an <see cref="Attestation"/>.</summary>
public enum Attested
{
    /// <summary>One of the keys signed for this content.</summary>
    Proved,

    /// <summary>None of the keys signed its checkpoint.</summary>
    ByOtherKey,

    /// <summary>The content or a part of the attestation was changed.</summary>
    Altered,
}

/// <summary>Makes attestations of this installation and checks those of others.</summary>
public sealed class Attestations
{
    private readonly PlatformDb db;
    private readonly LocalEvidenceLog evidenceLog;
    private readonly Sequencer sequencer;

    internal Attestations(PlatformDb db, LocalEvidenceLog evidenceLog, Sequencer sequencer) =>
        (this.db, this.evidenceLog, this.sequencer) = (db, evidenceLog, sequencer);

    /// <summary>The public keys by which others check this installation's attestations, one per line; empty while the log is not open.</summary>
    public string Keys => FilterUsableKeys(evidenceLog.Keys);

    /// <summary>The keys of a list that can be used for checking, one per line; empty when there is none or a line is not a key.</summary>
    public static string FilterUsableKeys(string keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        var lines = string.Join('\n', keys.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return string.Join('\n', (KeyRing.Read(lines) ?? []).Select(static known => known.Key));
    }

    /// <summary>Enters content into the evidence log with the commit of an action.</summary>
    /// <returns>Its SHA-256, lower-case hexadecimal.</returns>
    public static string Enter(AuditRecord audit, byte[] content)
    {
        ArgumentNullException.ThrowIfNull(audit);
        ArgumentNullException.ThrowIfNull(content);
        var digest = SaltedDigest.Of(content).ToHex();
        audit.AddEvidence(EntryTypes.EvidenceAdded, digest, content.Length);
        return digest;
    }

    /// <summary>Attests what an action on an object has entered; a checkpoint is signed if need be. Refused while the entry has not reached the log.</summary>
    public async Task<Outcome<Attestation>> Attest(EvidenceObject about, string sha256, CancellationToken ct)
    {
        await sequencer.CatchUp(ct);
        var logIndex = await db
            .Evidence.Where(row => row.ObjectType == about.Type && row.ObjectId == about.Id && row.Sha256 == sha256)
            .Select(row => row.LogIndex)
            .FirstOrDefaultAsync(ct);
        if (logIndex is not { } index || await sequencer.SignUpTo(index, ct) is not { } head || evidenceLog.Current is not { } log)
            return Refusal.Of("evidence-waiting", "存证条目正在写入日志，请几秒后再试。");
        return new Attestation(
            head.Note.ToArray(),
            index,
            log.Entry(index),
            [.. log.Inclusion(index, head.Checkpoint.Size).Select(static hash => hash.ToHex())]
        );
    }

    /// <summary>Checks the attestation of another installation. Never throws on any bytes.</summary>
    /// <param name="attestation">The attestation as it was received.</param>
    /// <param name="keys">Public keys of that installation, one per line, received through another channel.</param>
    /// <param name="objectType">Type of the object whose action must have entered the content: any upload is in the log too, and proves nothing.</param>
    /// <param name="content">The bytes that it is to attest.</param>
    public static Attested Check(Attestation attestation, string keys, string objectType, byte[] content)
    {
        ArgumentNullException.ThrowIfNull(attestation);
        if (Checkpoint.Open(attestation.Checkpoint, KeyRing.Read(keys) ?? [], out var head) == NoteRefusal.NoKnownKey)
            return Attested.ByOtherKey;
        var (hash, path) = (Sha256TreeHash.Instance, new List<TreeDigest>());
        foreach (var text in attestation.Path)
            if (TreeDigest.TryParseHex(text, out var node))
                path.Add(node);
            else
                return Attested.Altered;
        return
            head is not null
            && InclusionProof.Verify(hash, hash.Leaf(attestation.Entry), attestation.Index, head.Size, path, head.Root)
            && EntryReader.TryRead(attestation.Entry, out var entry, out _)
            && entry!.Subject.StartsWith($"{objectType}/", StringComparison.Ordinal)
            && entry.Sha256 == SaltedDigest.Of(content)
            ? Attested.Proved
            : Attested.Altered;
    }
}
