namespace Qingjian.Cases.Measures.Counts;

/// <summary>The rows behind a figure of the counts of measures.</summary>
internal static class ListCounted
{
    /// <param name="Kind">Key of the kind; a missing or unknown key selects the first kind.</param>
    /// <param name="Area">Only this county, or this city without its counties.</param>
    internal sealed record Filter(string? Kind = null, string? Area = null);

    internal sealed record Row(string Id, string Kind, string Title, string CaseId, string CaseNumber, string Division, string Area, DateTimeOffset At);

    private static readonly ListDefinition<CountedRow, Row> Definition = new("措施清单", Permission.ReadCases, ("case.export", "case", "list"), QueryRows)
    {
        SearchNumbers = [row => row.CaseNumber],
        DivisionOf = row => row.Division,
        SourceAppliesFilters = true,
        ToRows = View,
        BuildExportHead = (ListQuery query, Filter filter, CountedKinds kinds) => new ExportHead(FindKind(filter, kinds).Title, query.Scope),
        Sort = "-at",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["at"] = row => row.At, ["title"] = row => row.Title },
        ["title"] = new("当事人或案由", 42),
        ["kind"] = new("措施", 21),
        ["caseNumber"] = new("案件", 26) { EmptyText = "待立案" },
        ["area"] = new("区域", 23),
        ["at"] = new("日期", row => BeijingTime.DayOf(row.At), 12) { FormatAs = CellKind.Date },
    };

    public static void Map(RouteGroupBuilder measures) => Definition.Map<Filter>(measures, "/counted");

    private static CountedKind FindKind(Filter filter, CountedKinds kinds) => kinds.All.FirstOrDefault(each => each.Key == filter.Kind) ?? kinds.All[0];

    private static IQueryable<CountedRow> QueryRows(ListQuery query, Filter filter, MattersDb db, CountedKinds kinds)
    {
        var (kind, area) = (FindKind(filter, kinds), filter.Area);
        var rows = kind.QueryRows(db, query).WhereContains(query, row => row.Title, row => row.CaseNumber);
        return string.IsNullOrEmpty(area) ? rows : rows.Where(row => row.Division.StartsWith(area));
    }

    private static Row View(CountedRow row, Filter filter, CountedKinds kinds, IDivisions divisions) =>
        new(row.Id, FindKind(filter, kinds).Title, row.Title, row.CaseId, row.CaseNumber, row.Division, divisions.NameOf(row.Division), row.At!.Value);
}
