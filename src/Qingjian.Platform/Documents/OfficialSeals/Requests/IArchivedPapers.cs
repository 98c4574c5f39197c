using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>Nothing is added to a file that was archived. Answered by the project that keeps cases.</summary>
public interface IArchivedPapers
{
    /// <summary>Whether the paper is one of an archived file.</summary>
    Task<bool> Hold(Paper paper, CancellationToken ct);
}
