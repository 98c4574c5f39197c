namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>What an integrity check of the whole installation found.</summary>
/// <param name="Entries">Entries of the log that were read.</param>
/// <param name="Files">Stored files that were read.</param>
/// <param name="Rows">Rows of the database that were compared with the log.</param>
/// <param name="FaultCount">All faults; 0 when everything is as it was entered.</param>
/// <param name="Faults">The first thousand of them.</param>
public sealed record IntegrityReport(long Entries, long Files, long Rows, long FaultCount, IReadOnlyList<IntegrityFault> Faults)
{
    /// <summary>Damaged blocks that the administrator has acknowledged; they are not among the faults.</summary>
    public IReadOnlyList<IntegrityFault> Acknowledged { get; init; } = [];
}

/// <summary>One mismatch with what was entered into the log.</summary>
/// <param name="Place">A file below the data folder, or table and key of a row: <c>platform_step/9b1d…</c>.</param>
/// <param name="Subject">The object it belongs to, e.g. <c>case/5f3c…</c>; null when that is not known.</param>
/// <param name="What">What is wrong, in Chinese.</param>
/// <param name="Expected">Digest or value that was entered; never words of a record, which the checker may not be entitled to read.</param>
/// <param name="Found">The digest or value that was found instead.</param>
public sealed record IntegrityFault(string Place, string? Subject, string What, string? Expected = null, string? Found = null);
