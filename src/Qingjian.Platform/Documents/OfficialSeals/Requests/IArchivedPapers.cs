using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>Says which papers are archived, since nothing is added to an archived file. Implemented by the project that stores cases.</summary>
public interface IArchivedPapers
{
    /// <summary>Whether the paper belongs to an archived file.</summary>
    Task<bool> IsArchived(Paper paper, CancellationToken ct);
}
