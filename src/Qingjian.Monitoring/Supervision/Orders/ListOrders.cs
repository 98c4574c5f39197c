using System.Linq.Expressions;
using Qingjian.Judgement;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Supervision orders, with counts per state, and the words of the rules for the forms.</summary>
internal static class ListOrders
{
    /// <param name="Class">warning, dispatch or handling.</param>
    /// <param name="Colour">blue, yellow, orange or red.</param>
    /// <param name="Factor">HJ 212 code.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    /// <param name="OutletId">One outlet.</param>
    /// <param name="Overdue">Only those whose answer is late.</param>
    /// <param name="Trigger">One trigger of the rules.</param>
    /// <param name="Measure">Only those that a figure of the statistics counts: issued, needed, received, answered, onTime, closed.</param>
    internal sealed record Filter(
        string? Class = null,
        string? Colour = null,
        string? Factor = null,
        string? EnterpriseId = null,
        string? OutletId = null,
        bool Overdue = false,
        string? Trigger = null,
        string? Measure = null
    );

    internal sealed record Row(
        string Id,
        string Number,
        OrderState State,
        string Class,
        string Trigger,
        string Colour,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletName,
        string Factor,
        string FactorName,
        DateOnly Day,
        string Title,
        string Summary,
        decimal? Value,
        decimal? Limit,
        string? Unit,
        decimal? Multiple,
        bool Ongoing,
        bool GoesOn,
        int Level,
        DateTimeOffset IssuedAt,
        DateTimeOffset DueAt,
        DateTimeOffset? CheckDueAt,
        DateTimeOffset? ReceivedAt,
        DateTimeOffset? AnsweredAt,
        DateTimeOffset? ClosedAt,
        int Returns
    );

    internal sealed record Words(
        IReadOnlyList<OrderCause> Causes,
        IReadOnlyList<MarkKind> Marks,
        IReadOnlyList<OrderLevel> Levels,
        IReadOnlyList<OrderClass> Classes
    );

    private static Row View(SupervisionOrder o, MonitoringDb db) =>
        new(
            o.Id,
            o.Number,
            o.State,
            o.Class,
            o.Trigger,
            o.Colour,
            o.EnterpriseId!,
            o.EnterpriseName,
            o.Division,
            o.OutletName,
            o.Factor,
            o.FactorName,
            o.Day,
            o.Title,
            o.Summary,
            o.Value,
            o.Limit,
            o.Unit,
            o.Multiple,
            o.Ongoing,
            SupervisionOrder.IsGoingOn(o.Trigger, o.Ongoing, o.ToAt, db.Now),
            o.Level,
            o.IssuedAt,
            o.DueAt,
            o.CheckDueAt,
            o.ReceivedAt,
            o.AnsweredAt,
            o.ClosedAt,
            o.Returns
        );

    private static readonly ListDefinition<SupervisionOrder, Row> Definition = new(
        "电子督办单",
        Permission.ReadOrders,
        ("order.export", "order", "list"),
        WithTabs
    )
    {
        ToRows = View,
        ExportProjection = o => new
        {
            o.Id,
            o.Number,
            o.State,
            o.Class,
            o.Trigger,
            o.Colour,
            o.EnterpriseId,
            o.EnterpriseName,
            o.Division,
            o.OutletName,
            o.Factor,
            o.FactorName,
            o.Day,
            o.Title,
            o.Summary,
            o.Value,
            o.Limit,
            o.Unit,
            o.Multiple,
            o.Ongoing,
            o.Level,
            o.IssuedAt,
            o.DueAt,
            o.CheckDueAt,
            o.ReceivedAt,
            o.AnsweredAt,
            o.ClosedAt,
            o.Returns,
            o.ToAt,
        },
        SearchNumbers = [o => o.Number],
        SearchTexts = [o => o.EnterpriseName, o => o.OutletName, o => o.Title],
        DivisionOf = o => o.Division,
        Topic = "orders",
        Sort = "-issuedAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["issuedAt"] = o => o.IssuedAt,
            ["dueAt"] = o => o.DueAt,
            ["number"] = o => o.Number,
            ["enterpriseName"] = o => o.EnterpriseName,
            ["day"] = o => o.Day,
            // Stored as text but compared as a number; a missing value sorts lowest on both engines.
            ["multiple"] = o => o.Multiple == null ? -1d : (double)o.Multiple.Value,
        },
        ["number"] = new("督办单号", 22),
        ["state"] = new("状态"),
        ["enterpriseName"] = new("企业", 27),
        ["outletName"] = new("排放口", 22),
        ["title"] = new("事项", 36),
        ["summary"] = new("说明", 70),
        ["value"] = new("数值", r => ExportedValue.Round(r.Value), 17) { FormatAs = CellKind.Number },
        ["limit"] = new("限值", 10),
        ["multiple"] = new("超标倍数", 10) { EmptyText = "不适用" },
        ["colour"] = new(
            "级别",
            r =>
                r.Colour switch
                {
                    "red" => "红色",
                    "orange" => "橙色",
                    "yellow" => "黄色",
                    _ => "蓝色",
                },
            11
        ),
        ["class"] = new(
            "类别",
            r =>
                r.Class switch
                {
                    "warning" => "事前预警",
                    "dispatch" => "事中调度",
                    "handling" => "事后处理",
                    _ => "督办",
                },
            14
        ),
        ["issuedAt"] = new("下发时间", 18),
        ["dueAt"] = new("反馈期限", r => r.Class == "warning" ? "不需反馈" : (object)r.DueAt)
        {
            IsRunning = r => OrderStateMachine.WaitingStates.Contains(r.State),
        },
        ["answeredAt"] = new("反馈时间", 18) { EmptyText = "未反馈" },
        ["closedAt"] = new("办结时间", 18) { EmptyText = "未办结" },
        ["returns"] = new("退回次数", 10),
        ["goesOn"] = new("持续情况", r => r.GoesOn ? "持续中" : "", 12),
        ["day"] = new("发生日期"),
        ["unit"] = new("计量单位", 10),
    };

    public static void Map(RouteGroupBuilder orders)
    {
        Definition.Map<Filter>(orders);
        orders.MapGet("/words", GetRuleWords).Requires(Permission.ReadOrders).WithSummary("督办单的类别和用语");
    }

    private static TabbedQuery<SupervisionOrder> WithTabs(MonitoringDb db, ListQuery query, Filter filter) =>
        new(QueryRows(db, query, filter), BuildTabs(db.Now));

    private static Outcome<Words> GetRuleWords(Rulebook book, TimeProvider clock) =>
        book.SupervisionOn(BeijingTime.DayOf(clock.GetUtcNow())) is { } rule
            ? new Words(rule.Causes, rule.Marks, rule.Levels, rule.Classes)
            : Refusal.Of("no-supervision-rule", "未载入电子督办规则，请联系系统管理员。");

    /// <summary>The enterprise has to answer, for the first time or again.</summary>
    internal static Expression<Func<SupervisionOrder, bool>> IsWaiting => o => OrderStateMachine.WaitingStates.Contains(o.State);

    internal static Expression<Func<SupervisionOrder, bool>> IsOverdueAt(DateTimeOffset now) =>
        o => OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now;

    private static Tabs<SupervisionOrder> BuildTabs(DateTimeOffset now) =>
        new Tabs<SupervisionOrder, OrderState>(o => o.State) { ["overdue"] = IsOverdueAt(now), ["waiting"] = IsWaiting };

    private static IQueryable<SupervisionOrder> QueryRows(MonitoringDb db, ListQuery query, Filter filter)
    {
        var rows = db
            .Orders.AsNoTracking()
            .Between(query, o => o.IssuedAt)
            .WhereEquals(o => o.Class, filter.Class)
            .WhereEquals(o => o.Colour, filter.Colour)
            .WhereEquals(o => o.Factor, filter.Factor)
            .WhereEquals(o => o.EnterpriseId, filter.EnterpriseId)
            .WhereEquals(o => o.OutletId, filter.OutletId)
            .WhereEquals(o => o.Trigger, filter.Trigger);
        if (filter.Measure is { Length: > 0 } measure && OrderMeasures.ListAt(db.Now).TryGetValue(measure, out var counts))
            rows = rows.Where(counts.Counts);
        return filter.Overdue ? rows.Where(IsOverdueAt(db.Now)) : rows;
    }
}
