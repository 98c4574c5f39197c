using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>Findings by the day on which they were first found. Those that later data no longer show do not count.</summary>
internal sealed class HitSet(MonitoringDb db) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Member Check, bool Aside) : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel HitModel = new("model-hits", "模型命中", "发现日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Dimensions = [Dimension.SingleValued<Row>("model", "模型", row => row.Check)],
        Measures =
        [
            Measure.Count<Row>("count", "命中数", "项", "数据核查的异常发现，补传或更正后不再成立的不计", _ => true),
            Measure.Count<Row>("standing", "有效命中", "项", "未搁置的异常发现，补传或更正后不再成立的不计", row => !row.Aside),
            Measure.Count<Row>("aside", "被搁置的命中", "项", "经人工核对后搁置的异常发现", row => row.Aside),
        ],
    };

    public DatasetModel Model => HitModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct) =>
        db
            .Findings.Where(finding => finding.GoneAt == null || finding.SetAsideAt != null)
            .InDivision(slice.Division)
            .Between(slice, finding => finding.FoundAt)
            .Select(finding => new
            {
                finding.Id,
                finding.Code,
                finding.Name,
                finding.EnterpriseId,
                finding.EnterpriseName,
                finding.OutletName,
                finding.FactorName,
                finding.Division,
                finding.FoundAt,
                Aside = finding.SetAsideAt != null,
            })
            .ToCounted(
                fields,
                finding => new Row(
                    $"{finding.EnterpriseName} {finding.OutletName} {finding.FactorName}",
                    $"/findings/{finding.Id}",
                    finding.Division,
                    BeijingTime.DayOf(finding.FoundAt),
                    new(finding.Code, finding.Name),
                    finding.Aside
                )
                {
                    EnterpriseId = finding.EnterpriseId,
                },
                ct
            );
}
