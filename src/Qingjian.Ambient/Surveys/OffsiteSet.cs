using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Surveys;

/// <summary>Off-site findings that people entered, by the day on which they were made.</summary>
internal sealed class OffsiteSet(AmbientDb db) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, OffsiteKind Kind, OffsiteState State)
        : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel OffsiteModel = new("offsite-findings", "非现场发现", "发现日期", Permission.ReadReports)
    {
        OfEnterprises = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("kind", "手段", row => Member.OfEnum<OffsiteKind>(row.Kind)),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<OffsiteState>(row.State)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "登记的非现场发现", "条", "登记或导入的非现场发现，不含用电监控自动发现的", _ => true),
            Measure.Rate<Row>("confirmed-rate", "非现场发现查实率", "查实的发现 ÷ 已有现场核查结果的发现", row =>
                row.State == OffsiteState.Confirmed || row.State == OffsiteState.Unfounded ? row.State == OffsiteState.Confirmed : null
            ),
        ],
    };

    public DatasetModel Model => OffsiteModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        db
            .OffsiteFindings.AsNoTracking()
            .InDivision(slice.Division)
            .Between(slice, one => one.FoundAt)
            .ToCounted(
                one => new Row(one.DescribeForInbox().Title, OffsiteFinding.Pages + one.Id, one.Division, BeijingTime.DayOf(one.FoundAt), one.Kind, one.State)
                {
                    EnterpriseId = one.EnterpriseId,
                },
                ct
            );
}
