using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>Every analysis that was entered, including struck ones, because that is where failed controls are found.</summary>
internal sealed class LabAnalysisSet(AmbientDb db) : IDataset
{
    private sealed record Row(LabSample Sample, LabAnalysis Made)
        : CountedRow($"{Sample.Number} {Made.Item}", $"/lab-samples/{Sample.Id}", Sample.Division, BeijingTime.DayOf(Sample.ReceivedAt));

    private static readonly DatasetModel AnalysisModel = new("lab-analyses", "实验室分析", "接收日期", Permission.ReadReports)
    {
        Dimensions =
        [
            Dimension.SingleValued<Row>("laboratory", "监测站", row => new(row.Sample.LaboratoryId, row.Sample.LaboratoryName)),
            Dimension.SingleValued<Row>("item", "项目", row => Member.Of(row.Made.Item)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "分析项次", "项次", "录入的分析，含后来撤销或重做的；不含作废的样品", _ => true),
            Measure.Rate<Row>("controlled-rate", "质控覆盖率", "做了空白、平行样或加标回收的项次 ÷ 分析项次", row => row.Made.Controls.Count > 0),
            Measure.Rate<Row>("passed-rate", "质控合格率", "质控全部合格的项次 ÷ 有质控结论的项次", row => row.Made.Controls.Min(control => control.Passed)),
            Measure.Count<Row>("overheld", "超过保存期", "项次", "分析时间晚于保存期的项次", row => row.Made.Overheld),
        ],
    };

    public DatasetModel Model => AnalysisModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var samples = db.Set<LabSample>().AsNoTracking().InDivision(slice.Division).Between(slice, sample => sample.ReceivedAt);
        var found = await samples.Where(sample => sample.State != LabSampleState.Void).OrderBy(sample => sample.Id).Take(IDataset.MaxRows + 1).ToListAsync(ct);
        return [.. found.SelectMany(sample => sample.Analyses.Select(each => new Row(sample, each)))];
    }
}
