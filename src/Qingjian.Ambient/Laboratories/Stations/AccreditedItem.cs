namespace Qingjian.Ambient.Laboratories.Stations;

internal enum SampleMatrix
{
    [Label("水和废水")]
    Water,

    [Label("空气和废气")]
    Air,

    [Label("土壤和沉积物")]
    Soil,

    [Label("噪声")]
    Noise,
}

/// <summary>One line of the annex to a certificate of CMA: an item in a matrix by a method.</summary>
internal sealed class AccreditedItem : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string LaboratoryId { get; init; }
    public SampleMatrix Matrix { get; init; }
    public required string Name { get; init; }
    public required string Method { get; init; }
    public string Unit { get; set; } = "";

    /// <summary>Null for an item without a detection limit, such as pH.</summary>
    public decimal? DetectionLimit { get; set; }

    /// <summary>The holding time that the method gives for the way the station preserves samples. If null, the law table's value applies.</summary>
    public int? HoldingHours { get; set; }
    public DateOnly? ValidFrom { get; set; }
    public DateOnly ValidUntil { get; set; }

    public bool IsValidOn(DateOnly day) => !(day < ValidFrom) && day <= ValidUntil;

    public (string, SampleMatrix, string, string) Key() => (LaboratoryId, Matrix, ItemName.Key(Name), UserInput.NameKey(Method));
}

/// <summary>Certificates, standards and sites spell an item each in their own way: pH, PH值; 氨氮, 氨氮（以N计）.</summary>
internal static partial class ItemName
{
    public static string Key(string name) => CountedAsSuffix().Replace(UserInput.NameKey(name), "").TrimEnd('值');

    public static bool IsSame(string one, string other) => Key(one) == Key(other);

    /// <summary>The items of a list that somebody typed: 氨氮（以 N 计）、总磷和1,2-二氯乙烷等.</summary>
    public static IEnumerable<string> SplitList(string list) => ListItemPattern().Matches(list).Select(item => item.Value).DistinctBy(Key);

    [GeneratedRegex(@"(?:\s*[（(][^）)]*[）)]|\d,\d|饱和|[^\s、，,；;。/和及等]|等(?=效))+")]
    private static partial Regex ListItemPattern();

    [GeneratedRegex(@"\(以[^()]+计\)$")]
    private static partial Regex CountedAsSuffix();
}
