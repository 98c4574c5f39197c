namespace Qingjian.Cases.Discretion.SimilarCases;

/// <summary>超标倍数 of a case: (value − limit) ÷ limit.</summary>
internal static partial class Multiple
{
    private const string PhCode = "w01001";

    // Matches 超标0.76倍 and 超过…限值1.54倍, but not 是限值的2倍, which means a different number.
    [GeneratedRegex(@"超[^，,。；;是为]{0,40}?(?<![的\d.])(?<times>[0-9]{1,5}(\.[0-9]{1,4})?)倍")]
    private static partial Regex MultiplePattern { get; }

    /// <summary>The highest multiple that the facts state, because officers may have found more than the clue; otherwise the clue's multiple. Null if neither
    /// gives one.</summary>
    public static decimal? Calculate(string? factor, decimal? value, decimal? limit, string facts) =>
        factor == PhCode ? null : FindInText(facts) ?? (value > limit && limit > 0 ? (value - limit) / limit : null);

    /// <summary>The highest multiple that a text states; null if it states none.</summary>
    public static decimal? FindInText(string facts) =>
        MultiplePattern.Matches(facts).Max(each => (decimal?)decimal.Parse(each.Groups["times"].ValueSpan, CultureInfo.InvariantCulture));
}
