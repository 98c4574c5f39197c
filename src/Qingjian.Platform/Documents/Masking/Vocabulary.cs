using System.Collections.Frozen;
using System.IO.Compression;

namespace Qingjian.Platform.Documents.Masking;

/// <summary>What the masking knows of the language: common words, and the characters that names are made of. Each has a cost, the natural
/// logarithm of how rare it is. Read once, when the first text is masked.</summary>
internal sealed class Vocabulary
{
    /// <summary>Cost of a character that no word is made of.</summary>
    public const double UnknownCost = 16;
    private const double UnusualGivenCost = 11.1;
    private static readonly Lazy<Vocabulary> Instance = new(static () => new());

    private readonly FrozenDictionary<string, (float Cost, bool Verb)> _words;
    private readonly FrozenDictionary<string, float> _surnames;
    private readonly FrozenDictionary<char, float> _given;
    private readonly FrozenDictionary<char, float> _foreign;

    private Vocabulary()
    {
        using var words = new StreamReader(new GZipStream(Open("words.tsv.gz"), CompressionMode.Decompress));
        _words = ReadLines(words).Select(line => line.Split('\t')).ToFrozenDictionary(line => line[0], line => (ParseCost(line[1]), line.Length > 2));
        using var names = new StreamReader(Open("names.txt"));
        var parts = ReadLines(names)
            .Where(line => line.Length > 0 && !line.StartsWith("//", StringComparison.Ordinal))
            .Select(line => line.Split(' ', 3))
            .ToLookup(line => line[0], line => (Cost: ParseCost(line[1]), Text: line[2]));
        _surnames = parts["surname"]
            .SelectMany(line => line.Text.Select(sign => (Name: sign.ToString(), line.Cost)))
            .Concat(parts["surname2"].SelectMany(line => line.Text.Split(' ').Select(name => (Name: name, line.Cost))))
            .ToFrozenDictionary(each => each.Name, each => each.Cost);
        _given = ToCostTable(parts["given"].Concat(parts["never"].Select(line => (float.PositiveInfinity, line.Text))));
        _foreign = ToCostTable(parts["foreign"]);
    }

    public static Vocabulary Shipped => Instance.Value;

    /// <summary>Cost of a word; null when it is none.</summary>
    public double? WordCost(string word) => _words.TryGetValue(word, out var known) ? known.Cost : null;

    /// <summary>Whether the word is a verb for something that people do.</summary>
    public bool IsVerb(string word) => _words.TryGetValue(word, out var known) && known.Verb;

    /// <summary>Cost of a surname of one or two characters; null when it is none.</summary>
    public double? SurnameCost(string name) => _surnames.TryGetValue(name, out var cost) ? cost : null;

    /// <summary>Cost of a character in a given name; infinite for those no name has.</summary>
    public double GivenNameCost(char sign) => _given.TryGetValue(sign, out var cost) ? cost : UnusualGivenCost;

    /// <summary>Cost of a character in a transliterated name (阿卜杜拉, 哈维尔); null if no such name uses it.</summary>
    public double? ForeignNameCost(char sign) => _foreign.TryGetValue(sign, out var cost) ? cost : null;

    private static FrozenDictionary<char, float> ToCostTable(IEnumerable<(float Cost, string Text)> lines) =>
        lines.SelectMany(line => line.Text.Select(sign => (sign, line.Cost))).ToFrozenDictionary(each => each.sign, each => each.Cost);

    private static float ParseCost(string text) => float.Parse(text, CultureInfo.InvariantCulture);

    private static Stream Open(string name) => typeof(Vocabulary).Assembly.GetManifestResourceStream($"Words.{name}")!;

    private static IEnumerable<string> ReadLines(StreamReader text)
    {
        while (text.ReadLine() is { } line)
            yield return line;
    }
}
