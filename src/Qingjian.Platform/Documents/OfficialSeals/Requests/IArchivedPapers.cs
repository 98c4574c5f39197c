using Qingjian.Platform.Papers;

namespace Qingjian.Platform.OfficialSeals;

/// <summary>Nothing is added to a file that was archived. Answered by the project that keeps cases.</summary>
public interface IArchivedPapers
{
    /// <summary>Whether the paper is one of an archived file.</summary>
    Task<bool> Hold(Paper paper, CancellationToken ct);
}
