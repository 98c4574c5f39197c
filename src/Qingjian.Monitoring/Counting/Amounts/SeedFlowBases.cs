using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>The simulated loggers of the demo city send dry standard flows.</summary>
internal static class SeedFlowBases
{
    public static async Task Run(MonitoringDb db, FlowBases bases, CancellationToken ct)
    {
        if (await db.Set<FlowBasis>().AnyAsync(ct))
            return;
        foreach (var (outlet, _) in await bases.ListToday(ct))
            await SetFlowBasis.Record(new(outlet.Id, FlowState.StandardDry, Note: "验收报告"), outlet, db, ct);
    }
}
