namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>The table mapping of automatic sampling.</summary>
internal static class SamplerTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<Sampler>();
        model.Entity<SampleTask>();
        model.Entity<Sample>().Property(sample => sample.Custody).AsJson();
    }
}
