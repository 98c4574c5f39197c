using Qingjian.Registry.Contract;
using Qingjian.Registry.Credit;
using Qingjian.Registry.Labels;
using Qingjian.Registry.Law;
using Qingjian.Registry.Listings;
using Qingjian.Registry.Places;
using Qingjian.Registry.Risk;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>企业列表: filters, state tabs, export of what is shown.</summary>
internal static class ListSources
{
    internal sealed record Filter : SourceFilter
    {
        /// <summary>A past Beijing day: the list as it stood when that day ended.</summary>
        public DateOnly? On { get; init; }
    }

    private static readonly ListDefinition<Enterprise, StableSourceSummary> Definition = new(
        "污染源清单",
        Permission.FindSources,
        ("source.export", "list", "sources"),
        LoadSources
    )
    {
        SearchNumbers = [e => e.CreditCode, e => e.PermitNo],
        DivisionOf = e => e.Division,
        SourceAppliesFilters = true,
        Topic = "sources",
        ToRows = Rows,
        BuildExportHead = (ListQuery query, Filter filter, Divisions divisions) =>
            new ExportHead(filter.On is { } day ? $"{day:yyyy年M月d日}污染源清单" : "污染源清单", query.DescribeScope(area => divisions.NameOf(area))),
        Tabs = SourceFilter.Tabs,
        Sort = "name",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["name"] = e => e.Name,
            ["divisionName"] = e => e.Division,
            ["industryName"] = e => e.Industry,
            ["creditCode"] = e => e.CreditCode,
            ["createdAt"] = e => e.CreatedAt,
        },
        ["name"] = new("企业名称", 33),
        ["kindName"] = new("种类", 16),
        ["creditCode"] = new("统一社会信用代码", r => r.CreditCode ?? (r.CreditCodeUnknown ? "" : "无代码"), 26) { EmptyText = "未登记" },
        ["permitNo"] = new("排污许可证编号", 30) { EmptyText = "未登记" },
        ["divisionName"] = new("区划", 18),
        ["industryName"] = new("行业", r => $"{r.Industry} {r.IndustryName}", 22),
        ["address"] = new("地址", 34) { EmptyText = "未登记" },
        ["airOutlets"] = new("废气排放口（个）"),
        ["waterOutlets"] = new("废水排放口（个）"),
        ["monitors"] = new("监测设备（台）"),
        ["condition"] = new("状况", 12),
        ["tags"] = new("标签", 21),
        ["labels"] = new("规则标签", 21),
        ["risk"] = new("风险等级", 20) { FormatAs = CellKind.State, EmptyText = "未计算" },
        ["credit"] = new("信用等级", 22) { FormatAs = CellKind.State, EmptyText = "未评价" },
        ["lastVisitOn"] = new("最近检查"),
        ["openProblems"] = new("未办结问题（个）"),
        ["permitUntil"] = new("许可证有效期至"),
    };

    public static void Map(RouteGroupBuilder sources) => Definition.Map<Filter>(sources);

    // Today's sources are returned as a database query; those of a past day are loaded into memory.
    private static async Task<IEnumerable<Enterprise>> LoadSources(
        ListQuery query,
        Filter filter,
        RegistryDb db,
        Divisions divisions,
        PastSources past,
        CancellationToken ct
    ) =>
        // A user who may only report on sources can filter only by name and county: any other filter would reveal what the rows hide.
        !db.Caller.May(Permission.ReadSources) ? new Filter().QuerySources(query, db, divisions).AsEnumerable()
        : filter.On is { } day ? await past.LoadSources(query, filter, day, ct)
        : filter.QuerySources(query, db, divisions).AsEnumerable();

    private static async Task<List<StableSourceSummary>> Rows(
        IReadOnlyList<Enterprise> enterprises,
        Filter filter,
        RegistryDb db,
        EntryLaw law,
        Divisions divisions,
        Conditions conditions,
        PastSources past,
        SourceStanding standing,
        CancellationToken ct
    ) =>
        !db.Caller.May(Permission.ReadSources)
            ? (await BuildCurrentRows(enterprises, db, law.Now, divisions, conditions, ct)).ConvertAll(row =>
                ToReporterRow(row, Conditions.FromState(row.State, row.Kind, law.Now))
            )
        : filter.On is null ? await standing.AddTo(await BuildCurrentRows(enterprises, db, law.Now, divisions, conditions, ct), ct)
        : [.. enterprises.Select(past.ToRow)];

    private static StableSourceSummary ToReporterRow(StableSourceSummary row, SourceCondition registeredCondition) =>
        row with
        {
            Condition = registeredCondition.Word,
            ConditionTone = registeredCondition.Tone,
            Tags = [],
            Labels = [],
            Risk = null,
            Credit = null,
        };

    private static async Task<List<StableSourceSummary>> BuildCurrentRows(
        IReadOnlyList<Enterprise> enterprises,
        RegistryDb db,
        EntryTable kinds,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        var ids = enterprises.Select(e => e.Id).ToList();
        var outlets = (
            await db
                .Outlets.Where(o => !o.Closed && ids.Contains(o.EnterpriseId!))
                .GroupBy(o => new { o.EnterpriseId, o.Medium })
                .Select(g => new
                {
                    g.Key.EnterpriseId,
                    g.Key.Medium,
                    Count = g.Count(),
                })
                .ToListAsync(ct)
        ).ToLookup(o => o.EnterpriseId);
        var monitors = await db
            .Monitors.Where(m => m.State != MonitorState.Retired && ids.Contains(m.EnterpriseId!))
            .GroupBy(m => m.EnterpriseId)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => g.Key!, g => g.Count, ct);
        var conditionOf = await conditions.LoadLookup(ids, ct);
        var labels = (
            await db
                .Labelled.Where(l => l.Until == null && ids.Contains(l.EnterpriseId))
                .Join(db.Labels, l => l.LabelId, label => label.Id, (l, label) => new { l.EnterpriseId, label.Name })
                .ToListAsync(ct)
        ).ToLookup(l => l.EnterpriseId, l => l.Name);
        var keyUnits = await KeyUnits.QueryListings(db).Where(l => ids.Contains(l.EnterpriseId!)).Select(l => l.EnterpriseId).ToHashSetAsync(ct);
        var risks = await db.Risks.AsNoTracking().Where(r => ids.Contains(r.Id)).ToDictionaryAsync(r => r.Id, r => r.Level, ct);
        var credits = await SourceFilter.LastRatings(db).Where(r => ids.Contains(r.EnterpriseId!)).ToDictionaryAsync(r => r.EnterpriseId!, r => r.Level, ct);
        return
        [
            .. enterprises.Select(e =>
                ToRow(
                    e,
                    kinds,
                    divisions,
                    conditionOf(e.Id, e.State, e.Kind),
                    medium => outlets[e.Id].Where(o => o.Medium == medium).Sum(o => o.Count),
                    monitors.GetValueOrDefault(e.Id),
                    AddKeyUnitLabel(e, db.Caller.EnterpriseId is null ? labels[e.Id] : [], keyUnits),
                    risks.TryGetValue(e.Id, out var risk) ? risk : null,
                    credits.TryGetValue(e.Id, out var credit) ? credit : null
                )
            ),
        ];
    }

    /// <summary>The labels of a source, plus the key unit tag if it is on the list of key units but lacks that tag.</summary>
    internal static IEnumerable<string> AddKeyUnitLabel(Enterprise e, IEnumerable<string> labels, IReadOnlySet<string?> keyUnits) =>
        keyUnits.Contains(e.Id) && !e.Tags.Contains(KeyUnits.Tag) ? labels.Append(KeyUnits.Tag) : labels;

    internal static StableSourceSummary ToRow(
        Enterprise e,
        EntryTable kinds,
        Divisions divisions,
        SourceCondition condition,
        Func<Medium, int> outlets,
        int monitors,
        IEnumerable<string> labels,
        RiskLevel? risk,
        CreditLevel? credit
    ) =>
        new(
            e.Id,
            e.Name,
            e.CreditCode,
            e.CreditCodeUnknown,
            e.PermitNo,
            e.Division,
            divisions.NameOf(e.Division),
            e.Industry,
            divisions.IndustryName(e.Industry),
            e.Address,
            outlets(Medium.Water),
            outlets(Medium.Air),
            monitors,
            e.State,
            condition.Word,
            condition.Tone,
            e.Tags,
            [.. labels.Order(StringComparer.Ordinal)],
            risk,
            credit,
            e.Kind,
            kinds.SourceName(e.Kind)
        );
}
