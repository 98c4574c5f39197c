namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>A paper gives a law or an emission standard its full title where it first names it.</summary>
internal static class FullTitles
{
    /// <param name="blocks">The paper.</param>
    /// <param name="laws">Each law by its short and its full title, without brackets.</param>
    public static IReadOnlyList<Block> ExpandLaws(IReadOnlyList<Block> blocks, IEnumerable<(string Name, string Title)> laws)
    {
        var titled = blocks.ToList();
        foreach (var (name, title) in laws.Select(law => ($"《{law.Name}》", $"《{law.Title}》")))
        {
            var first = titled.FindIndex(block => block is Paragraph line && (IndexIn(line, name) >= 0 || IndexIn(line, title) >= 0));
            if (
                first >= 0
                && titled[first] is Paragraph text
                && IndexIn(text, name) is >= 0 and var at
                && !text.Text[..at].Contains(title, StringComparison.Ordinal)
            )
                titled[first] = text with { Text = text.Text.Remove(at, name.Length).Insert(at, title) };
        }
        return titled;
    }

    /// <param name="blocks">The paper.</param>
    /// <param name="standards">Each standard by its number and its title, without brackets.</param>
    public static IReadOnlyList<Block> ExpandStandards(IReadOnlyList<Block> blocks, IEnumerable<(string Number, string Title)> standards)
    {
        var titled = blocks.ToList();
        foreach (var (number, title) in standards)
            if (
                titled.FindIndex(block => block is Paragraph line && IndexIn(line, number) >= 0) is >= 0 and var first
                && titled[first] is Paragraph text
                && IndexIn(text, title) < 0
            )
                titled[first] = text with { Text = text.Text.Insert(IndexIn(text, number), $"《{title}》") };
        return titled;
    }

    private static int IndexIn(Paragraph line, string words) => line.Text.IndexOf(words, StringComparison.Ordinal);
}
