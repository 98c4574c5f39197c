using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Messaging.Upward;

/// <summary>A bureau of another city or province that has an installation of its own.</summary>
/// <param name="Area">Its division code.</param>
/// <param name="Name">Its name as a unit to which clues are handed.</param>
public sealed record Partner(string Area, string Name);

/// <summary>The clues that pass between this bureau and a partner, and what became of them.</summary>
public interface IPartnerRows
{
    /// <summary>Most bytes of the attachments of one parcel.</summary>
    const int MaxAttachedBytes = 25 << 20;

    /// <summary>What the caller's area has to send to the partner: the clues it handed over, and the status of those it received.</summary>
    IReportable GetReportable(Partner partner);

    /// <summary>Finds the outcome of a received row.</summary>
    Task<TakenRow> FindOutcome(PartnerRow row, CancellationToken ct);
}

/// <summary>A row received from a partner. It is published once its parcel has passed every check.</summary>
/// <param name="Division">Code of the bureau that received it.</param>
/// <param name="From">Who signed it.</param>
/// <param name="Cells">Its texts by their headings.</param>
/// <param name="FileIds">Its attachments as they are stored here.</param>
[StoredName("PartnerRow")]
public sealed record PartnerRow(string Division, Partner From, Dictionary<string, string> Cells, IReadOnlyList<string> FileIds);

/// <summary>The outcome of a received row. While both values are null, the row is still being entered.</summary>
/// <param name="Path">Page of the clue that it made or answered.</param>
/// <param name="Refused">Why it could do neither, in Chinese.</param>
public sealed record TakenRow(string? Path, string? Refused);

/// <summary>A stored file that leaves with a row.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Size">Bytes.</param>
public sealed record AttachedFile(string Id, long Size);
