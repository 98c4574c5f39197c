using System.Text;
using System.Text.Json;
using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;

namespace Qingjian.Evidence.Verification;

/// <summary>Checks an evidence bundle: the checkpoint by its keys, each entry by its proof, each content by the digest in its entry, that
/// nothing else lies in it, and by its description that nothing was taken out.</summary>
public static class BundleVerification
{
    /// <summary>Checks a bundle.</summary>
    /// <param name="zip">The bundle; must be seekable.</param>
    /// <param name="known">Keys to trust; when empty those in the bundle are taken, and the report says so.</param>
    /// <param name="report">Where the faults go.</param>
    public static void Run(Stream zip, IReadOnlyCollection<INoteVerifier> known, VerificationReport report)
    {
        try
        {
            using var members = new BundleMembers(zip);
            Check(members, known, report);
        }
        catch (Exception e) when (e is InvalidDataException or JsonException or IOException or NotSupportedException)
        {
            report.Add(new Fault(FaultCode.Unreadable, null, e is JsonException ? BundleManifest.FileName : "", null, null, e.Message));
        }
    }

    private static void Check(BundleMembers members, IReadOnlyCollection<INoteVerifier> known, VerificationReport report)
    {
        (report.IsRepacked, report.Leftovers) = (members.IsRepacked, members.Leftovers);
        var manifestBytes = members.Small(BundleManifest.FileName) ?? throw new InvalidDataException($"缺少 {BundleManifest.FileName}，这不是完整的证据包。");
        var manifest = JsonSerializer.Deserialize(manifestBytes, BundleJson.Default.BundleManifest);
        if (manifest?.Format != BundleManifest.CurrentFormat)
            throw new InvalidDataException($"不认识 {BundleManifest.FileName} 的格式，请换用新版的核验程序。");

        var keysInside = members.Small(BundleManifest.KeysName);
        var keys = KeyRing.Choose(known, keysInside, BundleManifest.KeysName, report);
        var note = members.Small(BundleManifest.CheckpointName);
        Checkpoint? checkpoint = null;
        var refusal = note is null ? NoteRefusal.NoSignatures : Checkpoint.Open(note, keys, out checkpoint);
        if (refusal != NoteRefusal.None)
            report.Add(new Fault(FaultCode.CheckpointRefused, null, BundleManifest.CheckpointName, null, null, refusal.ToString()));
        report.Checkpoint = checkpoint;
        KeyRing.CheckNames(keysInside, BundleManifest.KeysName, checkpoint?.Origin ?? ClaimedOrigin(note), report);

        var listed = new HashSet<string>(StringComparer.Ordinal)
        {
            BundleManifest.FileName,
            BundleManifest.KeysName,
            BundleManifest.CheckpointName,
            VerificationPage.FileName,
        };
        var entries = new List<CheckedEntry>();
        var digests = new Dictionary<(string Path, string? Salt), TreeDigest?>(); // a film that three entries speak of is read once
        foreach (var entry in manifest.Entries)
        {
            listed.Add(entry.Entry);
            if (entry.Content is not null)
                listed.Add(entry.Content);
            entries.Add(CheckEntry(members, entry, checkpoint, digests, report));
            report.Entries++;
        }
        if (entries.TrueForAll(each => each.Entry?.Subject != manifest.Object))
            report.Add(new Fault(FaultCode.FileUnproven, manifest.Object, BundleManifest.FileName, null, manifest.Object, null));
        var package = report.IsArchivePackage = PackageManifest.IsPackage(members, manifest);
        foreach (var name in members.Names.Where(name => !listed.Contains(name)))
            report.Add(new Fault(package ? FaultCode.FileAdded : FaultCode.FileUnproven, null, name, null, null, null));
        foreach (var name in members.Doubled)
            report.Add(new Fault(package ? FaultCode.FileDoubled : FaultCode.FileUnproven, null, name, null, null, null));
        var vouched = BundleItems.Check(members, manifest.Object, entries, report);
        if (package)
            PackageManifest.Check(manifest, entries, report);
        if (!vouched && members.Small(VerificationPage.FileName) is { } page && !page.AsSpan().SequenceEqual(Encoding.UTF8.GetBytes(VerificationPage.Html)))
            report.Skip(VerificationPage.FileName);
    }

    // A renamed key opens no checkpoint. That names its log twice, so it still shows which of the two was changed.
    private static string? ClaimedOrigin(byte[]? note)
    {
        var text = Encoding.UTF8.GetString(note ?? []);
        var origin = text.Split('\n', 2)[0];
        return origin.Length > 0 && text.Contains($"\n— {origin} ", StringComparison.Ordinal) ? origin : null;
    }

    private static CheckedEntry CheckEntry(
        BundleMembers members,
        BundleManifestEntry listed,
        Checkpoint? checkpoint,
        Dictionary<(string, string?), TreeDigest?> digests,
        VerificationReport report
    )
    {
        var bytes = members.Small(listed.Entry);
        if (bytes is null)
        {
            report.Add(new Fault(FaultCode.FileMissing, null, listed.Entry, null, null, null));
            return new CheckedEntry(listed, null, false, null);
        }
        if (!EntryReader.TryRead(bytes, out var entry, out var why))
        {
            report.Add(new Fault(FaultCode.EntryMalformed, Subjects.Of(bytes), listed.Entry, null, null, why));
            return new CheckedEntry(listed, null, false, null);
        }
        var proof = new List<TreeDigest>();
        foreach (var text in listed.Proof)
            if (TreeDigest.TryParseBase64(text, out var hash))
                proof.Add(hash);
        var leaf = Sha256TreeHash.Instance.Leaf(bytes);
        var proven =
            checkpoint is not null
            && proof.Count == listed.Proof.Count
            && InclusionProof.Verify(Sha256TreeHash.Instance, leaf, listed.Index, checkpoint.Size, proof, checkpoint.Root);
        if (checkpoint is not null && !proven)
            report.Add(new Fault(FaultCode.ProofWrong, entry!.Subject, listed.Entry, null, checkpoint.Root.ToHex(), leaf.ToHex()));
        return new CheckedEntry(listed, entry, proven, listed.Content is null ? null : CheckContent(members, listed.Content, entry!, digests, report));
    }

    private static ItemState CheckContent(
        BundleMembers members,
        string path,
        EvidenceEntry entry,
        Dictionary<(string, string?), TreeDigest?> digests,
        VerificationReport report
    )
    {
        if (!digests.TryGetValue((path, entry.Salt), out var found))
        {
            report.Files++;
            using var content = members.Read(path);
            try
            {
                digests[(path, entry.Salt)] = found = content is null ? null : SaltedDigest.Of(content, entry.Salt);
            }
            // It fails the zip's own checksum. The other members are still checked.
            catch (InvalidDataException)
            {
                report.Add(new Fault(FaultCode.FileChanged, entry.Subject, path, null, entry.Sha256.ToHex(), null));
                return ItemState.Changed;
            }
        }
        if (found == entry.Sha256)
            return ItemState.Whole;
        report.Add(new Fault(found is null ? FaultCode.FileMissing : FaultCode.FileChanged, entry.Subject, path, null, entry.Sha256.ToHex(), found?.ToHex()));
        return found is null ? ItemState.Missing : ItemState.Changed;
    }
}
