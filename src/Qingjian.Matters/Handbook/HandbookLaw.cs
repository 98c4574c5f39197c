using Qingjian.Platform.Law;

namespace Qingjian.Matters.Handbook;

/// <summary>The law tables that only the handbook reads.</summary>
internal sealed class HandbookLaw(IOptions<HouseOptions> house)
{
    public LawTable<Statute> Texts { get; } = new(house.Value, "texts");
    public LawTable<NoiseLimits> NoiseLimits { get; } = new(house.Value, "calculators/noise-limits");
    public LawTable<NoiseCorrection> NoiseCorrection { get; } = new(house.Value, "calculators/noise-correction");
    public LawTable<WaterSampling> WaterSampling { get; } = new(house.Value, "calculators/water-sampling");
    public LawTable<StackSampling> StackSampling { get; } = new(house.Value, "calculators/stack-sampling");
}
