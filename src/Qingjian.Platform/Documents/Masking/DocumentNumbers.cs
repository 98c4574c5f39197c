namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds 文号 and 案号 in a <see cref="PlainText"/>. The short name of an office looks like a person's name, but nothing in a number is
/// personal.</summary>
internal static partial class DocumentNumbers
{
    private const string Han = @"\p{IsCJKUnifiedIdeographs}";

    // What follows the place: office and kind of paper. Other words end the number, so that a name before it is still found.
    private const string Word =
        $@"(?:[政府办发函字罚决责改告听催查扣封押评审批复许可证公行刑监察执法保生态市区县局厅委分不予免按日限产停移送立通知建管验辐固危水气土综信访先登存解当场处责令撤变更补结强申测检报应急自然资农住城]|\({Han}{{1,6}}\)|[A-Z0-9-])";
    private const string Place = $@"(?:{Han}{{1,2}}[市县区州旗]|{Han})[A-Z0-9]{{0,6}}(?:\({Han}{{1,6}}\))?";
    private const string Year = @" ?[〔\[【(﹝〖] ?(?:19|20)[0-9]{2} ?[〕\]】)﹞〗] ?";
    private const string Serial = "字?第? ?(?:[A-Z]{1,3}-?)?[0-9]{1,10}(?:-[0-9]{1,6})? ?号";

    // The number of a cited article is no name, although 第五 is a surname.
    private const string Article = "(?<=[》、])第[零一二三四五六七八九十百千]{1,8}条";

    [GeneratedRegex($"{Place}(?:环{Han}{{0,3}}?{Word}{{0,16}}|{Word}{{1,16}}){Year}{Serial}|{Year}{Han}[0-9]{{0,4}}[行民刑执赔]{Han}{{0,2}}{Serial}|{Article}")]
    private static partial Regex Number { get; }

    /// <summary>The position of each number: its first character, and the index after its last.</summary>
    public static List<(int Start, int End)> Find(string text) => [.. Number.Matches(text).Select(found => (found.Index, found.Index + found.Length))];
}
