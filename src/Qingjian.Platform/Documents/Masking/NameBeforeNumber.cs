namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds a name that stands directly before a document number. Read as one text, the two run into each other: the 明 of 李明惠市环罚 passes for a
/// part of the place, and its 惠 for a part of the name. So the text is read up to where the number may begin.</summary>
internal static class NameBeforeNumber
{
    private const int Window = 20;

    // Surnames that are words of the sentence here: 经郑港环罚, 向周口市环.
    private const string GrammarWords = "经由向以据到达收送于按依和见在";

    /// <param name="text">The normalised text.</param>
    /// <param name="numbers">As <see cref="DocumentNumbers"/> finds them.</param>
    /// <param name="knownNames">Names of people whom the file knows, normalised in the same way.</param>
    public static IEnumerable<Piece> Find(string text, List<(int Start, int End)> numbers, List<string> knownNames) =>
        numbers.SelectMany(number => FindNamesBefore(text, number.Start, knownNames).Take(1));

    private static IEnumerable<Piece> FindNamesBefore(string text, int start, List<string> knownNames)
    {
        // What looks like a two-character place may be a one-character place after the last character of a name.
        int[] ends = start + 2 < text.Length && "市县区州旗".Contains(text[start + 2], StringComparison.Ordinal) ? [start + 1, start] : [start];
        // A two-character place without 市 or 县 (郑港环) begins one character before the number that was found.
        foreach (var end in ends.Append(Math.Max(0, start - 1)))
        foreach (var name in knownNames.Where(name => name.Length > 1 && text[..end].EndsWith(name, StringComparison.Ordinal)))
            yield return new(end - name.Length, end, "姓名");
        foreach (var end in ends)
        {
            var from = Math.Max(0, end - Window);
            foreach (var piece in PersonNames.Find(text[from..end], knownNames))
                if (
                    piece is { Kind: "姓名", Hidden: true }
                    && from + piece.End == end
                    && !GrammarWords.Contains(text[from + piece.Start], StringComparison.Ordinal)
                )
                    yield return new(from + piece.Start, end, "姓名", "紧挨着文号，请核对哪几个字是姓名");
        }
    }
}
