using System.Globalization;

namespace Qingjian.Vocabulary;

/// <summary>A kind of paper, as <c>law/documents</c> has it on a day.</summary>
/// <param name="Code">DOC01 … of the procedure; a word of its own for any other.</param>
/// <param name="Name">Title as printed.</param>
/// <param name="Numbered">Has a document number.</param>
/// <param name="Served">The paper goes to the party, and so must be served.</param>
/// <param name="RequiredFields">Labels of the items that the paper must state.</param>
/// <param name="Source">The provision that contains the requirement.</param>
public sealed record PaperKind(string Code, string Name, bool Numbered, bool Served, IReadOnlyList<string> RequiredFields, string Source)
{
    /// <summary>The word for the kind in the paper's numbers, e.g. 罚; papers with the same word share a series. Null where a numbered paper uses the number of
    /// the matter that it is about.</summary>
    public string? NumberWord { get; init; }

    /// <summary>It bears the official seal of the agency.</summary>
    public bool Stamped { get; init; }

    /// <summary>Form of its numbers, with {prefix}, {div4}, {kind}, {yyyy} and {seq} or {seq:000}.</summary>
    public string NumberTemplate { get; init; } = "";

    /// <summary>Writes a number of its series, e.g. 演环罚〔2026〕1号.</summary>
    /// <param name="prefix">The agency's prefix, e.g. 演环.</param>
    /// <param name="division">Division code of the agency; its last four digits are {div4}.</param>
    /// <param name="year">Year of the series.</param>
    /// <param name="sequence">From 1.</param>
    public string FormatNumber(string prefix, string division, int year, int sequence) =>
        NumberTemplate
            .Replace("{prefix}", prefix, StringComparison.Ordinal)
            .Replace("{div4}", division.Length >= 6 ? division[2..6] : division, StringComparison.Ordinal)
            .Replace("{kind}", NumberWord, StringComparison.Ordinal)
            .Replace("{yyyy}", year.ToString("0000", CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{seq:000}", sequence.ToString("000", CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{seq}", sequence.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
}
