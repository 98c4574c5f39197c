using System.Linq.Expressions;
using Qingjian.Judgement.Checks;
using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring.Checking.Checks.Trends;

/// <summary>Lists trend reminders, each with whether an exceedance followed. An enterprise sees its own; officers see those of their area.</summary>
internal static class ListReminders
{
    /// <param name="Kind">rising or forecast.</param>
    /// <param name="Factor">HJ 212 code.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    /// <param name="OutletId">One outlet.</param>
    internal sealed record Filter(
        [Offered("苗头")] EnumParameter<TrendKind>? Kind = null,
        string? Factor = null,
        string? EnterpriseId = null,
        string? OutletId = null
    );

    /// <param name="Exceeded">The factor exceeded on that day all the same.</param>
    internal sealed record Row(
        string Id,
        TrendKind Kind,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletId,
        string OutletName,
        string Factor,
        string FactorName,
        DateOnly Day,
        DateTimeOffset At,
        decimal Value,
        decimal Expected,
        decimal Limit,
        string LimitName,
        string? Unit,
        decimal? HoursLeft,
        string Say,
        DateTimeOffset? SeenAt,
        string? SeenBy,
        bool Exceeded
    );

    private static readonly ListDefinition<TrendReminder, Row> Definition = new(
        "苗头性问题提醒",
        Permission.ReadOrders,
        ("reminder.export", "list", "reminders"),
        QueryReminders
    )
    {
        Topic = "reminders",
        ToRows = Views,
        SearchTexts = [r => r.EnterpriseName, r => r.OutletName, r => r.FactorName],
        DivisionOf = r => r.Division,
        At = r => r.At,
        Sort = "-at",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["at"] = r => r.At,
            ["enterpriseName"] = r => r.EnterpriseName,
            ["factorName"] = r => r.FactorName,
            ["seenAt"] = r => r.SeenAt,
        },
        Tabs = new() { { "unseen", "企业未查看", r => r.SeenAt == null }, { "seen", "企业已查看", r => r.SeenAt != null } },
        ["enterpriseName"] = new("企业", 27),
        ["outletName"] = new("排放口", 21),
        ["factorName"] = new("因子", 16),
        ["kind"] = new("苗头", 16),
        ["say"] = new("提醒内容", 43),
        ["at"] = new("提醒时间"),
        ["value"] = new("当时数值", 12),
        ["expected"] = new("预计", 12),
        ["limit"] = new("限值", 12),
        ["unit"] = new("单位", 10),
        ["limitName"] = new("限值依据", 36),
        ["seenAt"] = new("企业查看时间") { EmptyText = "未查看" },
        ["seenBy"] = new("查看人", 12) { EmptyText = "未查看" },
        ["exceeded"] = new("当日之后是否超标", r => r.Exceeded ? new ColouredLabel("超标", Tone.Bad) : new ColouredLabel("未超标", Tone.Good), 15)
        {
            FormatAs = CellKind.State,
        },
    };

    public static void Map(RouteGroupBuilder reminders)
    {
        Definition.Map<Filter>(reminders);
        reminders.MapPost("/{id}/seen", MarkSeen).Requires(Permission.AnswerOrders).WithSummary("企业确认已阅苗头提醒");
    }

    // The enterprise's first viewing counts as the receipt.
    private static async Task<Refusal?> MarkSeen([ById<MonitoringDb>] TrendReminder reminder, MonitoringDb db, LiveSignals live, CancellationToken ct)
    {
        if (reminder.SeenAt is { } seen)
            return Refusal.Of("reminder-seen", $"该条提醒已于{BeijingTime.ClockOf(seen):M月d日HH:mm}由{reminder.SeenBy}查看，无需再次确认。");
        (reminder.SeenAt, reminder.SeenBy) = (db.Now, db.Caller.Name);
        await db.Commit(new AuditRecord("trend.seen", "reminder", reminder.Id, $"查看苗头提醒 {reminder.EnterpriseName} {reminder.FactorName}"), ct);
        live.RaiseFor(db, "reminders", "inbox");
        return null;
    }

    private static async Task<List<Row>> Views(IReadOnlyList<TrendReminder> reminders, MonitoringDb db, CancellationToken ct)
    {
        var ids = reminders.Select(reminder => reminder.Id).ToList();
        var rows = await db.Reminders.Where(reminder => ids.Contains(reminder.Id)).Select(View(db)).ToDictionaryAsync(row => row.Id, ct);
        return ids.ConvertAll(id => rows[id]);
    }

    private static Expression<Func<TrendReminder, Row>> View(MonitoringDb db) =>
        r => new Row(
            r.Id,
            r.Kind,
            r.EnterpriseId!,
            r.EnterpriseName,
            r.Division,
            r.OutletId,
            r.OutletName,
            r.Factor,
            r.FactorName,
            r.Day,
            r.At,
            r.Value,
            r.Expected,
            r.Limit,
            r.LimitName,
            r.Unit,
            r.HoursLeft,
            r.Say,
            r.SeenAt,
            r.SeenBy,
            db.Orders.Any(o =>
                o.OutletId == r.OutletId && o.Factor == r.Factor && o.Day == r.Day && o.ToAt > r.At && SupervisionOrder.VerdictTriggers.Contains(o.Trigger)
            )
        );

    private static IQueryable<TrendReminder> QueryReminders(MonitoringDb db, Filter filter) =>
        db
            .Reminders.AsNoTracking()
            .WhereEquals(r => r.Kind, filter.Kind)
            .WhereEquals(r => r.Factor, filter.Factor)
            .WhereEquals(r => r.EnterpriseId, filter.EnterpriseId)
            .WhereEquals(r => r.OutletId, filter.OutletId);
}
