using System.Diagnostics.CodeAnalysis;

namespace Qingjian.Platform.Documents.Masking;

/// <summary>Lines of time lines and of the audit trail are never rewritten. Where one was stored with words of an informant, they are hidden when it is
/// read.</summary>
public static partial class KeptLines
{
    /// <summary>Kinds of things whose lines may tell of an informant.</summary>
    internal static readonly string[] Types = [Complaint, "clue", "task"];

    private const string Complaint = "complaint";

    /// <summary>A title or reason as it is shown.</summary>
    /// <param name="objectType">Kind of the thing, as in its steps.</param>
    /// <param name="kind">The act, e.g. <c>clue.add</c>.</param>
    /// <param name="text">As it is stored.</param>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Shown(string objectType, string kind, string? text) => text is null ? null : Masked(objectType, kind, StoredQuotes.Hide(text));

    private static string Masked(string objectType, string kind, string text) =>
        !Types.Contains(objectType) ? text
        : objectType == Complaint ? InformantMask.Plain.Hide(Place().Replace(text, " "))
        : kind == "clue.add" || InformantMask.IsNeededFor(text) ? InformantMask.Plain.Hide(text)
        : text;

    // The audit trail once named a complaint by number, kind and the place as the informant typed it, which is often his home.
    [GeneratedRegex(@"(?<=^[^：]*\d[^： ]* (?:气味|黑烟|污水|噪声|垃圾|别的))：.* ", RegexOptions.Singleline)]
    private static partial Regex Place();
}
