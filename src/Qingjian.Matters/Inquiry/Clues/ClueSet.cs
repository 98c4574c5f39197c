using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Clues by the day of their registration, and what came of them.</summary>
internal sealed class ClueSet(MattersDb db, InquiryLaw law) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Member Source, Member Element, ClueState State)
        : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel Metadata = new("clues", "线索", "登记日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("source", "来源", row => row.Source),
            Dimension.SingleValued<Row>("element", "要素", row => row.Element),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<ClueState>(row.State)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "线索数", "条", "登记的线索", _ => true),
            Measure.Rate<Row>("case-rate", "线索成案率", "已立案或已当场处罚的线索 ÷ 登记的线索", row =>
                row.State == ClueState.Filed || row.State == ClueState.Punished
            ),
        ],
    };

    public DatasetModel Model => Metadata;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var clueSources = law.Sources(db.Today);
        return db
            .Clues.AsNoTracking()
            .InDivision(slice.Division)
            .Between(slice, clue => clue.RegisteredAt)
            .Select(clue => new
            {
                clue.Id,
                clue.Number,
                clue.Target,
                clue.Division,
                clue.EnterpriseId,
                clue.RegisteredAt,
                clue.SourceCode,
                clue.Element,
                clue.State,
            })
            .ToCounted(
                fields,
                clue => new Row(
                    $"{clue.Number} {clue.Target}",
                    $"/clues/{clue.Id}",
                    clue.Division,
                    BeijingTime.DayOf(clue.RegisteredAt),
                    clueSources.ToMember(clue.SourceCode),
                    new(clue.Element, clueSources.DescribeElement(clue.Element)),
                    clue.State
                )
                {
                    EnterpriseId = clue.EnterpriseId,
                },
                ct
            );
    }
}
