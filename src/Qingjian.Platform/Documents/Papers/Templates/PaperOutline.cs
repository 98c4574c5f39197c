namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>The sections of a kind of paper, so that its template has a placeholder for each. Registered as a singleton by the module that writes the paper; a
/// kind without an outline has a single placeholder for its whole text.</summary>
/// <param name="Code">Code in <c>law/documents</c>.</param>
/// <param name="Headings">Its headings as its words have them, e.g. 一、违法事实和证据.</param>
/// <param name="Words">Names of further words that a template may use; the action supplies them through <c>UnitOfWork.Names</c>.</param>
public sealed record PaperOutline(string Code, IReadOnlyList<string> Headings, IReadOnlyList<string> Words);
