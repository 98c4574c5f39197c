using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Exchange.Packages;

/// <summary>The rows of a dataset with each of its dimensions and with what each row adds to each measure, so that every figure can be counted again.</summary>
internal sealed class DatasetTable(IDataset dataset, ISources sources, IDivisions divisions) : IPackageTable
{
    private sealed record Line(CountedRow Row, SourceEnterprise? Enterprise);

    public PackageHead Head =>
        new(
            dataset.Model.Key,
            dataset.Model.Title,
            "业务数据",
            "统计所用的明细：自助分析中的每个数字，均可由这些行重新计算。",
            dataset.Model.DayWord,
            IsSeries: false,
            IDataset.MaxRows
        )
        {
            Columns = BuildColumns().Described,
        };

    public async Task<Outcome<IAsyncEnumerable<object?[]>>> ReadRows(ListQuery slice, SeriesChoice choice, CancellationToken ct)
    {
        var rows = await dataset.Read(slice, ct);
        if (rows.Count > IDataset.MaxRows)
            return Refusal.Of("package-too-many", $"“{dataset.Model.Title}”在该范围内超过 {IDataset.MaxRows / 10_000} 万行，请缩短时间或选一个地区。");
        var enterprises = new Dictionary<string, SourceEnterprise>();
        foreach (var ids in rows.Select(row => row.EnterpriseId).OfType<string>().Distinct().Chunk(2_000))
        foreach (var (id, enterprise) in await sources.LoadEnterprises(ids, ct))
            enterprises[id] = enterprise;
        var lines = rows.OrderBy(row => row.Day)
            .ThenBy(row => row.Title, StringComparer.Ordinal)
            .Select(row => new Line(row, enterprises.GetValueOrDefault(row.EnterpriseId ?? "")));
        return lines.Select(BuildColumns().ToCells).ToAsyncEnumerable();
    }

    private PackageColumns<Line> BuildColumns()
    {
        var (model, columns) = (dataset.Model, new PackageColumns<Line>());
        columns.Add("title", "名称", line => line.Row.Title);
        columns.Add("path", "页面地址", line => line.Row.Path, description: "在本系统中的页面");
        columns.Add("division", "行政区划代码", line => line.Row.Division);
        columns.Add("division_name", "地区", line => divisions.NameOf(line.Row.Division));
        if (model.DayWord is { } word)
            columns.Add("day", word, line => line.Row.Day, ColumnType.Date, "北京时间的日期");
        if (model.OfEnterprises)
        {
            columns.Add("enterprise_id", "企业标识", line => line.Row.EnterpriseId, description: "未建档的对象为空");
            columns.Add("enterprise", "企业", line => line.Enterprise?.Name);
            columns.Add("industry", "行业小类", line => line.Enterprise?.Industry, description: "GB/T 4754-2017 的代码");
        }
        if (model.OfOfficers)
            columns.Add("officers", "执法人员", line => string.Join('|', line.Row.Officers.Select(one => one.Name)), description: "多人之间用 | 分开");
        foreach (var dimension in model.Dimensions)
        {
            var note = dimension.Several ? "多项之间用 | 分开" : "";
            columns.Add(
                $"by_{dimension.Key}",
                $"{dimension.Title}代码",
                line => string.Join('|', dimension.Of(line.Row).Select(one => one.Key)),
                description: note
            );
            columns.Add(
                $"by_{dimension.Key}_name",
                dimension.Title,
                line => string.Join('|', dimension.Of(line.Row).Select(one => one.Name)),
                description: note
            );
        }
        foreach (var measure in model.Measures)
        {
            var unit = measure.How is Aggregate.Rate or Aggregate.Ratio ? "" : measure.Unit;
            columns.Add(
                $"measure_{measure.Key}",
                measure.Title,
                line => measure.Of(line.Row),
                ColumnType.Number,
                $"{measure.Definition}。{DescribeAggregate(measure)}",
                unit
            );
            if (measure.How is Aggregate.Ratio)
                columns.Add($"whole_{measure.Key}", $"{measure.Title}的基数", line => DenominatorOf(measure, line.Row), ColumnType.Number);
        }
        return columns;
    }

    private static decimal? DenominatorOf(Measure measure, CountedRow row) => measure.Of(row) is null ? null : measure.Whole(row);

    private static string DescribeAggregate(Measure measure) =>
        measure.How switch
        {
            Aggregate.Count => "计入的行为 1，对本列求和",
            Aggregate.Sum => "对本列求和",
            Aggregate.Mean => "对本列的非空值取平均",
            Aggregate.Median => "对本列的非空值取中位数",
            Aggregate.NinthDecile => "对本列的非空值取第九个十分位数",
            Aggregate.Rate => "是为 1，否为 0，对非空值取平均",
            _ => "本列之和除以基数之和",
        };
}
