namespace Qingjian.Platform.Documents.Masking;

/// <summary>Names in Latin letters: 拼音 in either order, and common English first names with what follows.</summary>
internal static partial class LatinNames
{
    /// <param name="text">Normalised: <see cref="PlainText.Text"/>.</param>
    public static IEnumerable<Piece> Find(string text) =>
        Pinyin()
            .Matches(text)
            .Concat(English().Matches(text))
            .Where(found => found.Value.Split(' ').All(part => char.IsAsciiLetterUpper(part[0])))
            .Select(found => new Piece(found.Index, found.Index + found.Length, "姓名"));

    private const string Surname =
        "(?:Wang|Li|Zhang|Liu|Chen|Yang|Huang|Zhao|Wu|Zhou|Xu|Sun|Ma|Zhu|Hu|Guo|Gao|Lin|Luo|Zheng|Liang|Xie|Song|Tang|Han|Feng|Deng|Cao|Peng|Zeng|Xiao|Tian|Dong|Pan|Yuan|Cai|Jiang|Yu|Du|Ye|Cheng|Wei|Su|Lu|Lv|Ding|Ren|Shen|Yao|"
        + "Jia|Qin|Bai|Fan|Jin|Shi|Tan|Zou|Xiong|Kong|Meng|Kang|Mao|Qiu|Qian|Yan|Long|Wan|Gu|Hou|Shao|Gong|Wen|He|Qi|Lei|Hao|Fu|Zhong|Cui|Liao|Jia|Xia|Yin|Xue|Duan|Ouyang)";

    private const string Syllable = "(?:(?:[zcs]h?|[bpmfdtnlgkhjqxrwy])?(?:i?[ae]ng?|i?ong|[iu]ng?|u?ai|u?ang?|ei|ao|i?ou?|iao|ie|iu|ui|uo|[ae]|[iuv]e?|er))";

    [GeneratedRegex("(?<![A-Za-z])(?:" + Surname + " " + Syllable + "{1,2}|" + Syllable + "{1,2} " + Surname + ")(?![A-Za-z])", RegexOptions.IgnoreCase)]
    private static partial Regex Pinyin();

    [GeneratedRegex(
        "(?<![A-Za-z])(?:James|John|Robert|Michael|William|David|Richard|Joseph|Thomas|Charles|Daniel|Matthew|Anthony|Mark|Steven|Paul|Andrew|Peter|Kevin|Brian|George|Edward|Jason|Jeffrey|Ryan|Eric|Tom|Jack|Jim|Mike|Bob|Alex|"
            + "Mary|Patricia|Jennifer|Linda|Elizabeth|Susan|Jessica|Sarah|Karen|Lisa|Nancy|Anna|Emily|Emma|Kate|Alice|Amy|Helen|Maria|Julia) [A-Z][A-Za-z]+(?![A-Za-z])"
    )]
    private static partial Regex English();
}
