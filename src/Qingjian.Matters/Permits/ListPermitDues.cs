namespace Qingjian.Matters.Permits;

/// <summary>The last and the next due day of each duty of all permits, and whatever was missed.</summary>
internal static class ListPermitDues
{
    internal sealed record Row(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string DivisionName,
        string Title,
        string? Period,
        DateOnly DueOn,
        string Origin,
        PermitDueState State,
        string Remark,
        DateOnly? RemindedOn,
        bool Current,
        bool IsOpen,
        bool OnFile,
        bool CanTakeBack,
        bool CanRemind
    );

    internal sealed record Filter([Offered("包括更早的各期")] bool Earlier = false, string? EnterpriseId = null);

    public static readonly Register<Row, Row> Register = new("许可事项", Duty.ReadOrders, ("permit.dues-export", "list", "permit-dues"), Read)
    {
        Topic = "permits",
        Ticks = true,
        Texts = [row => row.EnterpriseName, row => row.Title],
        Tabs = new()
        {
            { "all", row => true },
            { "missed", "逾期未完成", row => row.State == PermitDueState.Missed },
            { "soon", "将到期", row => row.State == PermitDueState.Soon },
            { "unknown", "未核对", row => row.State == PermitDueState.Unknown || row.State == PermitDueState.Claimed },
            { "done", "已了结", row => row.State == PermitDueState.Done || row.State == PermitDueState.Late || row.State == PermitDueState.Waived },
        },
        ["enterpriseName"] = new("企业", 32),
        ["title"] = new("事项", 30),
        ["state"] = new("状态", 16) { As = CellKind.State },
        ["dueOn"] = new("期限"),
        ["origin"] = new("期限来自", 24),
        ["remark"] = new("情况", 28),
        ["remindedOn"] = new("人工提醒") { Hidden = true },
        ["divisionName"] = new("区县", 16) { Hidden = true },
    };

    public static Row RowOf(PermitDue due, DateOnly today) =>
        new(
            due.Id,
            due.Firm.Id,
            due.Firm.Name,
            due.Firm.Division,
            due.Firm.DivisionName,
            due.Title,
            due.Period?.Name,
            due.DueOn,
            due.Duty.Origin,
            due.State,
            due.Remark,
            due.RemindedOn,
            due.Current,
            due.IsOpen,
            due.OnFile,
            due.CanTakeBack,
            due.CanRemind(today)
        );

    // Each tab, page and search of the list needs the same rows.
    private static async Task<List<Row>> Read(Filter filter, MattersDb db, PermitCalendar calendar, CancellationToken stop) =>
        [.. await db.Shared($"permit dues {filter}", () => WorkOut(filter, db.Today, calendar, stop), stop)];

    private static async Task<List<Row>> WorkOut(Filter filter, DateOnly today, PermitCalendar calendar, CancellationToken stop)
    {
        var dues = filter.Earlier ? await calendar.Dues(filter.EnterpriseId, stop) : await calendar.CurrentDues(filter.EnterpriseId, stop);
        return
        [
            .. dues.Where(due => due.Current || due.DueOn < today)
                .GroupBy(due => (due.State, due.DueOn))
                .OrderBy(same => same.Key)
                .SelectMany(same => same)
                .Select(due => RowOf(due, today)),
        ];
    }
}
