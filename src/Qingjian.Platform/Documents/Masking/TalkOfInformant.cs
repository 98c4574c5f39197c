namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds where a record mentions that somebody complained. Such a passage may identify the informant in any words, and a draft never needs
/// it.</summary>
public static partial class TalkOfInformant
{
    /// <summary>Whether the text mentions a complaint anywhere.</summary>
    public static bool IsIn(string text) => Complaining.IsMatch(PlainText.Of(text).Text);

    /// <summary>The text without the sentences that mention a complaint.</summary>
    public static string RemoveFrom(string text) => Sentence.Replace(text, sentence => IsIn(sentence.Value) ? "" : sentence.Value);

    [GeneratedRegex(
        "(?<!被)(?:举报|投诉|反映)|信访|上访|检举|揭发|告发|告[的了过]?状|[报爆]料|报[了过]警|报案|线索|热线|来[电信访]人|知情人|(?<![0-9])123(?:45|69)(?![0-9])"
    )]
    private static partial Regex Complaining { get; }

    [GeneratedRegex("[^。\n]+。?")]
    private static partial Regex Sentence { get; }
}
