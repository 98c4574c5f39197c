using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Tracks;

/// <summary>Officers on visits, as far as their tracks tell whether they were there. For those who may see tracks.</summary>
internal sealed class PresenceSet(MattersDb db) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, bool There) : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel PresenceModel = new("presence", "轨迹核对", "检查日期", Permission.WatchCrews)
    {
        OfEnterprises = true,
        OfOfficers = true,
        Measures =
        [
            Measure.Count<Row>("count", "可核对的人次", "人次", "在笔录的时间内留有可信轨迹的执法人员，每份笔录每人算一次", _ => true),
            Measure.Rate<Row>("there-rate", "轨迹到场率", "轨迹进入过现场的人次 ÷ 在笔录的时间内留有可信轨迹的人次；没有轨迹的不计", row => row.There),
        ],
    };

    public DatasetModel Model => PresenceModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct) =>
        db.Set<Presence>()
            .AsNoTracking()
            .Where(seen => seen.There != null)
            .InDivision(slice.Division)
            .Between(slice, seen => (DateOnly?)seen.VisitedOn)
            .ToCounted(
                fields,
                seen => new Row(seen.Title, $"/inspections/{seen.InspectionId}", seen.Division, seen.VisitedOn, seen.There == true)
                {
                    EnterpriseId = seen.EnterpriseId,
                    Officers = new Member[] { new(seen.PersonId, seen.Name) },
                },
                ct
            );
}
