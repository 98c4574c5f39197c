using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>What a station has to have, and what its analyses have to meet.</summary>
internal sealed class LaboratoryLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<StationStandard> stations = new(storage.Value, "station-standard");
    private readonly LawTable<ControlLimits> controls = new(storage.Value, "laboratory-control");

    public LawVersion<StationStandard> Stations(DateOnly day) => stations.On(day);

    public LawVersion<ControlLimits> Controls(DateOnly day) => controls.On(day);
}

internal sealed record StationStandard(StationStandard.Needs City, StationStandard.Needs County, IReadOnlyList<StationStandard.Kind> Equipment)
{
    /// <param name="Codes">The kinds of instruments required; the station needs one of each.</param>
    internal sealed record Needs(decimal LaboratoryArea, int LeastPeople, IReadOnlyList<string> Codes, IReadOnlyList<string> AccreditedFor);

    internal sealed record Kind(string Code, string Name);
}

/// <param name="BlankTimes">A blank must be below this multiple of the detection limit.</param>
/// <param name="OtherItems">The default limits for items that have none of their own.</param>
internal sealed record ControlLimits(
    decimal BlankTimes,
    decimal ZSatisfactory,
    decimal ZUnsatisfactory,
    ControlLimits.General OtherItems,
    IReadOnlyList<ControlLimits.Item> WaterFactors
)
{
    /// <param name="UpTo">The band's upper bound for the mean of the two readings, in mg/L; null in the last band.</param>
    internal sealed record Band(decimal? UpTo, decimal Percent);

    internal sealed record RecoveryRange(decimal Min, decimal Max);

    internal sealed record General(IReadOnlyList<Band> Duplicates, RecoveryRange Recovery);

    internal sealed record Item(string Name, int? HoldingHours, IReadOnlyList<Band>? Duplicates, RecoveryRange? Recovery);

    /// <summary>In waste water 汞 is called 总汞.</summary>
    public Item? FindLimits(SampleMatrix matrix, string name) =>
        matrix is SampleMatrix.Water ? WaterFactors.FirstOrDefault(item => ItemName.IsSame(item.Name, name) || ItemName.IsSame($"总{item.Name}", name)) : null;
}
