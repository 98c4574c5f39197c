using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>The organisations that have officers, and whether any of their officers submitted a notebook in the requested days.</summary>
internal sealed class PhoneUseSet(MattersDb db, IPersonnel personnel, IOfficerRoll roll) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, bool Used) : CountedRow(Title, Path, Division, Day: null);

    private static readonly DatasetModel Metadata = new("mobile-use", "机构使用移动执法", "传完日期", Permission.ReadClues)
    {
        Grain = Grain.Whole,
        Measures = [Measure.Rate<Row>("used-rate", "移动执法应用覆盖率", "该时段有移动执法记录入卷的机构 ÷ 现有持证人员的机构", row => row.Used)],
    };

    public DatasetModel Model => Metadata;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var (writers, area) = (
            await NotebookSet.QueryFiled(db, slice).Select(book => book.PersonId).Distinct().ToHashSetAsync(ct),
            DivisionScope.Prefix(slice.Division ?? "")
        );
        var certified = (await roll.ListOnRoll(db.Today, ct)).Select(officer => officer.PersonId).ToHashSet();
        return
        [
            .. from unit in (await personnel.ListPresent(ct)).GroupBy(person => (person.OrganisationId, person.Organisation, person.Division))
            where unit.Key.Division.StartsWith(area, StringComparison.Ordinal) && unit.Any(person => certified.Contains(person.Id))
            select new Row(
                unit.Key.Organisation,
                $"/staff-files?agency={unit.Key.OrganisationId}&own=true",
                unit.Key.Division,
                unit.Any(person => writers.Contains(person.Id))
            ),
        ];
    }
}
