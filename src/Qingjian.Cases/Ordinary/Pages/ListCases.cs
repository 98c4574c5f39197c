using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Labels;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The list of cases with the clock that ends first, and counts per state.</summary>
internal static class ListCases
{
    internal sealed record Row(
        string Id,
        string Number,
        string Title,
        string Party,
        CaseState State,
        string StateWord,
        string Cause,
        string Division,
        string Officers,
        DateOnly FoundOn,
        DateOnly? FiledOn,
        Money? Fine,
        string? ClockName,
        DateOnly? ClockDue,
        bool ClockProvisional,
        bool ClockPaused,
        DateOnly? DecidedOn,
        DateTimeOffset CreatedAt,
        IReadOnlyList<string> Labels,
        DateOnly? ImportedOn,
        string Origin
    );

    private const string NewestFirst = "-created";

    private static readonly ListDefinition<Case, Row> Definition = new("案件清单", Permission.ReadCases, ("case.export", "case", "list"), QueryCases)
    {
        SearchNumbers = [c => c.Number, c => c.ClueNumber],
        DivisionOf = c => c.Division,
        SourceAppliesFilters = true,
        Topic = "cases",
        BuildExportHead = (ListQuery query) => new ExportHead("案件清单", (query.From ?? query.To) is null ? query.Scope : $"{query.Scope}（按发现日期）"),
        ToRows = LoadRows,
        ExportProjection = c => new
        {
            c.Id,
            c.Number,
            c.Title,
            c.Party,
            c.State,
            c.CauseCode,
            c.CauseName,
            c.Further,
            c.Roles,
            c.FoundOn,
            c.FiledOn,
            c.Decision,
            c.Undone,
            Notice = c.Decision == null ? c.Notice : null,
            Report = c.Decision == null ? c.Report : null,
            c.ImportedOn,
            c.SourceCode,
        },
        Tabs = CaseFilter.Tabs,
        Sort = NewestFirst,
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["created"] = c => c.CreatedAt,
            ["number"] = c => c.Number,
            ["filed"] = c => c.FiledOn,
            ["title"] = c => c.Title,
        },
        ["number"] = new("立案文号", 26) { EmptyText = "待立案" },
        ["title"] = new("案由", 39),
        ["party"] = new("当事人", 30) { Hidden = true },
        ["cause"] = new("违法行为", 23) { Hidden = true },
        ["state"] = new("阶段"),
        ["officers"] = new("承办人", 18),
        ["foundOn"] = new("发现日期"),
        ["filedOn"] = new("立案日期") { SortsBy = "filed" },
        ["fine"] = new("罚款（元）", 15) { EmptyText = "未定" },
        ["clockDue"] = new("当前期限", row => row.ClockName is null ? null
            : row.ClockPaused ? $"{row.ClockName} 已暂停"
            : $"{row.ClockName} {row.ClockDue:yyyy-MM-dd}{(row.ClockProvisional ? "（暂定）" : "")}") { IsRunning = row => row.ClockDue is not null && !row.ClockPaused },
        ["labels"] = new("标签", 19),
        ["decidedOn"] = new("决定日期") { EmptyText = "未决定", Hidden = true },
        ["importedOn"] = new("历史导入") { Hidden = true },
        ["origin"] = new("案件来源", 16) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder cases) => Definition.Map<CaseFilter>(cases);

    // The stage filter replaces the tab filter and does not change the counts.
    private static TabbedQuery<Case> QueryCases(MattersDb db, ListQuery query, CaseFilter filter) =>
        new(filter.BuildQuery(query, db), CaseFilter.Tabs, filter.Stage);

    private static async Task<List<Row>> LoadRows(MattersDb db, InquiryLaw law, Clocks deadlines, IReadOnlyList<Case> files, CancellationToken ct)
    {
        var origins = law.Sources(db.Today).Sources.ToDictionary(each => each.Code, each => each.Name);
        var ids = files.Select(c => c.Id).ToList();
        // The party's times for a remedy stay open in most closed cases, and the list never shows them.
        var openClocks = db.Set<DeadlineInstance>().AsNoTracking().Where(d => d.DoneOn == null && !DeadlineInstance.Remedies.Contains(d.Key));
        var clocks = (await openClocks.Where(d => ids.Contains(d.OwnerId)).ToListAsync(ct)).ToLookup(d => d.OwnerId);
        deadlines.BringUpToToday(clocks.SelectMany(own => own));
        var labels = (await db.Set<CaseLabelled>().AsNoTracking().Where(l => ids.Contains(l.CaseId)).ToListAsync(ct)).ToLookup(l => l.CaseId, l => l.Name);
        return
        [
            .. files.Select(c =>
            {
                var clock = FindNearestClock(clocks[c.Id], db.Today);
                return new Row(
                    c.Id,
                    c.Number,
                    c.Title,
                    c.Party.Name,
                    c.State,
                    c.State.InChinese(),
                    c.MarkedCauses(),
                    c.Division,
                    string.Join("、", c.Investigators.Select(i => i.Name)),
                    c.FoundOn,
                    c.FiledOn,
                    c.FindFinalRevocation() is null ? (c.Decision?.Penalty ?? c.Notice?.Penalty ?? c.Report?.Proposed)?.Fine : null,
                    clock?.Name,
                    clock?.DueOn ?? clock?.NotBefore,
                    clock is { DueOn: null } or { Provisional: true },
                    clock is not null && IsPaused(clock, db.Today),
                    c.Decision?.On,
                    c.CreatedAt,
                    [.. labels[c.Id].Order(StringComparer.Ordinal)],
                    c.ImportedOn,
                    origins.GetValueOrDefault(c.SourceCode, "")
                );
            }),
        ];
    }

    // A pause that begins after the last day stops nothing.
    private static bool IsPaused(DeadlineInstance clock, DateOnly today) =>
        clock.Pauses.Exists(pause => pause.From <= today && !(pause.From > clock.UnshiftedOn) && !(pause.Until <= today));

    /// <summary>The clock that ends first among those the agency watches.</summary>
    public static DeadlineInstance? FindNearestClock(IEnumerable<DeadlineInstance> clocks, DateOnly today) =>
        clocks.Where(c => c.Watched && !c.HasLapsed(today)).OrderBy(c => c.DueOn ?? c.NotBefore ?? DateOnly.MaxValue).FirstOrDefault();
}
