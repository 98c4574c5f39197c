namespace Qingjian.Exchange.OutsideEntries;

/// <summary>Lists the matters still to be entered into outside systems, and those already entered.</summary>
internal static class ListOutsideEntries
{
    internal sealed record Filter([Offered("只看我的")] bool Mine = false, string? MatterId = null);

    /// <param name="Path">Page of its matter.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string Title,
        string Party,
        string Path,
        string FormName,
        string Persons,
        DateOnly RunsFrom,
        DateTimeOffset DueAt,
        string Changes,
        string? OutsideNumber,
        string? EnteredBy,
        DateTimeOffset? EnteredAt,
        OutsideEntryState State,
        IReadOnlyList<string> FileIds
    );

    private static readonly ListDefinition<OutsideEntry, Row> Definition = new(
        "外部系统录入",
        Permission.ReadCases,
        ("outside-entry.export", OutsideEntry.Type, "list"),
        QueryEntries
    )
    {
        ToRows = ToRow,
        Topic = OutsideEntry.StateMachine.Topic,
        SearchNumbers = [one => one.OutsideNumber],
        SearchTexts = [one => one.Title, one => one.FormName, one => one.Persons],
        At = one => one.ListedAt,
        Sort = "pressing",
        SortKeys =
        {
            // Open entries first, by due date, then all others, newest first. Instants are stored as numbers.
            ["pressing"] = one =>
                one.State == OutsideEntryState.Waiting || one.State == OutsideEntryState.Changed
                    ? (long)(object)one.DueAt
                    : long.MaxValue - (long)(object)one.ListedAt,
        },
        Tabs = new Tabs<OutsideEntry, OutsideEntryState>(one => one.State)
        {
            { "open", "待录入", one => one.State == OutsideEntryState.Waiting || one.State == OutsideEntryState.Changed },
        },
        ["title"] = new("事项", 24),
        ["party"] = new("对象", 28) { EmptyText = "无" },
        ["formName"] = new("系统", 30),
        ["dueAt"] = new("期限") { IsRunning = row => row.State is OutsideEntryState.Waiting or OutsideEntryState.Changed },
        ["state"] = new("状态"),
        ["persons"] = new("录入人", 14) { EmptyText = "负责上报的人员" },
        ["changes"] = new("有改动的栏目", 24) { EmptyText = "无" },
        ["outsideNumber"] = new("对方编号", 22) { EmptyText = "未登记" },
        ["enteredBy"] = new("录入人", 10) { EmptyText = "未录入", Hidden = true },
        ["enteredAt"] = new("登记时间") { EmptyText = "未录入", Hidden = true },
    };

    public static void Map(RouteGroupBuilder entries)
    {
        Definition.Map<Filter>(entries).WithSummary("列出要录入外部系统的事项");
        entries.MapDetails<OutsideEntry, Row>(Permission.ReadCases, ToRow, one => one.State is OutsideEntryState.Waiting or OutsideEntryState.Changed);
    }

    private static IQueryable<OutsideEntry> QueryEntries(ExchangeDb db, Filter filter)
    {
        var (me, mayReport) = (NameList.Of([db.Caller.PersonId]), db.Caller.May(Permission.ReportUpward));
        var rows = db.Entries.AsNoTracking().WhereEquals(one => one.MatterId, filter.MatterId);
        return filter.Mine ? rows.Where(one => one.People.Contains(me) || (mayReport && one.People == "")) : rows;
    }

    private static Row ToRow(OutsideEntry one) =>
        new(
            one.Id,
            one.Division,
            one.Title,
            one.Party,
            one.Matter.Path,
            one.FormName,
            one.Persons,
            one.RunsFrom,
            one.DueAt,
            one.Changes,
            one.OutsideNumber,
            one.EnteredBy,
            one.EnteredAt,
            one.State,
            one.FileIds
        );
}
