using System.Linq.Expressions;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>One count of supervision.</summary>
/// <param name="Title">Heading of its column.</param>
/// <param name="Definition">What is counted, in Chinese.</param>
/// <param name="Counts">The same definition as a database filter.</param>
internal sealed record OrderMeasure(string Title, string Definition, Expression<Func<SupervisionOrder, bool>> Counts);

/// <summary>What the figures of supervision count. The list behind a figure filters with the same expression, so both always agree.</summary>
internal static class OrderMeasures
{
    public static readonly OrderState[] SettledStates = [OrderState.Accepted, OrderState.Upheld, OrderState.Closed];

    /// <summary>The measures by key. Withdrawn orders count in none of them, because they should not have been issued.</summary>
    public static readonly IReadOnlyDictionary<string, OrderMeasure> ByKey = new Dictionary<string, OrderMeasure>
    {
        ["issued"] = new("下发", "已下发的督办单，撤销的不计", o => o.State != OrderState.Withdrawn),
        ["received"] = new("签收", "已下发的督办单中已签收的", o => o.State != OrderState.Withdrawn && o.ReceivedAt != null),
        ["needed"] = new("须反馈", "已下发的督办单中须反馈的，事前预警无需反馈", o => o.State != OrderState.Withdrawn && o.FirstDueAt != null),
        ["answered"] = new("已反馈", "须反馈的督办单中已反馈过的", o => o.State != OrderState.Withdrawn && o.FirstDueAt != null && o.FirstAnsweredAt != null),
        ["onTime"] = new("按期反馈", "须反馈的督办单中，首次反馈在首次期限内的", o =>
            o.State != OrderState.Withdrawn && o.FirstDueAt != null && o.FirstAnsweredAt != null && o.FirstAnsweredAt <= o.FirstDueAt
        ),
        ["closed"] = new("办结", "已下发的督办单中已采纳、已核实或已办结的", o => SettledStates.Contains(o.State)),
    };

    private static readonly Dictionary<string, OrderMeasure> AllMeasures = ListAt(default);

    /// <summary>The fixed measures, plus those for orders whose time has not run out at an instant. Such orders have not failed, so the rates leave them
    /// out.</summary>
    public static Dictionary<string, OrderMeasure> ListAt(DateTimeOffset now) =>
        new(ByKey)
        {
            ["answerNotDue"] = new("反馈未到期", "须反馈的督办单中，尚未反馈、首次期限也未届满的", o =>
                o.State != OrderState.Withdrawn && o.FirstAnsweredAt == null && o.FirstDueAt >= now
            ),
            ["closeNotDue"] = new("办理未到期", "尚未办结的督办单中，核查期限（没有的按反馈期限）未届满的，以及等待自动办结的事前预警", o =>
                o.State == OrderState.Reminded || (!OrderStateMachine.DoneStates.Contains(o.State) && (o.CheckDueAt ?? o.DueAt) >= now)
            ),
        };

    /// <summary>A count as a figure.</summary>
    /// <param name="key">The key of the measure.</param>
    /// <param name="value">The count.</param>
    /// <param name="query">The further filters of the link, e.g. <c>class=dispatch</c>.</param>
    public static Figure BuildFigure(string key, int value, string query) =>
        new(AllMeasures[key].Title, value, "件", AllMeasures[key].Definition, $"/orders?measure={key}{(query.Length > 0 ? "&" : "")}{query}");
}
