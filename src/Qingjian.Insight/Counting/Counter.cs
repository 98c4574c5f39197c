using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>Answers questions to the datasets that the caller may read. Within one request, the same area and days of a dataset are read again
/// only for fields that were not read yet.</summary>
internal sealed class Counter(
    IEnumerable<IDataset> datasets,
    SharedDimensions shared,
    IServiceScopeFactory scopes,
    CallerContext caller,
    IKnownDays known,
    InsightDb db
)
{
    private const int MaxParallelQueries = 3;

    private readonly List<QueryResult> cachedResults = [];
    private readonly Dictionary<Query, RowFields> expectedQueries = [];

    /// <param name="ByEnterprise">There are nearly as many enterprises as rows, so questions by them have a query of their own.</param>
    private sealed record Query(string Dataset, ListQuery Slice, bool ByEnterprise);

    private sealed record QueryResult(Query Query, RowFields Fields, IReadOnlyList<CountedRow> Rows);

    public static Refusal UnknownDataset => Refusal.Of("dataset-unknown", "未找到该数据，或您的岗位无权查看。请另选一项。");

    public IEnumerable<DatasetModel> Models => datasets.Select(dataset => dataset.Model).Where(model => caller.Current.May(model.RequiredPermission));

    public async Task<Outcome<CountedTable>> Table(string dataset, CountQuestion question, CancellationToken ct) =>
        (await Select(dataset, question, ct)).Try(out var selection, out var why) ? selection.Table() : why;

    /// <summary>Registers a question in advance, so that one query answers all questions about the same area and days.</summary>
    public void Expect(string dataset, CountQuestion question)
    {
        if (Models.FirstOrDefault(each => each.Key == dataset) is not { } model)
            return;
        var (query, fields) = PlanQuery(model, question);
        expectedQueries[query] = fields;
    }

    /// <summary>Loads the rows for the registered questions, running several queries in parallel.</summary>
    public async Task ReadExpected(CancellationToken ct)
    {
        var (queries, results) = (expectedQueries.ToList(), new QueryResult[expectedQueries.Count]);
        await Parallel.ForAsync(
            0,
            results.Length,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelQueries, CancellationToken = ct },
            async (at, token) =>
            {
                await using var scope = scopes.CreateAsyncScope();
                var scopedCaller = scope.ServiceProvider.GetRequiredService<CallerContext>();
                (scopedCaller.Current, scopedCaller.Segment) = (caller.Current, caller.Segment);
                results[at] = await ReadDataset(scope.ServiceProvider.GetServices<IDataset>(), queries[at].Key, queries[at].Value, token);
            }
        );
        cachedResults.AddRange(results);
        expectedQueries.Clear();
    }

    /// <summary>Selects the rows that meet a question's conditions, merging rows that the question does not distinguish. Refuses unknown measures or
    /// dimensions, and more than <see cref="IDataset.MaxRows"/> rows.</summary>
    public Task<Outcome<Selection>> Select(string dataset, CountQuestion question, CancellationToken ct) => Select(dataset, question, fields: null, ct);

    /// <summary>Selects the matching rows individually, with all their fields.</summary>
    public Task<Outcome<Selection>> List(string dataset, CountQuestion question, CancellationToken ct) => Select(dataset, question, RowFields.All, ct);

    private async Task<Outcome<Selection>> Select(string dataset, CountQuestion question, RowFields? fields, CancellationToken ct)
    {
        if (Models.FirstOrDefault(each => each.Key == dataset) is not { } model)
            return UnknownDataset;
        if (question.From > question.To)
            return Refusal.OfField("dataset-days", "from", "开始日期晚于结束日期，请改正。");
        var dimensions = shared.ListDimensions(model).ToDictionary(dimension => dimension.Key);
        var (measures, by, conditions) = (
            CountQuestion.SplitList(question.Measures, ','),
            CountQuestion.SplitList(question.By, ','),
            question.ParseConditions().ToList()
        );
        var usedDimensions = by.Concat(conditions.Select(condition => condition.Dimension)).ToList();
        if (measures.Except(model.Measures.Select(measure => measure.Key)).Any() || usedDimensions.Except(dimensions.Keys).Any())
            return Refusal.Of("dataset-field", $"“{model.Title}”没有所选的指标或分组，请重新选择。");
        if (by.Length > 2 || by.Distinct().Count() < by.Length)
            return Refusal.OfField("dataset-by", "by", "最多按两个不同的项目分组，请去掉多余的。");

        var plan = PlanQuery(model, question);
        var rows = await LoadRows(plan.Query, fields ?? plan.Fields, ct);
        if (rows.Sum(row => row.Times) > IDataset.MaxRows)
            return Refusal.Of("dataset-too-many", $"“{model.Title}”在该范围内超过 {IDataset.MaxRows / 10_000} 万条，请缩短时间或选一个地区。");
        await shared.LoadEnterprises(usedDimensions.Select(key => dimensions[key]), rows, ct);
        return new Selection(
            model,
            question,
            measures.Length == 0 ? [model.Measures[0]] : [.. measures.Distinct().Select(key => model.Measures.First(measure => measure.Key == key))],
            [.. by.Select(key => dimensions[key])],
            conditions.Count == 0 ? rows : [.. rows.Where(row => conditions.TrueForAll(each => dimensions[each.Dimension].Of(row).Any(each.Matches)))],
            db.Now
        )
        {
            Known = model.DayWord is null ? null : await known.Find(model.Imported, question.Slice(), slice => ListDaysWithRows(model, slice, ct), ct),
        };
    }

    private async Task<IEnumerable<DateOnly>> ListDaysWithRows(DatasetModel model, ListQuery slice, CancellationToken ct)
    {
        // Rows that cover the whole period are derived from today's registers, whichever days are requested.
        if (model.Grain == Grain.Whole || model.PartlyImported)
            return [];
        var days = (await LoadRows(new(model.Key, slice, ByEnterprise: false), Periods.Day, ct)).Select(row => row.Day).OfType<DateOnly>();
        return model.Grain == Grain.Day ? days : days.SelectMany(day => new[] { day.AddDays(1 - day.Day), day.AddDays(1 - day.Day).AddMonths(1).AddDays(-1) });
    }

    private (Query Query, RowFields Fields) PlanQuery(DatasetModel model, CountQuestion question)
    {
        var measures = CountQuestion.SplitList(question.Measures, ',').DefaultIfEmpty(model.Measures[0].Key);
        var usedDimensions = CountQuestion.SplitList(question.By, ',').Concat(question.ParseConditions().Select(condition => condition.Dimension));
        var fields = model
            .Measures.IntersectBy(measures, measure => measure.Key)
            .Select(measure => measure.Reads)
            .Concat(shared.ListDimensions(model).IntersectBy(usedDimensions, dimension => dimension.Key).Select(dimension => dimension.Reads))
            .Aggregate(RowFields.Named(), (all, more) => all.Union(more));
        var query = new Query(model.Key, question.Slice(), fields.Has(nameof(CountedRow.EnterpriseId)));
        return (query, fields.Union(expectedQueries.GetValueOrDefault(query, fields)));
    }

    private async Task<IReadOnlyList<CountedRow>> LoadRows(Query query, RowFields fields, CancellationToken ct)
    {
        if (cachedResults.Find(each => each.Query.Dataset == query.Dataset && each.Query.Slice == query.Slice && each.Fields.Covers(fields)) is not { } cached)
            cachedResults.Add(cached = await ReadDataset(datasets, query, fields, ct));
        return cached.Rows;
    }

    private static async Task<QueryResult> ReadDataset(IEnumerable<IDataset> allDatasets, Query query, RowFields fields, CancellationToken ct)
    {
        var dataset = allDatasets.First(each => each.Model.Key == query.Dataset);
        return dataset is IStoredDataset stored
            ? new(query, fields, await stored.Read(query.Slice, fields, ct))
            : new(query, RowFields.All, await dataset.Read(query.Slice, ct));
    }
}
