namespace Qingjian.Platform.Core.Search;

/// <summary>The one search index, for a search that is about one kind of thing.</summary>
public interface IIndexedIds
{
    /// <summary>The newest things of the caller's area that have all words of a text somewhere. The caller's own query says which he may see.</summary>
    Task<List<string>> Of<T>(string text, CancellationToken ct);
}
