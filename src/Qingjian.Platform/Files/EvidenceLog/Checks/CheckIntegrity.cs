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
        if (!store.RefreshShared())
            return await Run(evidenceLog.Folder, VerifyOnDisk, ct);
        var copy = NewCopyPath();
        try
        {
            return await Run(copy, keys => shared.Run(copy, keys, SecondCheckpoint, ct), ct);
        }
        finally
        {
            Remove(copy);
        }
    }

    /// <summary>Checks the log and stored files of a cluster, but not its rows, which may be those of an earlier version.</summary>
    public VerificationReport CheckInDatabase(CancellationToken ct)
    {
        var copy = NewCopyPath();
        try
        {
            return shared.Run(copy, LoadVerifierKeys(), SecondCheckpoint, ct);
        }
        finally
        {
            Remove(copy);
        }
    }

    private string SecondCheckpoint => Path.GetFullPath(Path.Combine(evidenceLog.SecondPlace, "checkpoint"));

    private string NewCopyPath() => Path.Combine(store.Folder, "tmp", $"log-{NewId.Make()}");

    private static void Remove(string copy)
    {
        if (Directory.Exists(copy))
            Directory.Delete(copy, recursive: true);
    }

    private async Task<IntegrityReport> Run(string folder, Func<IReadOnlyCollection<INoteVerifier>, VerificationReport> verify, CancellationToken ct)
    {
        await using var checkScope = scopes.AsSystem();
        var check = new RowCheck(checkScope.ServiceProvider.GetRequiredService<PlatformDb>());
        var keys = LoadVerifierKeys();
        var dataKeys = checkScope.ServiceProvider.GetRequiredService<DataKeys>();
        var unopenableKeys = dataKeys.Read().FindAll(key => !dataKeys.CanOpen(key));
        var diskReport = await Task.Run(() => verify(keys), ct);
        foreach (var fault in diskReport.Faults)
            check.Add(ToIntegrityFault(fault));
        foreach (var file in new[] { folder, evidenceLog.SecondPlace }.SelectMany(ListCheckpointFiles))
            if (
                !AreAllSignaturesValid(await File.ReadAllBytesAsync(file, ct), keys)
                && ToDisplayPath(file, folder) is var place
                && check.Faults.All(fault => fault.Place != place)
            )
                check.Add(new IntegrityFault(place, Subject: null, "检查点的签名不成立"));

        await using var readScope = scopes.AsSystem();
        await new KeptEntries(readScope.ServiceProvider.GetRequiredService<PlatformDb>(), folder, diskReport.Checkpoint?.Size ?? 0, keys).Check(check, ct);
        foreach (var evidenceCheck in readScope.ServiceProvider.GetServices<IKeptEvidence>())
            await evidenceCheck.Check(check, ct);
        // Data that cannot be decrypted look changed, so the likely cause is listed first.
        List<IntegrityFault> causes = [.. unopenableKeys.Where(key => check.FaultCount > 0 || DataKeys.CanOpenAnywhere(key)).Select(ToKeyFault)];
        var count = causes.Count + check.FaultCount + diskReport.FaultCount - diskReport.Faults.Count;
        return new IntegrityReport(diskReport.Entries, diskReport.Files, check.Rows, count, [.. causes, .. check.Faults])
        {
            Acknowledged = [.. check.Acknowledged],
        };

        static IntegrityFault ToKeyFault(DataKeyRow key) =>
            new($"platform_data_key/{key.Number}", Subject: null, "该数据密钥无法打开，用它加密的行因此都显示为不符。请给出密钥目录（集群是主密钥）再核验");
    }

    /// <summary>Converts a fault of the offline verifier into this program's wording; log files are named relative to the data folder.</summary>
    public static IntegrityFault ToIntegrityFault(Fault fault)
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
    internal static bool AreAllSignaturesValid(byte[] note, IReadOnlyCollection<INoteVerifier> keys) =>
        SignedNote.Open(note, keys, out var text, out var signedBy) == NoteRefusal.None
        && signedBy.Count == note.AsSpan(Encoding.UTF8.GetByteCount(text) + 1).Count((byte)'\n');

    private VerificationReport VerifyOnDisk(IReadOnlyCollection<INoteVerifier> keys)
    {
        var secondCheckpoint = File.Exists(SecondCheckpoint) ? File.ReadAllBytes(SecondCheckpoint) : null;
        var before = SumLogFileSizes();
        var report = new VerificationReport();
        DataVerification.Run(store.Folder, keys, secondCheckpoint, SecondCheckpoint, [Sm3TreeHash.Instance], report);
        if (report.FaultCount == 0 || before == SumLogFileSizes())
            return report;

        // The log grew while it was read, so its files may only seem to disagree. A copy of the signed part does not change.
        var copy = NewCopyPath();
        try
        {
            LogCopy.Run(evidenceLog.Folder, copy);
            var copyReport = new VerificationReport();
            DataVerification.Run(store.Folder, copy, keys, secondCheckpoint, SecondCheckpoint, [Sm3TreeHash.Instance], copyReport);
            return copyReport;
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

    private long SumLogFileSizes() =>
        Directory.Exists(evidenceLog.Folder)
            ? new DirectoryInfo(evidenceLog.Folder)
                .EnumerateFiles("*", SearchOption.AllDirectories)
                .Where(file => !file.Name.StartsWith("checkpoint", StringComparison.Ordinal))
                .Sum(file => file.Length)
            : 0;

    // A running program derives these keys from its signing keys; the command reads the published list.
    private List<INoteVerifier> LoadVerifierKeys()
    {
        var published = Path.Combine(evidenceLog.Folder, LogLayout.Keys);
        var lines =
            evidenceLog.Keys is { Length: > 0 } own ? own
            : File.Exists(published) ? File.ReadAllText(published)
            : "";
        return [.. lines.Split('\n').Select(static line => NoteKey.TryParse(line, out var key) ? LogKeys.VerifierOf(key!) : null).OfType<INoteVerifier>()];
    }

    private static IEnumerable<string> ListCheckpointFiles(string folder) =>
        Trees.Select(tree => Path.Combine(folder, LogLayout.Checkpoint(tree))).Where(File.Exists);

    private static string ToDisplayPath(string file, string folder) =>
        file.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            ? Path.Combine(DataVerification.LogFolder, Path.GetRelativePath(folder, file))
            : Path.GetFullPath(file);
}
