using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Finds the positions of contents in the evidence log.</summary>
public sealed class LogPlaces
{
    private readonly PlatformDb db;

    internal LogPlaces(PlatformDb db) => this.db = db;

    /// <summary>The index, from 0, of the first entry of an object with a plain digest, as <see cref="AuditRecord.AddEvidence(string, string, long)"/> entered
    /// it.</summary>
    /// <param name="objectId">Id of the action's object.</param>
    /// <param name="sha256">Lower-case hexadecimal SHA-256 of the content.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>Null while the sequencer has not taken the entry, and when there is none.</returns>
    public Task<long?> FindIndex(string objectId, string sha256, CancellationToken ct) =>
        db.Evidence.Where(row => row.Sha256 == sha256 && row.ObjectId == objectId && row.Salt == "").MinAsync(row => row.LogIndex, ct);
}
