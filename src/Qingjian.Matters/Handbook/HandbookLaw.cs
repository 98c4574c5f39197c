using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Handbook;

/// <summary>The law tables that only the handbook reads.</summary>
internal sealed class HandbookLaw(IOptions<StorageOptions> storage)
{
    public LawTable<Statute> Texts { get; } = new(storage.Value, "texts");
    public LawTable<NoiseLimits> NoiseLimits { get; } = new(storage.Value, "calculators/noise-limits");
    public LawTable<NoiseCorrection> NoiseCorrection { get; } = new(storage.Value, "calculators/noise-correction");
    public LawTable<WaterSampling> WaterSampling { get; } = new(storage.Value, "calculators/water-sampling");
    public LawTable<StackSampling> StackSampling { get; } = new(storage.Value, "calculators/stack-sampling");
}
