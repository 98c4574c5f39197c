namespace Qingjian.Registry.Contract;

/// <summary>Finds entities for the shared search box. Every module may register an implementation (<c>services.AddScoped&lt;ISourceSearch, …&gt;()</c>); <c>GET
/// /api/search</c> calls them all and joins the results in <see cref="Order"/>.</summary>
public interface ISourceSearch
{
    /// <summary>Place among the answers, small first: enterprises 10, monitors 20, people 30, orders 40, cases 50.</summary>
    int Order { get; }

    /// <summary>Whether this search finds matters, which the pages get from <c>GET /api/search/matters</c>.</summary>
    bool FindsMatters => false;

    /// <summary>At most <paramref name="max"/> hits for the trimmed text, scoped to the caller. Must be quick (well under 0.1 s).</summary>
    Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct);
}

/// <summary>One line under the search box.</summary>
/// <param name="Kind">Chinese kind, e.g. 企业.</param>
/// <param name="Id">Object id.</param>
/// <param name="Title">Name.</param>
/// <param name="Subtitle">Code, division or state that tells it from others.</param>
/// <param name="Path">Page of the console to open, e.g. <c>/sources/…</c>.</param>
public sealed record SearchHit(string Kind, string Id, string Title, string? Subtitle, string Path);
