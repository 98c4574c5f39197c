using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

/// <summary>Parses what people type, paste and save: numbers, ranges, days, degrees. Unclear input is refused with its cause and never guessed.</summary>
public static partial class UserInput
{
    private static readonly HashSet<string> EmptyMarks = ["/", "\\", "-", "--", "—", "——", "－", "–", "无", "暂无", "空", "N/A", "n/a", "NA", "null", "NULL"];

    /// <summary>Removes surrounding blanks and zero-width characters from a text, and turns non-breaking spaces into ordinary ones and
    /// <see cref="Radicals"/> into their characters.</summary>
    public static string Text(string? typed)
    {
        if (string.IsNullOrEmpty(typed))
            return "";
        typed = Radicals.Fold(typed);
        if (!typed.AsSpan().ContainsAny(InvisibleChars))
            return typed.Trim();
        var builder = new StringBuilder(typed.Length);
        foreach (var symbol in typed)
            if (symbol is '\u00A0' or '\u2007' or '\u202F')
                builder.Append(' ');
            else if (!InvisibleChars.Contains(symbol))
                builder.Append(symbol);
        return builder.ToString().Trim();
    }

    /// <summary>The text of an optional field without blanks around it; null when nothing was written.</summary>
    public static string? Optional(string? typed) => string.IsNullOrWhiteSpace(typed) ? null : typed.Trim();

    /// <summary>The text on one line: a name that a table breaks to fit its column is the same name.</summary>
    public static string Line(string? typed) => LineBreak().Replace(BreakInWord().Replace(Text(typed), ""), " ");

    private static readonly System.Buffers.SearchValues<char> InvisibleChars = System.Buffers.SearchValues.Create(
        "\u00A0\u2007\u202F\u200B\u200C\u200E\u200F\u202A\u202B\u202C\u202D\u2060\u2066\u2067\u2068\u2069\uFEFF"
    );

    /// <summary>The text, empty when it is one of the signs by which tables say that there is nothing: /, —, 无.</summary>
    public static string TextOrEmpty(string? typed) => Text(typed) is var text && EmptyMarks.Contains(text) ? "" : text;

    /// <summary>A number: full width, thousands and a percent sign are read; 0,5 is refused, for its comma may mean either.</summary>
    public static Outcome<decimal> ReadNumber(string typed)
    {
        var text = ToHalfWidth(typed).TrimEnd('%');
        if (Thousands().IsMatch(text))
            text = text.Replace(",", "", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal);
        if (decimal.TryParse(ToENotation(text), NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
            return number;
        return Refusal.Of(
            "typed-number",
            PowerWithoutSuperscript().IsMatch(text) ? $"“{typed}”的指数不是上标，无法判断是10的几次方，请按1.2×10^3或1200的格式填写。"
                : text.Contains(',', StringComparison.Ordinal) && text.All(c => char.IsAsciiDigit(c) || c is ',' or '.')
                    ? $"“{typed}”中的逗号无法判断是小数点还是千分位，请按0.5或1000的格式填写。"
                : MonthAndDay().IsMatch(text) || ParseDay(text) is not null
                    ? $"“{typed}”是日期：表格软件将录入的内容转换为日期。请将该列设为文本格式，重新填写。"
                : $"“{typed}”不是数字。"
        );
    }

    // Converts 1.2×10³, 1.2×10^3 and 10³ to the E notation that the parser reads.
    private static string ToENotation(string text) =>
        PowerPattern().Match(text.StartsWith("10", StringComparison.Ordinal) && !PowerPattern().IsMatch(text) ? $"1×{text}" : text) is { Success: true } power
            ? $"{power.Groups["number"].Value}E{string.Concat(power.Groups["power"].Value.Select(symbol => Superscripts.IndexOf(symbol, StringComparison.Ordinal) is >= 0 and var at ? "0123456789-+"[at] : symbol))}"
            : text;

    private const string Superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻⁺";

    /// <summary>The same number without trailing zeros: 62.000 becomes 62.</summary>
    public static decimal TrimZeros(decimal number) => number / 1.0000000000000000000000000000m;

    /// <summary>A limit as tables write it: 50, ≤50, 6-9, 6～9（无量纲）, 0.5mg/L.</summary>
    public static Outcome<Bounds> ReadBounds(string typed)
    {
        var text = ToHalfWidth(typed);
        if (Range().Match(text) is { Success: true } range)
            return new Bounds(ParseGroup(range, "low"), ParseGroup(range, "high"), range.Groups["unit"].Value.Trim());
        if (!ReadMeasuredValue(typed).Try(out var read, out var why))
            return why;
        if (read.Value is not { } bound)
            return Refusal.Of("typed-number", $"“{typed}”不是数字。");
        var unit = read.Unit.Length == 0 && text.EndsWith('%') ? "%" : read.Unit;
        return read.Bound == Bound.Above ? new Bounds(bound, Upper: null, unit) : new Bounds(Lower: null, bound, unit);

        static decimal ParseGroup(Match match, string group) => decimal.Parse(match.Groups[group].Value, NumberStyles.Float, CultureInfo.InvariantCulture);
    }

    /// <summary>A measured value, with its unit where one stands behind it: 12.5, -3, 0.5 mg/L.</summary>
    public static Outcome<(decimal Value, string Unit)> ReadWithUnit(string typed)
    {
        // The E of 4E-05 begins no unit.
        if (ReadNumber(typed).Try(out var bare, out _))
            return (bare, "");
        var match = WithUnit().Match(ToHalfWidth(typed));
        return ReadNumber(match.Success ? match.Groups["number"].Value : typed).Try(out var number, out var why)
            ? (number, match.Success ? match.Groups["unit"].Value : "")
            : why;
    }

    /// <summary>Degrees east or north, decimal: 109.93865, 109.9°, 109°56′19.1″, 东经109度56分19.1秒. Whole degrees alone are refused: minutes and seconds
    /// stand elsewhere then.</summary>
    public static Outcome<double> ReadDegrees(string typed)
    {
        var text = CompassPattern().Replace(ToHalfWidth(typed), "").Trim();
        if (DecimalPattern().Match(text) is { Success: true } plain)
            return plain.Groups["fraction"].Success
                ? double.Parse(plain.Groups["number"].Value, CultureInfo.InvariantCulture)
                : Refusal.Of("typed-degrees", $"“{typed}”只有整度数。分和秒在其他列时，请合并成109°56′19.1″，或换算成十进制度109.93865。");
        if (Sexagesimal().Match(text) is { Success: true } parts)
        {
            var (minutes, seconds) = (ReadGroup("minutes"), ReadGroup("seconds"));
            if (minutes < 60 && seconds < 60)
                return (ReadGroup("degrees") + minutes / 60 + seconds / 3600).RoundTo(6);

            double ReadGroup(string name) => parts.Groups[name] is { Success: true } found ? double.Parse(found.Value, CultureInfo.InvariantCulture) : 0;
        }
        return Refusal.Of("typed-degrees", $"“{typed}”不是经纬度，请填写为109.93865或109°56′19.1″。");
    }

    /// <summary>Reads a telephone number in half width, keeping its separators: 13912345678, 0914-2312345转8001, 12369, +86 139 1234 5678. It refuses a word,
    /// a number with a digit too few, and an area code whose first 0 is missing, as spreadsheets leave it.</summary>
    public static Outcome<string> ReadPhone(string typed)
    {
        var text = ToHalfWidth(typed);
        // A program that took the column for numbers writes 13912345678.0.
        if (text.EndsWith(".0", StringComparison.Ordinal))
            text = text[..^2];
        var digits = Separators().Replace(Extension().Replace(text, ""), "");
        // The message does not repeat the number: it may be an informant's, and refusals are stored.
        if (!PhoneDigitsPattern().IsMatch(digits))
            return Refusal.Of("typed-phone", "电话号码格式不正确，请填写一个手机号或带区号的座机号。");
        if (MissingZeroPattern().IsMatch(digits))
            return Refusal.Of("typed-phone", "缺少区号开头的0（可能被表格软件删除），请按0914-2312345的格式填写。");
        return WrongLengthPattern().IsMatch(digits) ? Refusal.Of("typed-phone", "位数不正确：手机号应为11位，座机号连同区号应为11位或12位。") : text;
    }

    /// <summary>Whether the telephone number in a record has too few or too many digits. A record may leave it empty, or have words beside it.</summary>
    public static bool IsMistypedPhone(string typed)
    {
        var digits = string.Concat(Extension().Replace(ToHalfWidth(typed), "").Where(sign => char.IsAsciiDigit(sign) || sign == '+'));
        return Text(typed).Length > 0 && (digits.Length is < 7 or > 15 || WrongLengthPattern().IsMatch(digits) || MissingZeroPattern().IsMatch(digits));
    }

    /// <summary>The text in half width, without blanks around it.</summary>
    public static string ToHalfWidth(string typed) =>
        Text(typed) is var text && (text.AsSpan().ContainsAnyInRange('\uFF01', '\uFF5E') || text.Contains('\u3000', StringComparison.Ordinal))
            ? string.Concat(text.Select(CodeText.ToHalfWidth)).Trim()
            : text;

    /// <summary>A key for comparing names, which ignores character width, blanks and the kind of brackets.</summary>
    public static string NameKey(string name) => string.Concat(ToHalfWidth(name).Where(c => !char.IsWhiteSpace(c))).ToUpperInvariant();

    // A unit in brackets, or with a remark behind it: (mg/L), mg/m3 (标态), mg/L 以N计.
    private const string UnitStart = "[A-Za-zμµ㎎㎍%℃°毫微纳千公吨升立标无元亿万亩平兆小天个倍度级]",
        UnitBehind = $@"(\((?<unit>{UnitStart}[^()]*)\)|(?<unit>{UnitStart}\S*(\s*\([^()]*\)|\s+(TEQ|[\u4E00-\u9FFF])\S*)?))";

    // Digits are matched as 0-9, because \d matches the digits of every script, which no parser reads.
    [GeneratedRegex(@"^(?<number>[+-]?[0-9]+(\.[0-9]+)?)\s*[×xX*]\s*10\s*(\^\s*(?<power>[+-]?[0-9]{1,2})|(?<power>[⁻⁺]?[⁰¹²³⁴⁵⁶⁷⁸⁹]{1,2}))$")]
    private static partial Regex PowerPattern();

    [GeneratedRegex(@"^[+-]?[0-9]+(\.[0-9]+)?\s*[×xX*]\s*10-?[0-9]{1,2}$")]
    private static partial Regex PowerWithoutSuperscript();

    [GeneratedRegex(@"^[+-]?[0-9]{1,3}([, ][0-9]{3})+(\.[0-9]+)?$")]
    private static partial Regex Thousands();

    [GeneratedRegex($@"^(?<low>[0-9]{{1,28}}(\.[0-9]+)?)\s*[-~—–‐〜至到]+\s*(?<high>[0-9]{{1,28}}(\.[0-9]+)?)\s*{UnitBehind}?$")]
    private static partial Regex Range();

    [GeneratedRegex($@"^(?<number>[+-]?[0-9,.]+([eE][+-]?[0-9]+|(\s*[×xX*]\s*10)?(\^[+-]?[0-9]+|[⁻⁺]?[⁰¹²³⁴⁵⁶⁷⁸⁹]+))?)\s*(?![xXeE*][-+0-9]){UnitBehind}$")]
    private static partial Regex WithUnit();

    [GeneratedRegex(@"\s*(转|分机|ext\.?|#)\s*[0-9]{1,6}$", RegexOptions.IgnoreCase)]
    private static partial Regex Extension();

    [GeneratedRegex(@"(?<=[\u2E80-\uFFEF])\s*[\r\n]\s*(?=[\u2E80-\uFFEF])")]
    private static partial Regex BreakInWord();

    [GeneratedRegex(@"\s*[\r\n]\s*")]
    private static partial Regex LineBreak();

    [GeneratedRegex(@"[\s\-—–()]")]
    private static partial Regex Separators();

    [GeneratedRegex(@"^\+?[0-9]{3,18}$")]
    private static partial Regex PhoneDigitsPattern();

    // Area codes have two or three digits behind their 0; 400 and 800 have none.
    [GeneratedRegex(@"^(10[0-9]{8}|(?![48]00)[2-9][0-9]{8,10})$")]
    private static partial Regex MissingZeroPattern();

    // Shorter numbers that begin with 1 are hotlines, such as 12369.
    [GeneratedRegex(@"^((\+86|0086)?1([0-9]{6,9}|[0-9]{11,})|0[1-9][0-9]{5,8})$")]
    private static partial Regex WrongLengthPattern();

    [GeneratedRegex("^(东经|北纬|经度|纬度|[EN])[:：]?|[EN]$", RegexOptions.IgnoreCase)]
    private static partial Regex CompassPattern();

    [GeneratedRegex(@"^(?<number>[0-9]{1,3}(?<fraction>\.[0-9]+)?)\s*[°度º˚]?$")]
    private static partial Regex DecimalPattern();

    [GeneratedRegex(
        """^(?<degrees>[0-9]{1,3})\s*[°度º˚:\s]\s*(?<minutes>[0-9]{1,2}(\.[0-9]+)?)\s*[′'’‘´`分:\s]?\s*((?<seconds>[0-9]{1,2}(\.[0-9]+)?)\s*([″"”“秒]|['′’]{2})?)?$"""
    )]
    private static partial Regex Sexagesimal();
}

/// <summary>A limit as it was written.</summary>
/// <param name="Lower">Least allowed, or null.</param>
/// <param name="Upper">Most allowed, or null.</param>
/// <param name="Unit">Unit written behind it, or empty.</param>
public sealed record Bounds(decimal? Lower, decimal? Upper, string Unit)
{
    /// <summary>Without the unit, as the pages show it: 50, 6-9, ≥5.</summary>
    public string FormatFigures()
    {
        return (Lower, Upper) switch
        {
            ({ } lower, { } upper) => $"{FormatBound(lower)}-{FormatBound(upper)}",
            ({ } lower, null) => $"≥{FormatBound(lower)}",
            _ => FormatBound(Upper ?? 0),
        };

        static string FormatBound(decimal bound) => UserInput.TrimZeros(bound).ToString(CultureInfo.InvariantCulture);
    }
}
