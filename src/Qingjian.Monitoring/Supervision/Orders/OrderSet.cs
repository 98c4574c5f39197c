using Qingjian.Judgement;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Supervision orders by the day of issue, counted as <see cref="OrderMeasures"/> counts them.</summary>
internal sealed class OrderSet(MonitoringDb db, Rulebook book) : IStoredDataset
{
    private sealed record Row(
        string Title,
        string Path,
        string Division,
        DateOnly? Day,
        Member Class,
        Member Trigger,
        string Factor,
        OrderState State,
        bool? Settled,
        bool? InTime
    ) : CountedRow(Title, Path, Division, Day);

    private static readonly HashSet<string> ExceedanceTriggers = ["hour_exceeded", "hour_dispatch", "day_exceeded"];

    private static readonly DatasetModel OrdersModel = new("orders", "电子督办", "下发日期", Permission.ReadOrders)
    {
        OfEnterprises = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("class", "类别", row => row.Class),
            Dimension.SingleValued<Row>("trigger", "触发项", row => row.Trigger),
            Dimension.SingleValued<Row>("factor", "污染物", row => Member.Of(row.Factor)),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<OrderState>(row.State)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "督办单数", "件", OrderMeasures.ByKey["issued"].Definition, _ => true),
            Measure.Count<Row>("exceedances", "超标督办单", "件", "因小时均值或日均值超标下发的督办单", row => ExceedanceTriggers.Contains(row.Trigger.Key)),
            Measure.Rate<Row>("in-time-rate", "督办按期反馈率", "首次反馈在首次期限内的督办单 ÷ 已反馈或首次期限已过的督办单", row => row.InTime),
            Measure.Rate<Row>("closed-rate", "电子督办处理率", "已采纳、已核实或已办结的督办单 ÷ 下发的督办单，办理未到期的不计", row => row.Settled),
        ],
    };

    public DatasetModel Model => OrdersModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var (rule, now) = (book.SupervisionOn(db.Today), db.Now);
        Func<string, Member> classOf = code => new(code, rule?.Classes.FirstOrDefault(each => each.Code == code)?.Name ?? "督办"),
            triggerOf = code => new(code, rule?.Triggers.FirstOrDefault(each => each.Verdict == code)?.Name ?? "其他");
        return db
            .Orders.AsNoTracking()
            .Where(OrderMeasures.ByKey["issued"].Counts)
            .InDivision(slice.Division)
            .Between(slice, o => o.IssuedAt)
            .Select(o => new
            {
                o.Id,
                o.Number,
                o.EnterpriseName,
                o.EnterpriseId,
                o.Division,
                o.IssuedAt,
                o.Class,
                o.Trigger,
                o.FactorName,
                o.State,
                InTime = o.FirstDueAt != null && (o.FirstAnsweredAt != null || o.FirstDueAt < now) ? o.FirstAnsweredAt <= o.FirstDueAt : (bool?)null,
                Running = (o.CheckDueAt ?? o.DueAt) >= now,
            })
            .ToCounted(
                fields,
                o => new Row(
                    $"{o.Number} {o.EnterpriseName}",
                    $"/orders/{o.Id}",
                    o.Division,
                    BeijingTime.DayOf(o.IssuedAt),
                    classOf(o.Class),
                    triggerOf(o.Trigger),
                    o.FactorName,
                    o.State,
                    OrderMeasures.SettledStates.Contains(o.State) ? true
                        : o.State == OrderState.Reminded || o.Running ? null
                        : false,
                    o.InTime
                )
                {
                    EnterpriseId = o.EnterpriseId,
                },
                ct
            );
    }
}
