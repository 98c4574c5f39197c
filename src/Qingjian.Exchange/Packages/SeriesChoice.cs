using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.Packages;

/// <summary>Which places and factors of a series are wanted; all where none is named.</summary>
/// <param name="Places">Ids, codes, or parts of names.</param>
/// <param name="Factors">Codes or names.</param>
internal sealed record SeriesChoice(string[] Places, string[] Factors)
{
    /// <summary>Parses two lists as people type them.</summary>
    public static SeriesChoice Of(string? places, string? factors) => new(SplitList(places), SplitList(factors));

    /// <summary>For the description and the audit log; empty where all is wanted.</summary>
    public string Said => (Places is [] ? "" : $"，地点“{string.Join('、', Places)}”") + (Factors is [] ? "" : $"，因子“{string.Join('、', Factors)}”");

    public bool Matches(Place place) => Places is [] || Places.Any(word => Matches(word, place));

    public bool Includes(Place place) => Matches(place) && (Factors is [] || place.Factors.Any(Includes));

    /// <summary>The place has every factor that is named.</summary>
    public bool IsMetBy(Place place) => Factors.All(word => place.Factors.Any(factor => Matches(word, factor)));

    public bool Includes(PlaceFactor factor) => Factors is [] || Factors.Any(word => Matches(word, factor));

    /// <summary>Refuses a word that matches no place or factor, because the result would look like an absence of data.</summary>
    public Refusal? CheckAllMatched(List<Place> chosenPlaces) =>
        Factors.FirstOrDefault(word => !chosenPlaces.SelectMany(place => place.Factors).Any(factor => Matches(word, factor))) is { } unmeasured
            ? Refusal.OfField("package-factor", "factor", $"所选的地区和地点均未监测“{unmeasured}”，请核对地点和因子的写法。")
        : Places.FirstOrDefault(word => !chosenPlaces.Exists(place => Matches(word, place))) is { } unknown
            ? Refusal.OfField("package-place", "place", $"所选地区中未找到地点“{unknown}”，或该地点不监测所选因子，请核对。")
        : null;

    private static bool Matches(string word, Place place) =>
        word == place.Id || word == place.Code || UserInput.ToHalfWidth(place.Name).Contains(word, StringComparison.OrdinalIgnoreCase);

    private static bool Matches(string word, PlaceFactor factor) =>
        word.Equals(factor.Code, StringComparison.OrdinalIgnoreCase) || word.Equals(UserInput.ToHalfWidth(factor.Name), StringComparison.OrdinalIgnoreCase);

    private static string[] SplitList(string? text) =>
        UserInput.ToHalfWidth(text ?? "").Split([',', '、', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
