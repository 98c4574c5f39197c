namespace Qingjian.Registry.Contract;

/// <summary>Finds the factor that people mean: by its code in any spelling, its name, or what everybody calls it.</summary>
public sealed partial class FactorWords(ISourceRules rules)
{
    private readonly Lazy<Dictionary<string, string>> codes = new(() =>
        rules.Factors.DistinctBy(f => f.Code.ToUpperInvariant()).ToDictionary(f => f.Code.ToUpperInvariant(), f => f.Code)
    );
    private readonly Lazy<ILookup<string, KnownFactor>> names = new(() =>
        rules.Factors.SelectMany(f => ToNameKeys(f.Name).Select(key => (key, f))).ToLookup(pair => pair.key, pair => pair.f)
    );
    private readonly Lazy<ILookup<string, string>> codesByOtherName = new(() =>
        rules.Factors.SelectMany(f => rules.ListOtherNames(f.Code).Select(key => (key, f.Code))).ToLookup(pair => pair.key, pair => pair.Code)
    );

    /// <summary>A factor that no table has is stored as this prefix and its name.</summary>
    public const string OwnPrefix = "其他:";

    /// <summary>Returns the code as the catalogue spells it. A text with the shape of a code that the catalogue lacks is returned as typed, because makers have
    /// their own codes. Refuses when no factor has that name, or several do.</summary>
    /// <param name="typed">w01018, W01018, w01018 化学需氧量, 化学需氧量（CODcr）, COD.</param>
    /// <param name="medium">Medium of the outlet: some substances are factors of both; 0 when it is not known.</param>
    public Outcome<string> Code(string typed, Medium medium)
    {
        ArgumentNullException.ThrowIfNull(typed);
        var text = UserInput.ToHalfWidth(typed);
        if (text.StartsWith(OwnPrefix, StringComparison.Ordinal) && text.Length > OwnPrefix.Length)
            return text;
        var first = text.Split(' ', 2)[0];
        if (codes.Value.TryGetValue(first.ToUpperInvariant(), out var listed))
            return listed;
        if (rules.FindFactor(first) is not null)
            return first;
        var words = ToNameKeys(text);
        var matches = words.SelectMany(word => names.Value[word]).Distinct().ToList();
        // A valence in brackets names another substance: 铬(三价) is not 总铬.
        var otherNames = Valence().IsMatch(text) ? words.Take(1) : words;
        if (matches.Count == 0 && otherNames.SelectMany(word => codesByOtherName.Value[word]).FirstOrDefault() is { } commonCode)
            return commonCode;
        var candidates = matches.Exists(f => f.Medium == medium) ? matches.FindAll(f => f.Medium == medium) : matches;
        return candidates.Select(f => f.Code).Distinct().ToList() switch
        {
            [var one] => one,
            [] when Shape().IsMatch(first) => first,
            [] => Refusal.OfField("factor-unknown", "code", $"没有因子“{typed.Trim()}”，请从列表中选择，或填写HJ 212编码，如w01018。"),
            var several => Refusal.OfField("factor-unclear", "code", $"“{typed.Trim()}”可能是{string.Join('、', several.Take(4))}，请填写编码。"),
        };
    }

    /// <summary>Like <see cref="Code"/>, but also finds the factors that only laboratories measure, such as 动植物油, because a limit may be set for
    /// them.</summary>
    public Outcome<string> FindCodeForLimit(string typed, Medium medium) =>
        Code(typed, medium) is var found && found.Try(out var code, out _) && rules.FindFactor(code)?.Medium == medium ? found
        : rules.FindFactorOfStandards(typed, medium) is { } listed ? listed.Code
        : found;

    private static List<string> ToNameKeys(string name) => [.. new[] { name, Bracket().Replace(name, "") }.Select(UserInput.NameKey).Distinct()];

    [GeneratedRegex(@"[（(\[].*[）)\]]$")]
    private static partial Regex Bracket();

    [GeneratedRegex(@"[（(\[].*(价|Ⅲ|Ⅵ|III|VI|\d\+)")]
    private static partial Regex Valence();

    [GeneratedRegex(@"^([A-Za-z]\d{2,5}([A-Za-z0-9_-]{0,8})|\d{2,3})$")]
    private static partial Regex Shape();
}
