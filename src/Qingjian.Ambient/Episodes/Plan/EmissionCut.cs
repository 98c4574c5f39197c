namespace Qingjian.Ambient.Episodes.Plan;

/// <summary>One enterprise of the 应急减排清单: by how many percent it cuts production at each level; 100 is a stop.</summary>
internal sealed class EmissionCut : IDivisionScoped, IVersioned
{
    public const string Type = "emission-cut";
    public const string Topic = "emission-cuts";
    public const int Stop = 100;
    public const int LongestWording = 500;

    /// <summary>The id of the enterprise.</summary>
    public required string Id { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public int Yellow { get; init; }
    public int Orange { get; init; }
    public int Red { get; init; }

    /// <summary>What the plan says about each level beyond its percentage, such as which lines stop and which lorries may not run. Empty if it says nothing
    /// more.</summary>
    public string YellowWording { get; init; } = "";
    public string OrangeWording { get; init; } = "";
    public string RedWording { get; init; } = "";

    /// <summary>The emissions on one day of normal production.</summary>
    public required AirMasses Daily { get; init; }
    public long Version { get; set; }

    public int PercentAt(ControlLevel level) =>
        level switch
        {
            ControlLevel.Yellow => Yellow,
            ControlLevel.Orange => Orange,
            _ => Red,
        };

    public static string InWords(int percent) =>
        percent switch
        {
            0 => "不限产",
            Stop => "停产",
            _ => $"限产{percent}%",
        };

    /// <summary>Formats a measure as the list shows it and the import reads it back: 停产〔涉气工序停产〕.</summary>
    public static string InWords(int percent, string wording) => wording.Length > 0 ? $"{InWords(percent)}〔{wording}〕" : InWords(percent);

    public string InWords() => string.Join('，', Enum.GetValues<ControlLevel>().Select(level => $"{level.InChinese()}{InWords(PercentAt(level))}"));

    public Refusal? Validate()
    {
        foreach (var (field, percent) in new[] { ("yellow", Yellow), ("orange", Orange), ("red", Red) })
            if (percent is < 0 or > Stop)
                return Refusal.OfField("cut-percent", field, "压减比例应在0至100之间，100为停产，请改正。");
        if (Orange < Yellow || Red < Orange)
            return Refusal.OfField("cut-order", Orange < Yellow ? "orange" : "red", "高级别预警的措施不能比低级别的宽松，请核对。");
        foreach (var (field, kg) in new[] { ("dust", Daily.Dust), ("sulphur", Daily.Sulphur), ("nitrogen", Daily.Nitrogen), ("organics", Daily.Organics) })
            if (kg is < 0 or > AirMasses.MaxOfPlant)
                return Refusal.OfField("cut-mass", field, $"日排放量应在0至{AirMasses.MaxOfPlant}千克之间，请核对数值和单位。");
        return null;
    }
}

/// <summary>Kilograms of particles, SO2, NOx and VOCs; null where not known.</summary>
internal sealed record AirMasses(decimal? Dust, decimal? Sulphur, decimal? Nitrogen, decimal? Organics)
{
    public const decimal MaxOfPlant = 1_000_000;

    public AirMasses Times(decimal share) => new(Dust * share, Sulphur * share, Nitrogen * share, Organics * share);

    /// <summary>Sums each pollutant, rounded to tenths. A sum is null if no item has a value for that pollutant.</summary>
    public static AirMasses Sum(IEnumerable<AirMasses> masses)
    {
        var all = masses.ToList();
        return new(SumKnown(each => each.Dust), SumKnown(each => each.Sulphur), SumKnown(each => each.Nitrogen), SumKnown(each => each.Organics));

        decimal? SumKnown(Func<AirMasses, decimal?> kg) => all.Exists(each => kg(each) is not null) ? Math.Round(all.Sum(each => kg(each) ?? 0), 1) : null;
    }
}
