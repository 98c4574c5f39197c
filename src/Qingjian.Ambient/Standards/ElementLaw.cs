using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Standards;

/// <summary>The standards of noise, groundwater, soil and ecology, and which version of any standard judges a site on a Beijing day.</summary>
internal sealed class ElementLaw(IOptions<StorageOptions> storage, AmbientLaw ambient)
{
    /// <summary>A version of a standard as pages name it.</summary>
    /// <param name="Digest">The hash that identifies its law file.</param>
    internal sealed record Rule(string Title, string Document, DateOnly From, string Trust, string Digest)
    {
        public static Rule Of<T>(LawVersion<T> version) => new(version.Title, version.Document, version.From, version.Trust, version.Sha256);
    }

    /// <param name="Level">From 1, the best.</param>
    /// <param name="Colour">#rrggbb.</param>
    internal sealed record Grade(int Level, string Name, string Colour);

    private readonly LawTable<NoiseLimits> noise = new(storage.Value, "noise-limits");
    private readonly LawTable<WaterClasses> groundwater = new(storage.Value, "groundwater-classes");
    private readonly LawTable<SoilLimits> farmland = new(storage.Value, "soil-farmland");
    private readonly LawTable<SoilLimits> buildingLand = new(storage.Value, "soil-building-land");
    private readonly LawTable<EcologyClasses> ecology = new(storage.Value, "ecology-classes");

    public LawVersion<NoiseLimits> Noise(DateOnly day) => noise.On(day);

    public LawVersion<WaterClasses> Groundwater(DateOnly day) => groundwater.On(day);

    public LawVersion<SoilLimits> Soil(SiteZone use, DateOnly day) => (use is SiteZone.SensitiveLand or SiteZone.OtherLand ? buildingLand : farmland).On(day);

    public LawVersion<EcologyClasses> Ecology(DateOnly day) => ecology.On(day);

    /// <summary>Null where there is no standard, and for soil whose use is not known.</summary>
    public Rule? RuleOf(AmbientSite site, DateOnly day) =>
        site.Kind switch
        {
            SiteKind.Air => Rule.Of(ambient.Air(day)),
            SiteKind.Water => Rule.Of(ambient.Water(day)),
            SiteKind.Noise => Rule.Of(Noise(day)),
            SiteKind.Groundwater => Rule.Of(Groundwater(day)),
            SiteKind.Soil when site.Zone is { } use => Rule.Of(Soil(use, day)),
            SiteKind.Ecology => Rule.Of(Ecology(day)),
            _ => null,
        };
}
