using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Staff.Qualifying;

/// <summary>Trainings that were passed, here or elsewhere, by the day from which their certificate holds; withdrawn ones are left out.</summary>
internal sealed class QualificationSet(StaffDb db) : IDataset
{
    private sealed record Row(Qualification Held) : CountedRow($"{Held.PersonName} {Held.Title}", $"/people/{Held.PersonId}", Held.Division, Held.ValidFrom);

    private static readonly DatasetModel TrainingModel = new("trainings", "培训合格", "取得日期", Permission.ReadPeople)
    {
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("kind", "类别", row => Member.OfEnum<QualificationKind>(row.Held.Kind)),
            Dimension.SingleValued<Row>("tier", "等级", row => Member.OfEnum<Tier>(row.Held.Tier)),
        ],
        Measures = [Measure.Count<Row>("count", "培训合格人次", "人次", "经考试合格或登记了证书的培训，撤销的不计", _ => true)],
    };

    public DatasetModel Model => TrainingModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        db
            .Qualifications.AsNoTracking()
            .Where(held => held.WithdrawnFor == null)
            .InDivision(slice.Division)
            .Between(slice, held => held.ValidFrom)
            .ToCounted(held => new Row(held) { Officers = [new(held.PersonId, held.PersonName)] }, ct);
}
