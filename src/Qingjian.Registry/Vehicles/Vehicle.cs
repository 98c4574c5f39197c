namespace Qingjian.Registry.Vehicles;

/// <summary>移动源: a vehicle or a piece of non-road machinery, keyed by its plate. A city has millions, so they are stored apart from the sources and found by
/// the beginning of the plate.</summary>
[StoredName("registry.vehicle")]
internal sealed class Vehicle : IDivisionScoped, IKeepsHistory
{
    /// <summary>号牌号码 or 环保登记号码 in capitals, without dots and blanks: 陕H12345. A further vehicle of that number has the kind of its plate behind it:
    /// 陕H12345（小型汽车）.</summary>
    public required string Plate { get; init; }

    /// <summary>号牌种类 or the colour of the plate; empty where no imported list gave it.</summary>
    public string PlateKind { get; set; } = "";
    public required string Division { get; set; }

    /// <summary>重型货车, 挖掘机 …</summary>
    public string Kind { get; set; } = "";
    public string Fuel { get; set; } = "";

    /// <summary>排放阶段, e.g. 国六.</summary>
    public string Stage { get; set; } = "";
    public string Owner { get; set; } = "";
    public DateOnly? RegisteredOn { get; set; }

    /// <summary>Day and result of the last inspection; null before any.</summary>
    public DateOnly? CheckedOn { get; set; }
    public bool? Passed { get; set; }

    public DateTimeOffset Since { get; set; }

    string IKeepsHistory.FileId => Plate;

    string IKeepsHistory.Id => Plate;
}

/// <summary>排放检验: one inspection.</summary>
[StoredName("registry.vehicle-check")]
internal sealed class VehicleCheck : IKeepsHistory
{
    public required string Id { get; init; }
    public required string Plate { get; init; }
    public DateOnly On { get; init; }
    public bool Passed { get; init; }
    public required string Station { get; init; }

    /// <summary>Measured values as the station reports them.</summary>
    public string Result { get; init; } = "";

    public DateTimeOffset Since { get; set; }

    string IKeepsHistory.FileId => Plate;
}

/// <summary>Plates as people write them.</summary>
internal static partial class PlateText
{
    /// <summary>陕H·12345, 陕 h12345 become 陕H12345.</summary>
    public static string Normalise(string typed) =>
        string.Concat(KindInBrackets().Replace(UserInput.ToHalfWidth(typed), "").ToUpperInvariant().Where(letter => char.IsLetterOrDigit(letter)));

    /// <summary>The kind that stands in brackets behind a number; empty for none.</summary>
    public static string ExtractKind(string typed) => KindInBrackets().Match(UserInput.ToHalfWidth(typed)).Groups["kind"].Value;

    /// <summary>Converts the name, the code (GA/T 16.7) or the colour of a kind of plate to one standard word.</summary>
    public static string NormaliseKind(string typed) =>
        KindEnding().Replace(string.Concat(UserInput.NameKey(typed).Where(char.IsLetterOrDigit)), "") switch
        {
            "01" or "1" or "大型" or "黄" => "大型汽车",
            "02" or "2" or "小型" or "蓝" => "小型汽车",
            "51" or "大型新能源" or "黄绿" or "黄绿双拼" => "大型新能源汽车",
            "52" or "小型新能源" or "绿" or "渐变绿" => "小型新能源汽车",
            var other => other,
        };

    // In 陕H1234（挂） the brackets are part of the number, not a kind.
    [GeneratedRegex(@"(?<=\w{5}\s*)\((?![挂学警港澳领使]\))(?<kind>[^()]+)\)$")]
    private static partial Regex KindInBrackets();

    [GeneratedRegex(@"^[0-9]{2}(?=\p{Lo})|(?:(?<=[型源])汽?车)?色?(?:[号车]?牌照?)?$")]
    private static partial Regex KindEnding();

    /// <summary>Whether a further plate begins within a normalised one.</summary>
    public static bool HasSeveralPlates(string plate) => plate.Length > 12 && SecondPlatePattern().IsMatch(plate);

    [GeneratedRegex(@"[A-Z0-9]{5}\p{Lo}[A-Z][A-Z0-9]{4}|^[A-Z0-9]{18}$")]
    private static partial Regex SecondPlatePattern();
}
