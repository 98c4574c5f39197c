namespace Qingjian.Judgement.Causes;

/// <summary>BM25 over Chinese text without a dictionary: its terms are characters, pairs of characters, and words in Latin letters.</summary>
/// <typeparam name="TKey">Names a document.</typeparam>
internal sealed class WordIndex<TKey>
    where TKey : notnull
{
    private const double Saturation = 2,
        LengthWeight = 0.5,
        CharacterWeight = 0.6;

    private readonly Dictionary<string, List<(TKey Key, double Weight)>> postings = new(StringComparer.Ordinal);

    /// <param name="documents">Each with its texts; a term counts once in each text.</param>
    public WordIndex(IEnumerable<(TKey Key, IEnumerable<string> Texts)> documents)
    {
        var termCounts = documents.Select(each => (each.Key, Terms: each.Texts.SelectMany(ExtractTerms).CountBy(term => term).ToList())).ToList();
        var documentCounts = termCounts.SelectMany(each => each.Terms).CountBy(term => term.Key).ToDictionary();
        var averageLength = termCounts.Sum(each => each.Terms.Sum(term => term.Value)) / (double)Math.Max(1, termCounts.Count);
        foreach (var (key, terms) in termCounts)
        {
            var damping = Saturation * (1 - LengthWeight + (LengthWeight * terms.Sum(term => term.Value) / averageLength));
            foreach (var (term, count) in terms)
            {
                var rarity = Math.Log(1 + ((termCounts.Count - documentCounts[term] + 0.5) / (documentCounts[term] + 0.5)));
                if (!postings.TryGetValue(term, out var list))
                    postings[term] = list = [];
                list.Add((key, rarity * count * (Saturation + 1) / (count + damping) * (term.Length == 1 ? CharacterWeight : 1)));
            }
        }
    }

    /// <summary>The documents that share more than single characters with a text.</summary>
    public Dictionary<TKey, double> ScoreDocuments(string text)
    {
        var scores = new Dictionary<TKey, double>();
        foreach (var term in ExtractTerms(text).OrderByDescending(term => term.Length))
        foreach (var (key, weight) in postings.GetValueOrDefault(term) ?? [])
            if (term.Length > 1 || text.Length == 1 || scores.ContainsKey(key))
                scores[key] = scores.GetValueOrDefault(key) + weight;
        return scores;
    }

    private static HashSet<string> ExtractTerms(string text)
    {
        var terms = new HashSet<string>(StringComparer.Ordinal);
        for (var at = 0; at < text.Length; at++)
            if (IsChinese(text[at]))
            {
                terms.Add(text.Substring(at, 1));
                if (at + 1 < text.Length && IsChinese(text[at + 1]))
                    terms.Add(text.Substring(at, 2));
            }
            else if (char.IsAsciiLetter(text[at]))
            {
                var from = at;
                while (at + 1 < text.Length && char.IsAsciiLetterOrDigit(text[at + 1]))
                    at++;
                terms.Add(text[from..(at + 1)].ToUpperInvariant());
            }
        return terms;

        static bool IsChinese(char character) => character is >= '\u4e00' and <= '\u9fff';
    }
}
