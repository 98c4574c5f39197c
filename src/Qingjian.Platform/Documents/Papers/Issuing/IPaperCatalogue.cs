namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Knows the kinds of papers, <c>law/documents</c>.</summary>
public interface IPaperCatalogue
{
    /// <summary>The kinds of papers in force on a day.</summary>
    IReadOnlyList<PaperKind> PapersOn(DateOnly day);
}
