using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Means;
using Qingjian.Monitoring.Counting.Transmission;

namespace Qingjian.Monitoring.Counting;

/// <summary>How the entities of this feature map to tables.</summary>
internal static class CountingTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<DayTransmission>();
        model.Entity<Silence>();
        model.Entity<DayAmount>();
        model.Entity<DayMean>();
        model.Entity<FlowBasis>();
    }
}
