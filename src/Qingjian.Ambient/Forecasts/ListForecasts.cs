using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Lists the forecasts that the statistical model of earlier releases stored.</summary>
internal static class ListForecasts
{
    /// <summary>The list projection. It leaves out the curves, which make up most of a row.</summary>
    internal sealed record Row(
        string Id,
        string SubjectId,
        string Name,
        string Division,
        SiteKind Kind,
        ForecastScale Scale,
        DateOnly Day,
        DateTimeOffset IssuedAt,
        string IssuedBy,
        bool Reforecast,
        int Method,
        bool Given,
        ControlLevel? Level,
        IReadOnlyList<ForecastDay> Days,
        IReadOnlyList<ForecastCheck> Checks
    );

    /// <param name="Subject">Id of a site, or code of an area.</param>
    internal sealed record Filter(
        EnumParameter<SiteKind>? Kind = null,
        EnumParameter<ForecastScale>? Scale = null,
        string? Subject = null,
        bool? Reforecast = null
    );

    public static readonly ListDefinition<Forecast, Row> Definition = new(
        "预报记录",
        Permission.ReadReports,
        ("forecast.export", Forecast.Type, "list"),
        QueryRows
    )
    {
        SearchTexts = [f => f.Name],
        DivisionOf = f => f.Division,
        Sort = "-day",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["day"] = f => f.Day,
            ["name"] = f => f.Name,
            ["issuedAt"] = f => f.IssuedAt,
        },
        ["name"] = new("预报对象", 17),
        ["day"] = new("起报日期"),
        ["scale"] = new("层级", 10),
        ["first"] = new("当天", row => DescribeLead(row, 1), 33),
        ["second"] = new("次日", row => DescribeLead(row, 2), 33),
        ["third"] = new("第三天", row => DescribeLead(row, 3), 33),
        ["reforecast"] = new("方式", row => row.Reforecast ? "回算" : "当天发布", 13),
        ["issuedBy"] = new("发布人"),
        ["issuedAt"] = new("发布时间"),
        ["method"] = new("方法版本"),
    };

    public static void Map(RouteGroupBuilder forecasts) => Definition.Map<Filter>(forecasts);

    public static IQueryable<Forecast> QueryFiltered(AmbientDb db, ListQuery query, Filter filter) =>
        Definition.ApplyFilters(QueryRows(db, query, filter), query);

    private static IQueryable<Forecast> QueryRows(AmbientDb db, ListQuery query, Filter filter) =>
        db
            .Forecasts.AsNoTracking()
            .Where(f => f.Given && (filter.Reforecast == null || f.Reforecast == filter.Reforecast))
            .Between(query, f => (DateOnly?)f.Day)
            .WhereEquals(f => f.Kind, filter.Kind)
            .WhereEquals(f => f.Scale, filter.Scale)
            .WhereEquals(f => f.SubjectId, filter.Subject);

    private static string DescribeLead(Row row, int lead) =>
        $"预报{DescribeState(row.Days[lead - 1].Likely)}，实况{(row.Checks.Count < lead ? "未检验" : DescribeState(row.Checks[lead - 1].Came))}";

    private static string DescribeState(ForecastState? state) => state is null ? "无类别" : $"{state.Grade.Name}{state.Index}";
}
