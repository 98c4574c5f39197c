using System.Text.Json.Nodes;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>What was read of one sheet, of one of its columns, or of one row of a list.</summary>
/// <param name="Clause">The sheet's position in the province's document.</param>
/// <param name="Name">The act, and the heading of the column where there are several.</param>
internal sealed record ReadSheet(string Clause, string Name)
{
    /// <summary>The words of an act, cut to the length of a name.</summary>
    public static string ShortenName(string act) => act.Length > 60 ? $"{act[..59]}…" : act;

    /// <summary>The body of its law file; null where it could not be read.</summary>
    public JsonObject? Body { get; init; }

    /// <summary>It is an item of a list of leniency.</summary>
    public bool IsItem { get; init; }

    public IReadOnlyList<Citation> Duty { get; init; } = [];
    public IReadOnlyList<Citation> Penalty { get; init; } = [];

    /// <summary>Why it could not be read, each with its row.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>The points that the person who confirms the sheet should check.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];
}
