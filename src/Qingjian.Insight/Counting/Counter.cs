using Qingjian.Platform.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>Answers questions to the datasets that the caller may read. Within one request, the same area and days of a dataset are read again
/// only for fields that were not read yet.</summary>
internal sealed class Counter(IEnumerable<IDataset> datasets, SharedDimensions shared, CallerContext caller, TimeProvider clock)
{
    private readonly List<(string Dataset, ListQuery Slice, RowFields Fields, IReadOnlyList<CountedRow> Rows)> read = [];
    private readonly Dictionary<(string, ListQuery), RowFields> expected = [];

    public static Refusal Unknown => Refusal.Of("dataset-unknown", "没有这项数据，或者您的岗位不能查看它。请另选一项。");

    public IEnumerable<DatasetModel> Models => datasets.Select(dataset => dataset.Model).Where(model => caller.Current.May(model.Needs));

    public async Task<Outcome<CountedTable>> Table(string dataset, CountQuestion question, CancellationToken stop) =>
        (await Select(dataset, question, stop)).Try(out var selection, out var why) ? selection.Table() : why;

    /// <summary>Announces a question, so that one query answers it and the others to the same area and days.</summary>
    public void Expect(string dataset, CountQuestion question)
    {
        if (Models.FirstOrDefault(each => each.Key == dataset) is { } model)
            expected[(dataset, question.Slice())] = Fields(model, question);
    }

    /// <summary>The rows that meet the conditions of a question, as far as it tells them apart. Refuses what the dataset does not know, and more than
    /// <see cref="IDataset.Most"/> rows.</summary>
    public Task<Outcome<Selection>> Select(string dataset, CountQuestion question, CancellationToken stop) => Select(dataset, question, null, stop);

    /// <summary>The same rows one by one, with all their fields.</summary>
    public Task<Outcome<Selection>> List(string dataset, CountQuestion question, CancellationToken stop) => Select(dataset, question, RowFields.All, stop);

    private async Task<Outcome<Selection>> Select(string dataset, CountQuestion question, RowFields? fields, CancellationToken stop)
    {
        if (Models.FirstOrDefault(each => each.Key == dataset) is not { } model)
            return Unknown;
        if (question.From > question.To)
            return Refusal.OfField("dataset-days", "from", "开始日期晚于结束日期，请改正。");
        var dimensions = shared.Of(model).ToDictionary(dimension => dimension.Key);
        var (measures, by, conditions) = (CountQuestion.Parts(question.Measures, ','), CountQuestion.Parts(question.By, ','), question.Conditions().ToList());
        var named = by.Concat(conditions.Select(condition => condition.Dimension)).ToList();
        if (measures.Except(model.Measures.Select(measure => measure.Key)).Any() || named.Except(dimensions.Keys).Any())
            return Refusal.Of("dataset-field", $"“{model.Title}”没有所选的指标或者分组，请重新选择。");
        if (by.Length > 2 || by.Distinct().Count() < by.Length)
            return Refusal.OfField("dataset-by", "by", "最多按两个不同的项目分组，请去掉多余的。");

        var rows = await Rows(dataset, question.Slice(), fields ?? Fields(model, question), stop);
        if (rows.Sum(row => row.Times) > IDataset.Most)
            return Refusal.Of("dataset-too-many", $"“{model.Title}”在这个范围内超过 {IDataset.Most / 10_000} 万条，请缩短时间或者选一个地区。");
        await shared.Prepare(named.Select(key => dimensions[key]), rows, stop);
        return new Selection(
            model,
            question,
            measures.Length == 0 ? [model.Measures[0]] : [.. measures.Distinct().Select(key => model.Measures.First(measure => measure.Key == key))],
            [.. by.Select(key => dimensions[key])],
            conditions.Count == 0 ? rows : [.. rows.Where(row => conditions.TrueForAll(each => dimensions[each.Dimension].Of(row).Any(each.Holds)))],
            clock.GetUtcNow()
        );
    }

    private RowFields Fields(DatasetModel model, CountQuestion question)
    {
        var measures = CountQuestion.Parts(question.Measures, ',').DefaultIfEmpty(model.Measures[0].Key);
        var named = CountQuestion.Parts(question.By, ',').Concat(question.Conditions().Select(condition => condition.Dimension));
        return model
            .Measures.IntersectBy(measures, measure => measure.Key)
            .Select(measure => measure.Reads)
            .Concat(shared.Of(model).IntersectBy(named, dimension => dimension.Key).Select(dimension => dimension.Reads))
            .Aggregate(expected.GetValueOrDefault((model.Key, question.Slice()), RowFields.Named()), (all, more) => all.And(more));
    }

    private async Task<IReadOnlyList<CountedRow>> Rows(string key, ListQuery slice, RowFields fields, CancellationToken stop)
    {
        if (read.Find(each => each.Dataset == key && each.Slice == slice && each.Fields.Covers(fields)).Rows is { } known)
            return known;
        var dataset = datasets.First(each => each.Model.Key == key);
        read.Add(
            dataset is IStoredDataset stored
                ? (key, slice, fields, await stored.Read(slice, fields, stop))
                : (key, slice, RowFields.All, await dataset.Read(slice, stop))
        );
        return read[^1].Rows;
    }
}
