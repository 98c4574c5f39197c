namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Sorts papers as they were issued, also where the clock was set back between two of them.</summary>
public static class PaperOrder
{
    /// <summary>The first paper first.</summary>
    public static IOrderedQueryable<Paper> OldestFirst(this IQueryable<Paper> papers) =>
        papers.OrderBy(paper => paper.Position).ThenBy(paper => paper.IssuedAt);

    /// <summary>The first paper first.</summary>
    public static IOrderedEnumerable<Paper> OldestFirst(this IEnumerable<Paper> papers) =>
        papers.OrderBy(paper => paper.Position).ThenBy(paper => paper.IssuedAt);

    /// <summary>The last paper first.</summary>
    public static IOrderedQueryable<Paper> NewestFirst(this IQueryable<Paper> papers) =>
        papers.OrderByDescending(paper => paper.Position).ThenByDescending(paper => paper.IssuedAt);
}
