using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Shared;
using Qingjian.Platform.Files.EvidenceLog.Suites;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Verifies the whole installation against its signed log: the log itself, the stored files, and every row that stores what was entered. It changes
/// nothing, and the installation may be running.</summary>
public sealed class CheckIntegrity
{
    private static readonly string[] Trees = ["sha256", "sm3"];
    private readonly LocalEvidenceLog evidenceLog;
    private readonly MainDatabase store;
    private readonly CheckShared shared;
    private readonly IServiceScopeFactory scopes;

    internal CheckIntegrity(LocalEvidenceLog evidenceLog, MainDatabase store, CheckShared shared, IServiceScopeFactory scopes) =>
        (this.evidenceLog, this.store, this.shared, this.scopes) = (evidenceLog, store, shared, scopes);

    /// <summary>Reads everything once; takes about as long as reading the stored files does.</summary>
    public async Task<IntegrityReport> Run(CancellationToken ct)
    {
        if (!store.LookIfShared())
            return await Run(evidenceLog.Folder, OnDisk, ct);
        var copy = NewCopy();
        try
        {
            return await Run(copy, keys => shared.Run(copy, keys, Second, ct), ct);
        }
        finally
        {
            Remove(copy);
        }
    }

    /// <summary>Checks the log and stored files of a cluster, but not its rows, which may be those of an earlier version.</summary>
    public VerificationReport InDatabase(CancellationToken ct)
    {
        var copy = NewCopy();
        try
        {
            return shared.Run(copy, Keys(), Second, ct);
        }
        finally
        {
            Remove(copy);
        }
    }

    private string Second => Path.GetFullPath(Path.Combine(evidenceLog.SecondPlace, "checkpoint"));

    private string NewCopy() => Path.Combine(store.Folder, "tmp", $"log-{NewId.Make()}");

    private static void Remove(string copy)
    {
        if (Directory.Exists(copy))
            Directory.Delete(copy, recursive: true);
    }

    private async Task<IntegrityReport> Run(string folder, Func<IReadOnlyCollection<INoteVerifier>, VerificationReport> verify, CancellationToken ct)
    {
        await using var asking = scopes.AsSystem();
        var check = new RowCheck(asking.ServiceProvider.GetRequiredService<PlatformDb>());
        var keys = Keys();
        var dataKeys = asking.ServiceProvider.GetRequiredService<DataKeys>();
        var shut = dataKeys.Read().FindAll(key => !dataKeys.Opens(key));
        var disk = await Task.Run(() => verify(keys), ct);
        foreach (var fault in disk.Faults)
            check.Add(FaultOf(fault));
        foreach (var file in new[] { folder, evidenceLog.SecondPlace }.SelectMany(Checkpoints))
            if (
                !AllSigned(await File.ReadAllBytesAsync(file, ct), keys)
                && Shown(file, folder) is var place
                && check.Faults.All(fault => fault.Place != place)
            )
                check.Add(new IntegrityFault(place, null, "检查点的签名不成立"));

        await using var reading = scopes.AsSystem();
        await new KeptEntries(reading.ServiceProvider.GetRequiredService<PlatformDb>(), folder, disk.Checkpoint?.Size ?? 0, keys).Check(check, ct);
        foreach (var kept in reading.ServiceProvider.GetServices<IKeptEvidence>())
            await kept.Check(check, ct);
        // Data that cannot be decrypted look changed, so the likely cause is listed first.
        List<IntegrityFault> causes = [.. shut.Where(key => check.FaultCount > 0 || DataKeys.OpensAnywhere(key)).Select(Shut)];
        var count = causes.Count + check.FaultCount + disk.FaultCount - disk.Faults.Count;
        return new IntegrityReport(disk.Entries, disk.Files, check.Rows, count, [.. causes, .. check.Faults]) { Acknowledged = [.. check.Acknowledged] };

        static IntegrityFault Shut(DataKeyRow key) =>
            new($"platform_data_key/{key.Number}", null, "这把数据密钥打不开，用它加密的行因此都显示为不符。请给出密钥目录（集群是主密钥）再核验");
    }

    /// <summary>Converts a fault of the offline verifier into this program's wording; log files are named relative to the data folder.</summary>
    public static IntegrityFault FaultOf(Fault fault)
    {
        var place =
            Path.IsPathRooted(fault.File) || fault.File.StartsWith(DataVerification.FilesFolder, StringComparison.Ordinal)
                ? fault.File
                : $"{DataVerification.LogFolder}/{fault.File}";
        return new IntegrityFault(
            place,
            fault.Subject,
            fault.Offset is { } at ? FormattableString.Invariant($"{fault.Words}（偏移 {at}）") : fault.Words,
            fault.Expected,
            fault.Found
        );
    }

    // The installation knows all of its keys, so here no line of a note may be skipped as somebody else's signature.
    internal static bool AllSigned(byte[] note, IReadOnlyCollection<INoteVerifier> keys) =>
        SignedNote.Open(note, keys, out var text, out var signedBy) == NoteRefusal.None
        && signedBy.Count == note.AsSpan(Encoding.UTF8.GetByteCount(text) + 1).Count((byte)'\n');

    private VerificationReport OnDisk(IReadOnlyCollection<INoteVerifier> keys)
    {
        var kept = File.Exists(Second) ? File.ReadAllBytes(Second) : null;
        var before = Lengths();
        var report = new VerificationReport();
        DataVerification.Run(store.Folder, keys, kept, Second, [Sm3TreeHash.Instance], report);
        if (report.FaultCount == 0 || before == Lengths())
            return report;

        // The log grew while it was read, so its files may only seem to disagree. A copy of the signed part does not change.
        var copy = NewCopy();
        try
        {
            LogCopy.Run(evidenceLog.Folder, copy);
            var again = new VerificationReport();
            DataVerification.Run(store.Folder, copy, keys, kept, Second, [Sm3TreeHash.Instance], again);
            return again;
        }
        catch (IOException)
        {
            return report;
        }
        finally
        {
            Remove(copy);
        }
    }

    private long Lengths() =>
        Directory.Exists(evidenceLog.Folder)
            ? new DirectoryInfo(evidenceLog.Folder)
                .EnumerateFiles("*", SearchOption.AllDirectories)
                .Where(file => !file.Name.StartsWith("checkpoint", StringComparison.Ordinal))
                .Sum(file => file.Length)
            : 0;

    // A running program derives these keys from its signing keys; the command reads the published list.
    private List<INoteVerifier> Keys()
    {
        var published = Path.Combine(evidenceLog.Folder, LogLayout.Keys);
        var lines =
            evidenceLog.Keys is { Length: > 0 } own ? own
            : File.Exists(published) ? File.ReadAllText(published)
            : "";
        return [.. lines.Split('\n').Select(static line => NoteKey.TryParse(line, out var key) ? LogKeys.VerifierOf(key!) : null).OfType<INoteVerifier>()];
    }

    private static IEnumerable<string> Checkpoints(string folder) => Trees.Select(tree => Path.Combine(folder, LogLayout.Checkpoint(tree))).Where(File.Exists);

    private static string Shown(string file, string folder) =>
        file.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            ? Path.Combine(DataVerification.LogFolder, Path.GetRelativePath(folder, file))
            : Path.GetFullPath(file);
}
