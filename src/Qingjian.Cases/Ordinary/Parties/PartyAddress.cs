namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>Papers are worded for any party, 你（单位）; when one is issued it says 你 or 你单位, as the kind of its party wants.</summary>
internal static class PartyAddress
{
    public const string Either = "你（单位）";

    public static IReadOnlyList<Block> Addressed(this Party party, IReadOnlyList<Block> blocks) =>
        [.. blocks.Select(block => block is Paragraph line ? line with { Text = line.Text.Replace(Either, party.You(), StringComparison.Ordinal) } : block)];
}
