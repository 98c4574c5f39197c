using System.Text.Json.Nodes;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Checks that each signed entry has its row, each row gives its entry byte for byte, each stored record matches its digest, and each published
/// checkpoint has valid signatures.</summary>
/// <param name="db">The rows.</param>
/// <param name="folder">The folder of the log.</param>
/// <param name="signedCount">Entries under the checkpoint; later ones may not have their rows marked yet.</param>
/// <param name="keys">All keys of the log.</param>
internal sealed class KeptEntries(PlatformDb db, string folder, long signedCount, IReadOnlyCollection<INoteVerifier> keys) : IKeptEvidence
{
    public async Task Check(RowCheck check, CancellationToken ct)
    {
        using var entries =
            File.Exists(Path.Combine(folder, LogLayout.Entries)) && File.Exists(Path.Combine(folder, LogLayout.Index))
                ? EntriesFile.Open(folder, writable: false)
                : null;
        var hasRow = new System.Collections.BitArray(checked((int)signedCount));
        await check.CheckEachRow("platform_evidence", db.Evidence.OrderBy(row => row.Position), row => row.Position, CheckRow, ct);
        for (var index = 0; index < hasRow.Length; index++)
            if (!hasRow[index])
                check.Add(
                    new IntegrityFault(
                        FormattableString.Invariant($"platform_evidence/log_index={index}"),
                        Subjects.Of(ReadEntry(index)),
                        "日志中有该条记录，数据库中无对应记录"
                    )
                );
        await check.CheckEachRow("platform_checkpoint", db.Set<KeptCheckpoint>().OrderBy(kept => kept.Hour), kept => kept.Hour, CheckCheckpoint, ct);

        Task CheckRow(EvidenceRow row, string place)
        {
            var subject = LogEntries.SubjectOf(row.ObjectType, row.ObjectId);
            if (row.LogIndex is { } index && ReadEntry(index) is { } entryBytes)
            {
                if (index < signedCount)
                    hasRow[(int)index] = true;
                if (DescribeDifferences(row, entryBytes) is { } fields)
                    check.Add(new IntegrityFault(place, Subjects.Of(entryBytes) ?? subject, FormattableString.Invariant($"与日志第 {index} 条不同：{fields}")));
            }
            if (row.Salt.Length > 0 && ContentDigest(row) is var found && found != row.Sha256)
                check.Add(new IntegrityFault(place, subject, "记录内容与校验值不符", row.Sha256, found));
            return Task.CompletedTask;
        }

        Task CheckCheckpoint(KeptCheckpoint kept, string place)
        {
            var note = Encoding.UTF8.GetBytes(kept.Note);
            if (!CheckIntegrity.AreAllSignaturesValid(note, keys) || Checkpoint.Open(note, keys, out var head) != NoteRefusal.None || head!.Size != kept.Size)
                check.Add(new IntegrityFault(place, Subject: null, "公布过的检查点与签名不符"));
            return Task.CompletedTask;
        }

        // Null if the log has no such entry, or is damaged there. The log's own check reports that.
        byte[]? ReadEntry(long index)
        {
            try
            {
                return index >= 0 && index < entries?.Count ? entries.Read(index) : null;
            }
            catch (EvidenceLogBrokenException)
            {
                return null;
            }
        }
    }

    private static string? ContentDigest(EvidenceRow row) =>
        row.Content is not null && row.Salt.Length % 2 == 0 && row.Salt.All(char.IsAsciiHexDigit)
            ? SaltedDigest.Of(Encoding.UTF8.GetBytes(row.Content), row.Salt).ToHex()
            : null;

    // The fields in which row and entry differ; null when they do not.
    private static string? DescribeDifferences(EvidenceRow row, byte[] entryBytes)
    {
        try
        {
            var currentBytes = LogEntries.ToEntry(row).ToBytes();
            return currentBytes.AsSpan().SequenceEqual(entryBytes)
                ? null
                : string.Join('、', RowCheck.FindDifferences(JsonNode.Parse(entryBytes), JsonNode.Parse(currentBytes)).DefaultIfEmpty("salt"));
        }
        catch (Exception fault) when (fault is InvalidDataException || RowCheck.IsDamage(fault))
        {
            return "已不成条目";
        }
    }
}
