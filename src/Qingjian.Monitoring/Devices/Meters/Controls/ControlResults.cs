using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Meters.Controls;

internal sealed class ControlResults(MonitoringDb db) : IControlResults
{
    public async Task<IReadOnlyList<ControlCompliance>> ListResults(IReadOnlyCollection<string> stageIds, CancellationToken ct)
    {
        var productionMeters = db.Set<MeterPoint>().Where(meter => meter.Kind == MeterKind.Production && meter.RetiredAt == null);
        var rows = await (
            from order in db.Set<ControlOrder>().AsNoTracking()
            where stageIds.Contains(order.StageId!) && order.ToAt > order.FromAt
            join target in db.Set<ControlTarget>() on order.Id equals target.OrderId
            orderby target.EnterpriseName, order.FromAt
            select new
            {
                Order = order,
                Target = target,
                Metered = productionMeters.Any(meter => meter.EnterpriseId == target.EnterpriseId),
            }
        ).ToListAsync(ct);
        return rows.ConvertAll(row => new ControlCompliance(
            row.Order.Id,
            row.Order.Number,
            row.Order.Level,
            ControlWords.DescribeMeasure(row.Order.Measure, row.Order.LimitShare),
            row.Target.EnterpriseId!,
            row.Target.EnterpriseName,
            row.Target.ReceivedAt is not null,
            row.Metered,
            row.Target.Result
        ));
    }
}
