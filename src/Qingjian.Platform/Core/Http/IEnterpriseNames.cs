namespace Qingjian.Platform.Core.Http;

/// <summary>Looks up the names of enterprises. Implemented by the module that stores them.</summary>
public interface IEnterpriseNames
{
    /// <summary>Name of an enterprise, or null.</summary>
    Task<string?> FindName(string enterpriseId, CancellationToken ct);

    /// <summary>Ids of the renamed or merged enterprises whose present name holds a text that their former names do not.</summary>
    Task<IReadOnlyList<string>> FindRenamedTo(string text, CancellationToken ct);
}
