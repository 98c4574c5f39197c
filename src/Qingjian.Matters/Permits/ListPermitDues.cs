namespace Qingjian.Matters.Permits;

/// <summary>The last and the next due day of each obligation of all permits, and whatever was missed.</summary>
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

    private static readonly (string, string, string) ExportAudit = ("permit.dues-export", "list", "permit-dues");

    public static readonly ListDefinition<PermitDueRow, Row> Definition = new("许可事项", Permission.ReadOrders, ExportAudit, LoadRows)
    {
        Topic = "permits",
        IsSelectable = true,
        SearchTexts = [row => row.EnterpriseName, row => row.Title],
        Tabs = new()
        {
            { "all", row => true },
            { "missed", "逾期未完成", row => row.State == PermitDueState.Missed },
            { "soon", "将到期", row => row.State == PermitDueState.Soon },
            { "unknown", "未核对", row => row.State == PermitDueState.Unknown || row.State == PermitDueState.Claimed },
            { "later", "未到期", row => row.State == PermitDueState.Later },
            { "done", "已了结", row => row.State == PermitDueState.Done || row.State == PermitDueState.Late || row.State == PermitDueState.Waived },
        },
        ["enterpriseName"] = new("企业", 32),
        ["title"] = new("事项", 30),
        ["state"] = new("状态", 16) { FormatAs = CellKind.State },
        ["dueOn"] = new("期限"),
        ["origin"] = new("期限来自", 24),
        ["remark"] = new("情况", 28),
        ["remindedOn"] = new("人工提醒") { Hidden = true },
        ["divisionName"] = new("区县", 16) { Hidden = true },
    };

    public static Row ToRow(PermitDue due, DateOnly today) => Definition.ApplyView(ToStoredRow(due, today));

    public static PermitDueRow ToStoredRow(PermitDue due, DateOnly today) =>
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

    // The stored rows are those that an official sees. While their job is behind, the rows are calculated once and shared by all tabs, pages and searches.
    private static async Task<IEnumerable<PermitDueRow>> LoadRows(
        Filter filter,
        MattersDb db,
        PermitCalendar calendar,
        KeepPermitDues keeper,
        Jobs jobs,
        CancellationToken ct
    ) =>
        filter == new Filter() && db.Caller.EnterpriseId is null && await keeper.CatchUp(jobs, ct)
            ? db.Set<PermitDueRow>()
                .AsNoTracking()
                .OrderBy(row => row.Urgency)
                .ThenBy(row => row.DueOn)
                .ThenBy(row => row.EnterpriseName)
                .ThenBy(row => row.Ordinal)
                .ThenBy(row => row.Id)
            : (await db.Shared($"permit dues {filter}", () => CalculateRows(filter, db.Today, calendar, ct), ct)).ToList();

    private static async Task<List<PermitDueRow>> CalculateRows(Filter filter, DateOnly today, PermitCalendar calendar, CancellationToken ct)
    {
        var dues = filter.Earlier ? await calendar.ListDues(filter.EnterpriseId, ct) : await calendar.ListCurrentDues(filter.EnterpriseId, ct);
        return
        [
            .. dues.Where(due => due.Current || due.DueOn < today)
                .GroupBy(due => (due.State, due.DueOn))
                .OrderBy(same => same.Key)
                .SelectMany(same => same)
                .Select(due => ToStoredRow(due, today)),
        ];
    }
}
