using System.Text.RegularExpressions;

namespace Qingjian.Judgement.Forms;

/// <summary>One thing that an officer may have seen when his answer is a finding. It enters the record only when he chooses it.</summary>
/// <param name="Label">The few words on its button, e.g. 露天堆放.</param>
/// <param name="Sentence">What the record says. The officer fills in each named blank, as in <c>在{位置}露天堆放{物料}。</c></param>
public sealed partial record FormFact(string Label, string Sentence)
{
    private const int MaxLabelLength = 20;

    [GeneratedRegex(@"\{[^{}\s]{1,12}\}")]
    private static partial Regex BlankPattern { get; }

    /// <summary>The sentence with its blanks filled in. A blank that is not among them stays as it is.</summary>
    public string FillBlanks(IReadOnlyDictionary<string, string> blanks) =>
        BlankPattern.Replace(Sentence, blank => blanks.TryGetValue(blank.Value[1..^1], out var text) ? text.Trim() : blank.Value);

    internal IEnumerable<string> ListFlaws()
    {
        if (Label.Length is 0 or > MaxLabelLength || Label.AsSpan().ContainsAny(':', '：'))
            yield return $"每种情况须有简称，不超过{MaxLabelLength}个字，不带冒号";
        var fixedWords = BlankPattern.Replace(Sentence, "＿");
        if (fixedWords.Length == 0)
            yield return $"请填写“{Label}”写入笔录的语句";
        if (fixedWords.AsSpan().ContainsAny('{', '}'))
            yield return $"“{Label}”中供现场填写的空白，请按{{位置}}的格式填写，名称不超过12个字";
        if (fixedWords.Contains('或', StringComparison.Ordinal) || fixedWords.Contains("是否", StringComparison.Ordinal))
            yield return $"“{Label}”的语句带有“或”“是否”，不是确定的事实，请分成几种情况";
        if (FoundFacts.DescribesInspection(fixedWords))
            yield return $"“{Label}”的语句在文书中接在“你（单位）”后面，请直接写事实，去掉“经检查”“执法人员”等字样";
    }
}
