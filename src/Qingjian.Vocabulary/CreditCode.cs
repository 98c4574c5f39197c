namespace Qingjian.Vocabulary;

/// <summary>A finding about a code that was accepted all the same, shown to the person who typed it.</summary>
/// <param name="Code">Stable kebab-case code.</param>
/// <param name="Message">Simplified Chinese.</param>
public sealed record CodeFinding(string Code, string Message);

/// <summary>A credit code and what was noticed while reading it.</summary>
public sealed record CreditCodeReading(CreditCode Code, IReadOnlyList<CodeFinding> Findings);

/// <summary>统一社会信用代码 (GB 32100-2015): 18 symbols whose check symbol is right.</summary>
public readonly record struct CreditCode
{
    private const string Symbols = "0123456789ABCDEFGHJKLMNPQRTUWXY";
    private static readonly int[] Weights = [1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28];
    private static readonly int[] OrganisationWeights = [3, 7, 9, 10, 5, 8, 4, 2];

    private CreditCode(string value) => Value = value;

    /// <summary>The 18 symbols.</summary>
    public string Value { get; }

    /// <summary>Reads a code as typed. Full width, lower case, blanks and hyphens are normalised with a finding; a wrong inner
    /// organisation code under a right check symbol is accepted with a finding (ruling U15). Refused: wrong length, a letter
    /// outside the set (I O S V Z), a wrong check symbol.</summary>
    public static Outcome<CreditCodeReading> Read(string? typed)
    {
        var value = CodeText.Normalise(typed, out var changed);
        if (ReadOrganisationCode(value) is not null)
            return Refusal.Of("credit-code-length", "所填为9位组织机构代码，即统一社会信用代码的第9至17位；请对照现行营业执照填写18位代码");
        if (value.Length != 18)
            return Refusal.Of("credit-code-length", $"统一社会信用代码应为18位，现为{value.Length}位，请对照营业执照核对");
        var invalidSymbol = value.FirstOrDefault(symbol => !Symbols.Contains(symbol));
        if (invalidSymbol != default)
            return Refusal.Of("credit-code-symbol", $"统一社会信用代码不使用字符“{invalidSymbol}”（不含I、O、S、V、Z），请对照营业执照核对");
        // The mistake may be in any symbol, and the check symbol that would fit could make somebody else's code, so the message never names it.
        if (value[17] != ComputeCheckSymbol(value))
            return Refusal.Of("credit-code-check", "统一社会信用代码有误：校验码不正确，任何一位均可能有误，请对照营业执照逐位核对");

        var findings = new List<CodeFinding>();
        if (changed)
            findings.Add(new("credit-code-normalised", $"已将录入的“{typed}”规范为“{value}”"));
        if (ComputeOrganisationCheck(value.Substring(8, 8)) is { } check && check != value[16])
            findings.Add(new("credit-code-organisation", "第9至17位组织机构代码的校验码不正确；整体校验码正确，予以接受，请核对"));
        return new CreditCodeReading(new CreditCode(value), findings);
    }

    /// <summary>Reads a code as typed; a refusal also suggests the code contained in the given permit number.</summary>
    public static Outcome<CreditCodeReading> Read(string? typed, string? permitNo) =>
        Read(typed) is var read && !read.Try(out _, out var why) && ExtractFromPermit(permitNo) is { } permitCode
            ? why with
            {
                Message = $"{why.Message}。排污许可证编号中的代码是{permitCode}，如与营业执照一致，请改填该代码",
            }
            : read;

    /// <summary>HJ 608: the number of a permit begins with the credit code of its holder. Null where it begins with no valid one.</summary>
    public static string? ExtractFromPermit(string? permitNo) =>
        CodeText.Normalise(permitNo, out _) is { Length: 22 } permit && Read(permit[..18]).Try(out _, out _) ? permit[..18] : null;

    /// <summary>Reads a 组织机构代码 (GB 11714) as papers before 2016 give it, e.g. 69922961-7: its nine symbols, or null when the text is not such a code or its
    /// check symbol is wrong.</summary>
    public static string? ReadOrganisationCode(string? typed) =>
        CodeText.Normalise(typed, out _) is { Length: 9 } value && value.All(char.IsAsciiLetterOrDigit) && ComputeOrganisationCheck(value) == value[8]
            ? value
            : null;

    /// <summary>The check symbol that belongs to the first 17 symbols.</summary>
    public static char ComputeCheckSymbol(ReadOnlySpan<char> code)
    {
        var sum = 0;
        for (var place = 0; place < 17; place++)
            sum += Symbols.IndexOf(code[place]) * Weights[place];
        return Symbols[(31 - sum % 31) % 31];
    }

    // GB 11714: eight symbols, weights 3 7 9 10 5 8 4 2, 11 - sum mod 11; 10 is X and 11 is 0.
    private static char? ComputeOrganisationCheck(string code)
    {
        var sum = 0;
        for (var place = 0; place < 8; place++)
        {
            var symbol = code[place];
            sum += (char.IsAsciiDigit(symbol) ? symbol - '0' : symbol - 'A' + 10) * OrganisationWeights[place];
        }
        var check = 11 - sum % 11;
        return check switch
        {
            10 => 'X',
            11 => '0',
            _ => (char)('0' + check),
        };
    }

    /// <inheritdoc />
    public override string ToString() => Value ?? "";
}
