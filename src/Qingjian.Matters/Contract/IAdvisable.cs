namespace Qingjian.Matters.Contract;

/// <summary>A kind of matter on which an expert may be asked: cases, tasks.</summary>
public interface IAdvisable
{
    /// <summary>Null when it is of another kind, unknown, foreign or sealed from the caller.</summary>
    Task<AdvisedMatter?> Find(string id, CancellationToken ct);

    /// <summary>Whether nothing may be added to its file any more. Answered for every caller: an expert need not see what he is asked about.</summary>
    Task<bool> IsArchived(string id, CancellationToken ct) => Task.FromResult(false);
}

/// <summary>What an invitation has to know of a case or task.</summary>
/// <param name="Title">Number and subject.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="Open">It has not ended.</param>
/// <param name="Handlers">Ids of the persons who have a part in it.</param>
/// <param name="Interested">Ids of those who have declared an interest in its enterprise.</param>
public sealed record AdvisedMatter(
    string Id,
    string Division,
    string Title,
    string Path,
    bool Open,
    IReadOnlyList<string> Handlers,
    IReadOnlyList<string> Interested
);

/// <summary>Implemented by the experts module: lists who was asked about a matter. Not scoped: the caller has checked the matter.</summary>
public interface IExpertAdvice
{
    /// <summary>The invitations to these cases and tasks, oldest first.</summary>
    Task<IReadOnlyList<ExpertAdvice>> ListFor(IReadOnlyCollection<string> matterIds, CancellationToken ct);
}

/// <summary>One invitation of an expert. Its steps and the paper of his opinion are stored under its id.</summary>
/// <param name="Expert">His name.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="MaterialIds">Files that he was given.</param>
/// <param name="EnclosureIds">Files that came with his opinion.</param>
/// <param name="Open">His answer or his opinion is still awaited.</param>
public sealed record ExpertAdvice(string Id, string Expert, string Path, IReadOnlyList<string> MaterialIds, IReadOnlyList<string> EnclosureIds, bool Open);
