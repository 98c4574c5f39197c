using System.Linq.Expressions;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Oversight;

/// <summary>Lists the 稽查问题 of all oversights, and their distribution by fault and by agency.</summary>
internal static class ListFindings
{
    internal sealed record Row(
        string Id,
        string Division,
        OversightFindingState State,
        string RoundId,
        string Number,
        string OrganisationName,
        IReadOnlyList<string> Units,
        string? SampleId,
        string? About,
        OversightFault Sort,
        string Facts,
        string Basis,
        string Demand,
        DateOnly? MendBy,
        DateTimeOffset? DueAt,
        string? OwnerName,
        string? Measures,
        string? Report,
        IReadOnlyList<string> Files,
        DateTimeOffset FoundAt
    );

    internal sealed record Filter(string? Organisation = null, [Offered("类别")] EnumParameter<OversightFault>? Fault = null);

    internal sealed record Share(string Name, Figure Upheld, Figure Accepted, Figure Late);

    internal sealed record Spread(IReadOnlyList<Share> ByFault, IReadOnlyList<Share> ByAgency);

    private const string Newest = "-foundAt";

    public static readonly ListDefinition<OversightFinding, Row> Definition = new(
        "稽查问题",
        Permission.ReadCases,
        ("oversight-finding.export", "oversight-finding", "list"),
        WithTabs
    )
    {
        SearchNumbers = [f => f.Number],
        SearchTexts = [f => f.Facts, f => f.OrganisationName, f => f.About, f => f.OwnerName],
        DivisionOf = f => f.Division,
        Topic = "oversight-findings",
        Sort = Newest,
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["foundAt"] = f => f.FoundAt,
            ["dueAt"] = f => f.DueAt,
            ["organisationName"] = f => f.OrganisationName,
        },
        ["facts"] = new("问题", 43),
        ["state"] = new("状态"),
        ["organisationName"] = new("被稽查单位", 19),
        ["sort"] = new("类别", 18),
        ["ownerName"] = new("责任人", 13) { EmptyText = "未定" },
        ["dueAt"] = new("应完成") { IsRunning = row => row.State is OversightFindingState.Open or OversightFindingState.Mending, EmptyText = "未交办" },
        ["number"] = new("编号", 23),
        ["about"] = new("所在案卷", 26) { Hidden = true },
        ["foundAt"] = new("记录时间") { Hidden = true },
    };

    public static void Map(RouteGroupBuilder findings)
    {
        Definition.Map<Filter>(findings);
        findings.MapGet("/spread", Count).Requires(Permission.ReadCases).WithSummary("稽查问题的分布");
    }

    /// <summary>Matches findings that the agency has still to rectify and whose deadline has passed.</summary>
    public static Expression<Func<OversightFinding, bool>> IsLate(DateTimeOffset now) =>
        f => (f.State == OversightFindingState.Open || f.State == OversightFindingState.Mending) && f.DueAt < now;

    /// <summary>The findings that an oversight has noted but not handed over, including sealed ones, tracked for editing.</summary>
    public static IQueryable<OversightFinding> NotedFindings(this MattersDb db, OversightRound round) =>
        db.Set<OversightFinding>().IgnoreQueryFilters().Where(f => f.RoundId == round.Id && f.State == OversightFindingState.Noted).OrderBy(f => f.Place);

    private static Expression<Func<OversightFinding, bool>> IsUpheld => f => f.State != OversightFindingState.Noted && f.State != OversightFindingState.Dropped;

    private static Tabs<OversightFinding, OversightFindingState> TabsOf(MattersDb db) => new(f => f.State) { ["late"] = IsLate(db.Now), ["upheld"] = IsUpheld };

    public static bool? Runs(OversightFinding finding) => Definition.HasRunningDeadline(Definition.ApplyView(finding));

    private static IQueryable<OversightFinding> QueryFindings(MattersDb db, ListQuery query, Filter filter) =>
        db.Set<OversightFinding>()
            .AsNoTracking()
            .Between(query, f => f.FoundAt)
            .WhereEquals(f => f.OrganisationId, filter.Organisation)
            .WhereEquals(f => f.Sort, filter.Fault);

    private static TabbedQuery<OversightFinding> WithTabs(MattersDb db, ListQuery query, Filter filter) => new(QueryFindings(db, query, filter), TabsOf(db));

    private static async Task<Ok<Spread>> Count(string? division, MattersDb db, CancellationToken ct)
    {
        var (rows, isLate) = (await db.Set<OversightFinding>().AsNoTracking().InDivision(division).Where(IsUpheld).ToListAsync(ct), IsLate(db.Now).Compile());
        var area = string.IsNullOrEmpty(division) ? "" : $"&division={Uri.EscapeDataString(division)}";
        return TypedResults.Ok(
            new Spread(
                BuildShares(f => $"fault={new EnumParameter<OversightFault>(f.Sort)}", f => f.Sort.InChinese()),
                BuildShares(f => $"organisation={f.OrganisationId}", f => f.OrganisationName)
            )
        );

        List<Share> BuildShares(Func<OversightFinding, string> filter, Func<OversightFinding, string> name) =>
            [
                .. from sameGroup in rows.GroupBy(filter)
                let path = $"/oversight-findings?{sameGroup.Key}{area}&state="
                orderby sameGroup.Count() descending, sameGroup.Key
                select new Share(
                    name(sameGroup.First()),
                    new("已认定", sameGroup.Count(), "个", "列入稽查意见书、未被撤销的问题。", path + "upheld"),
                    new("已销号", sameGroup.Count(f => f.State == OversightFindingState.Accepted), "个", "整改通过验收的问题。", path + "accepted"),
                    new("逾期", sameGroup.Count(isLate), "个", "超过应完成日期仍未报告整改的问题。", path + "late")
                ),
            ];
    }
}
