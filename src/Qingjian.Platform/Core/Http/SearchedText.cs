namespace Qingjian.Platform.Core.Http;

/// <summary>The possible interpretations (readings) of a search text.</summary>
public static partial class SearchedText
{
    /// <summary>Converts letters and digits to half width, and splits 怀远热力公司 into two words, so that it finds 怀远热力有限公司.</summary>
    public static string Normalise(string text) =>
        CompanySuffix().Replace(string.Concat(text.Select(sign => FullWidthSign().IsMatch([sign]) ? CodeText.ToHalfWidth(sign) : sign)), "${limited} 公司");

    /// <summary>With letters and digits in full width.</summary>
    internal static string InFullWidth(string text) => string.Concat(text.Select(sign => char.IsAsciiLetterOrDigit(sign) ? (char)(sign + 'Ａ' - 'A') : sign));

    /// <summary>The text as typed, normalised, and written as a paper's number: 环罚〔2026〕8号 for 环罚字[2026]第08号. Often all three are the same.</summary>
    internal static List<string> ListReadings(string text) => [.. new[] { text, Normalise(text), ToPaperNumber(text) }.Distinct()];

    /// <summary>The ending of the number that is searched for, without its 号. Leading zeros typed before the serial number are kept.</summary>
    internal static string GetNumberEnding(string word) =>
        (ZeroPaddedCount().IsMatch(Normalise(word)) ? Normalise(word) : ToPaperNumber(word)).TrimEnd('号').ToLowerInvariant();

    private static string ToPaperNumber(string text) => OptionalFiller().Replace(YearAndCount().Replace(Normalise(text), "〔${year}〕${count}"), "");

    [GeneratedRegex("(?<![0-9])0[0-9]+号?$")]
    private static partial Regex ZeroPaddedCount();

    [GeneratedRegex("[０-９Ａ-Ｚａ-ｚ－＃．／＿]")]
    private static partial Regex FullWidthSign();

    [GeneratedRegex(@"(?<=\w{2}|[)）])(?<!有限|责任)(?:(?<limited>有限)(?:责任)?)?公司")]
    private static partial Regex CompanySuffix();

    // A number without brackets is recognised by its 号, or by the word before it.
    [GeneratedRegex(
        @"字?\s*(?:[^\w\s]\s*(?<year>(?:19|20)[0-9]{2})\s*年?[^\w\s.-]\s*第?\s*0*(?<count>[0-9]{1,6})(?![0-9])"
            + @"|(?<![0-9A-Za-z])(?<year>(?:19|20)[0-9]{2})\s*[年-]?\s*第?\s*0*(?<count>[0-9]{1,6})(?=\s*号)"
            + @"|(?<=\p{Lo})(?<year>(?:19|20)[0-9]{2})[年-]第?0*(?<count>[0-9]{1,6})$)"
    )]
    private static partial Regex YearAndCount();

    [GeneratedRegex(@"第(?=[0-9]+号$)|(?<=〕[0-9]+)\s+(?=号)|(?<=环\w{1,4})字(?=$|[^\w\s](?:19|20)[0-9]{2})")]
    private static partial Regex OptionalFiller();
}
