namespace Qingjian.Platform.Core.Search;

/// <summary>The shared search index, for a search within one entity type.</summary>
public interface IIndexedIds
{
    /// <summary>The newest entities in the caller's area that contain all words of a text somewhere. The caller's own query decides which of them he may
    /// see.</summary>
    Task<List<string>> FindIds<T>(string text, CancellationToken ct);
}
