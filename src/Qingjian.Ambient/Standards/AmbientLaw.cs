using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Standards;

/// <summary>The standards of environmental quality. The Beijing day of the data chooses the version.</summary>
internal sealed class AmbientLaw(IOptions<StorageOptions> storage)
{
    private sealed record KindFactors(SiteKind Element, IReadOnlyList<SiteFactor> Factors);

    private sealed record FactorTable(IReadOnlyList<KindFactors> Sites);

    private readonly LawTable<AirIndex> air = new(storage.Value, "air-index");
    private readonly LawTable<WaterClasses> water = new(storage.Value, "water-classes");
    private readonly LawTable<WaterRules> waterRules = new(storage.Value, "water-evaluation");
    private readonly LawTable<FactorTable> factors = new(storage.Value, "site-factors");

    public LawVersion<AirIndex> Air(DateOnly day) => air.On(day);

    public LawVersion<WaterClasses> Water(DateOnly day) => water.On(day);

    public WaterRules WaterRules(DateOnly day) => waterRules.On(day).Body;

    public IReadOnlyList<SiteFactor> Factors(SiteKind kind, DateOnly day) =>
        factors.On(day).Body.Sites.FirstOrDefault(each => each.Element == kind)?.Factors ?? [];
}
