using Qingjian.Judgement.Limits;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>差异清单: which verdicts of the past a draft would change, each with both sentences.</summary>
internal static class ListDifferences
{
    internal sealed record Row(
        long Position,
        string EnterpriseName,
        string OutletId,
        string OutletName,
        string FactorName,
        LimitPeriod Period,
        DateTimeOffset StartAt,
        string Change,
        string Before,
        string After,
        string BeforeSentence,
        string AfterSentence
    );

    internal sealed record Filter(string Id, string TrialId);

    private const string Title = "试算差异清单";

    private static readonly ListDefinition<DraftDifference, Row> Definition = new(
        Title,
        Permission.ReadDrafts,
        ("draft.export", "rule-draft", "list"),
        LoadPage
    )
    {
        BuildExportHead = (ListQuery query, Filter filter) => new ExportHead(Title, query.Scope, filter.Id),
        Sort = "startAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["startAt"] = d => d.StartAt,
            ["enterpriseName"] = d => d.EnterpriseName,
            ["factorName"] = d => d.FactorName,
        },
        ["startAt"] = new("时段", 20),
        ["period"] = new("均值", r => r.Period == LimitPeriod.Day ? "日均值" : "小时均值", 10),
        ["enterpriseName"] = new("企业", 27),
        ["outletName"] = new("排放口", 22),
        ["factorName"] = new("因子", 16),
        ["change"] = new(
            "变化",
            r =>
                r.Change switch
                {
                    "newly" => r.After is IClueTrial.Raised or IClueTrial.Hit ? "新增提示" : "新增超标",
                    "no-longer" => r.Before is IClueTrial.Raised or IClueTrial.Hit ? "不再提示" : "不再超标",
                    _ => "其他",
                },
            12
        ),
        ["before"] = new("现行规则", 16),
        ["after"] = new("草案", 16),
        ["beforeSentence"] = new("现行规则下", 60),
        ["afterSentence"] = new("草案下", 60),
    };

    public static void Map(RouteGroupBuilder drafts) => Definition.Map<Filter>(drafts, "/{id}/trials/{trialId}");

    // A difference has no id, so its position keeps equal rows in one order from page to page.
    private static async Task<Page<DraftDifference>> LoadPage(MonitoringDb db, ListQuery query, Filter filter, CancellationToken ct)
    {
        var rows = QueryRows(db, filter.Id, filter.TrialId, query);
        var counts = await rows.GroupBy(d => d.Change).Select(g => new { g.Key, Count = g.Count() }).ToDictionaryAsync(g => g.Key, g => g.Count, ct);
        var sorted = (IOrderedQueryable<DraftDifference>)FilterByChange(rows, query).Sorted(query, Definition.SortKeys);
        return await sorted.ThenBy(d => d.Position).ToPage(query, new SortKeyMap<DraftDifference>(), d => d, ct, counts);
    }

    private static IQueryable<DraftDifference> QueryRows(MonitoringDb db, string id, string trialId, ListQuery query) =>
        db.Set<DraftDifference>()
            .AsNoTracking()
            .Where(d => d.TrialId == trialId && db.Set<DraftTrial>().Any(trial => trial.Id == trialId && trial.DraftId == id))
            .WhereContains(query, d => d.EnterpriseName, d => d.OutletName, d => d.FactorName);

    private static IQueryable<DraftDifference> FilterByChange(IQueryable<DraftDifference> rows, ListQuery query) =>
        query.State is { Length: > 0 } change ? rows.Where(d => d.Change == change) : rows;
}
