using Qingjian.Cases.Ordinary;
using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Fines for a single violation, by their position in the statutory range.</summary>
internal sealed class DiscretionSet(MattersDb db) : IStoredDataset
{
    /// <param name="Place">Null where the law leaves no choice, or its range is not known.</param>
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Member? Place) : CountedRow(Title, Path, Division, Day);

    private static readonly Member Lowest = new("lowest", "法定下限或以下");
    private static readonly Member Highest = new("highest", "法定上限");
    private static readonly Member Between = new("between", "上下限之间");

    private static readonly DatasetModel ModelDefinition = new("discretion", "罚款裁量", "决定日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        OfOfficers = true,
        Dimensions = [Dimension.SingleValued<Row>("place", "在法定幅度中", row => row.Place ?? Member.None)],
        Measures =
        [
            Measure.Count<Row>("count", "有裁量幅度的罚款决定", "件", "对一个违法行为处以罚款、法定幅度已知的决定，按日连续处罚除外", row => row.Place != null),
            Measure.Rate<Row>("lowest-share", "按下限处罚的占比", "罚款不高于法定下限的决定 ÷ 有裁量幅度的罚款决定", row =>
                row.Place == null ? null : row.Place == Lowest
            ),
            Measure.Rate<Row>("highest-share", "按上限处罚的占比", "罚款达到法定上限的决定 ÷ 有裁量幅度的罚款决定", row =>
                row.Place == null ? null : row.Place == Highest
            ),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct) =>
        (
            from tally in new TallyFilter().QueryTallies(slice, db)
            join one in db.Set<Case>() on tally.Id equals one.Id
            where one.OriginalId == null && tally.Fine != null
            select new
            {
                one.Id,
                one.Number,
                one.Title,
                one.Division,
                one.EnterpriseId,
                one.Roles,
                one.Law,
                one.Further,
                tally.DecidedOn,
                tally.Fine,
            }
        ).ToCounted(
            fields,
            one => new Row(
                $"{one.Number} {one.Title}",
                $"/cases/{one.Id}",
                one.Division,
                one.DecidedOn,
                one.Further.Count > 0 ? null : PlaceOf(one.Fine!.Value, one.Law == null ? null : one.Law.Range())
            )
            {
                EnterpriseId = one.EnterpriseId,
                Officers = HandledRow.Investigators(one.Roles),
            },
            ct
        );

    private static Member? PlaceOf(Money fine, FineRange? range) =>
        range is null || range.Min == range.Max ? null
        : fine <= range.Min ? Lowest
        : fine >= range.Max ? Highest
        : Between;
}
