using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Yearly;

/// <summary>Cases as the 行政执法统计年报 counts them.</summary>
internal static class YearlyCountsModule
{
    public static IServiceCollection AddYearlyCounts(this IServiceCollection services) =>
        services.AddScoped<IDataset, PenaltySet>().AddScoped<IPenalisedCases, PenaltySet>().AddScoped<IDataset, CaseActSet>();
}
