using Qingjian.Platform.Core.Datasets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Officers with their days on post in the requested period, which defaults to today. A day counts if the officer has not left, is not lent out, and
/// has a valid certificate that has not lapsed for lack of training.</summary>
internal sealed class HeadCountSet(RegistryDb db, IWorkplaces workplaces, IAssignmentBars bars) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, Member Unit, int Days, int Asked) : CountedRow(Title, Path, Division, Day: null);

    private static readonly DatasetModel HeadCountModel = new("head-count", "在岗人日", "在岗日期", Permission.ReadPeople)
    {
        Grain = Grain.Whole,
        Dimensions = [Dimension.SingleValued<Row>("unit", "所在机构", row => row.Unit)],
        Measures =
        [
            Measure.Over<Row>(Aggregate.Sum, "average", "平均在岗人数", "人", "在岗且执法证有效（借出、未复训失效的不算）的人日 ÷ 该时段的日数", row =>
                (decimal)row.Days / row.Asked
            ),
            Measure.Over<Row>(Aggregate.Sum, "days", "在岗人日", "人日", "每人在岗且执法证有效（借出、未复训失效的不算）的日数之和", row => row.Days),
        ],
    };

    public DatasetModel Model => HeadCountModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var today = db.Today;
        var last = slice.To < today ? slice.To.Value : today;
        var first = slice.From ?? last;
        // The register lacks people who left before it was opened and has no data before its first certificate, so the period starts no earlier.
        var firstCertificateDay = await db.Certificates.IgnoreQueryFilters().MinAsync(c => (DateOnly?)c.ValidFrom, ct);
        first = new[] { first, await db.FindFirstDay(ct) ?? today, firstCertificateDay ?? first }.Max();
        var units = await workplaces.LoadByPerson(ct);
        var people = db.People.AsNoTracking().InDivision(slice.Division).Where(person => person.LeftOn == null || person.LeftOn >= first);
        var certificates = (await db.Certificates.AsNoTracking().Where(c => people.Any(p => p.Id == c.PersonId)).ToListAsync(ct)).ToLookup(c => c.PersonId);
        var lapses = await bars.ListLapses(last, [.. certificates.Select(his => his.Key)], ct);
        var secondments = await bars.ListSecondments(last, [.. certificates.Select(his => his.Key)], ct);
        return
        [
            .. from person in await people.ToListAsync(ct)
            let days = CountDaysOnPost(
                [.. certificates[person.Id]],
                [.. lapses[person.Id], .. secondments[person.Id]],
                first,
                person.LeftOn < last ? person.LeftOn!.Value : last
            )
            where days > 0
            let unit = units.GetValueOrDefault(person.Id) is { } place ? new Member(place.Id, place.Name) : Member.None
            select new Row(person.Name, $"/people/{person.Id}", person.Division, unit, days, last.DayNumber - first.DayNumber + 1),
        ];
    }

    private static int CountDaysOnPost(List<Certificate> certificates, List<(DateOnly From, DateOnly To)> lapses, DateOnly first, DateOnly last)
    {
        var from = Math.Max(first.DayNumber, certificates.Select(certificate => certificate.ValidFrom).Append(DateOnly.MaxValue).Min().DayNumber);
        return Enumerable
            .Range(from, Math.Max(0, last.DayNumber - from + 1))
            .Select(DateOnly.FromDayNumber)
            .Where(day => !lapses.Exists(lapse => lapse.From <= day && day <= lapse.To))
            .Count(day => certificates.Exists(certificate => certificate.StateOn(day, 0) == CertificateState.Valid));
    }
}
