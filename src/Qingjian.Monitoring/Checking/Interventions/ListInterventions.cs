namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>干预留痕: every intervention in data in one list, by risk. No action changes a trace.</summary>
internal static class ListInterventions
{
    private const int DefaultDays = 30;
    private const int MaxDays = 400;

    /// <param name="Kind">Kind of trace.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    /// <param name="OutletId">One outlet.</param>
    internal sealed record Filter([Offered("种类")] EnumParameter<InterventionKind>? Kind = null, string? EnterpriseId = null, string? OutletId = null);

    internal sealed record Row(
        string Id,
        DateTimeOffset At,
        InterventionKind Kind,
        string KindWord,
        InterventionRisk Risk,
        string Person,
        string Post,
        string? EnterpriseId,
        string? EnterpriseName,
        string? OutletId,
        string? OutletName,
        DateTimeOffset? DataFrom,
        DateTimeOffset? DataTo,
        string What,
        string? Reason,
        string Before,
        string After,
        string ObjectType,
        string ObjectId,
        string? Path
    );

    private static readonly ListDefinition<Intervention, Row> Definition = new(
        "人工干预记录",
        Permission.ReadEvidence,
        ("intervention.export", "list", "interventions"),
        ListTraces
    )
    {
        ToRows = View,
        SearchTexts = [i => i.What, i => i.Person, i => i.EnterpriseName, i => i.OutletName, i => i.Reason],
        DivisionOf = i => i.Division,
        // Sorted by risk first, and newest first within each risk.
        Sort = "-risk",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["risk"] = i => (int)i.Risk * 10_000_000_000_000L + i.At.ToUnixTimeMilliseconds(),
            ["at"] = i => i.At,
            ["kind"] = i => i.Kind,
            ["person"] = i => i.Person,
            ["enterpriseName"] = i => i.EnterpriseName,
            ["dataFrom"] = i => i.DataFrom,
        },
        Tabs = new Tabs<Intervention, InterventionRisk>(i => i.Risk),
        ["what"] = new("干预", 36),
        ["risk"] = new("风险") { FormatAs = CellKind.State },
        ["kindWord"] = new("种类", 17) { SortsBy = "kind" },
        ["at"] = new("时间"),
        ["person"] = new("人员", 17),
        ["post"] = new("岗位", 19) { Hidden = true },
        ["enterpriseName"] = new("企业", 24) { EmptyText = "不涉及" },
        ["outletName"] = new("排放口", 21) { EmptyText = "不涉及", Hidden = true },
        ["dataFrom"] = new("数据开始") { EmptyText = "不涉及", Hidden = true },
        ["dataTo"] = new("数据结束") { Hidden = true },
        ["before"] = new("之前", 24),
        ["after"] = new("之后", 24),
        ["reason"] = new("理由", 24) { EmptyText = "未附理由" },
    };

    public static void Map(RouteGroupBuilder interventions) => Definition.Map<Filter>(interventions);

    /// <summary>The days asked for; without any, the last thirty.</summary>
    internal static InterventionPeriod PeriodOf(ListQuery query, TimeProvider clock)
    {
        var until = query.Until ?? BeijingTime.StartOf(BeijingTime.DayOf(clock.GetUtcNow()).AddDays(1));
        var from = query.Since ?? until.AddDays(-DefaultDays);
        return new(from < until.AddDays(-MaxDays) ? until.AddDays(-MaxDays) : from, until);
    }

    private static async Task<List<Intervention>> ListTraces(
        ListQuery query,
        Filter filter,
        GatherInterventions gather,
        TimeProvider clock,
        CancellationToken ct
    ) =>
        [
            .. (await gather.Of(PeriodOf(query, clock), ct))
                .AsQueryable()
                .WhereEquals(row => row.Kind, filter.Kind)
                .WhereEquals(row => row.EnterpriseId, filter.EnterpriseId)
                .WhereEquals(row => row.OutletId, filter.OutletId),
        ];

    private static Row View(Intervention i) =>
        new(
            i.Id,
            i.At,
            i.Kind,
            i.Kind.InChinese(),
            i.Risk,
            i.Person,
            i.Post,
            i.EnterpriseId,
            i.EnterpriseName,
            i.OutletId,
            i.OutletName,
            i.DataFrom,
            i.DataTo,
            i.What,
            i.Reason,
            i.Before,
            i.After,
            i.ObjectType,
            i.ObjectId,
            i.Path
        );
}

/// <summary>All traces of a period that the caller may see.</summary>
internal sealed class GatherInterventions(ReadReviews reviews, ReadMarkTraces marks, ReadRevisions revisions, ReadLedgerTraces ledgers, ReadActs acts)
{
    public async Task<IReadOnlyList<Intervention>> Of(InterventionPeriod period, CancellationToken ct) =>
        [
            .. await reviews.ListTraces(period, ct),
            .. await marks.ListTraces(period, ct),
            .. await revisions.ListTraces(period, ct),
            .. await ledgers.ListTraces(period, ct),
            .. await acts.ListTraces(period, ct),
        ];
}
