using Qingjian.Cases.Measures.Counts;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Platform.Core.Datasets;
using CountedRow = Qingjian.Platform.Core.Datasets.CountedRow;
using Places = System.Collections.Generic.IReadOnlyDictionary<string, Qingjian.Registry.Contract.Workplace>;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Penalties of both procedures, and the five measures as <see cref="CountedKinds"/> counts them. A case with a seizure appears twice.</summary>
internal sealed class KindSet(MattersDb db, CountedKinds measures, IWorkplaces workplaces, Rulebook book) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Member Kind) : HandledRow(Title, Path, Division, Day)
    {
        public decimal? SpotFine { get; init; }
    }

    private static readonly Member OrdinaryKind = new("ordinary", "一般案件");
    private static readonly Member SpotKind = new("spot", "当场处罚");
    private static readonly Member[] MeasureKinds =
    [
        new("daily-fine", "按日连续处罚"),
        new("seizure", "查封扣押"),
        new("curb", "限产停产"),
        new("detention", "移送行政拘留"),
        new("crime", "移送涉嫌犯罪"),
    ];

    private static readonly DatasetModel ModelDefinition = new("case-kinds", "各类案件", "决定、实施或移送日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        Imported = "Decision",
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("kind", "案件类型", row => row.Kind) with
            {
                Known = [OrdinaryKind, SpotKind, .. MeasureKinds],
            },
            HandledRow.Unit,
            HandledRow.OfElement,
        ],
        Measures =
        [
            Measure.Count<Row>("count", "各类案件数", "件", "一般案件、当场处罚和五类配套措施，一案涉及多类的各计一件", _ => true),
            CountMeasure(OrdinaryKind, "作出决定的普通程序案件，按日连续处罚除外；决定被撤销的不计"),
            CountMeasure(SpotKind, "按简易程序作出的处罚，被撤销的不计"),
            .. MeasureKinds.Select(kind =>
                CountMeasure(
                    kind,
                    kind.Key is "detention" or "crime" ? "已移送公安机关的案件，按登记移送的日期计算，不论此后是否受理" : $"配套措施统计中的{kind.Name}"
                )
            ),
            Measure.Over<Row>(Aggregate.Sum, "spot-fines", "当场罚款", "元", "现行有效的当场处罚所处罚款之和", row => row.SpotFine) with
            {
                NotImported = true,
            },
        ],
    };

    public DatasetModel Model => ModelDefinition;

    private CaseElements Elements => field ??= new(book.Causes(db.Today));

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var places = await workplaces.LoadByPerson(ct);
        List<CountedRow> rows = [.. await ReadDecidedCases(slice, fields, places, ct), .. await ReadSpotPenalties(slice, fields, places, ct)];
        foreach (var kind in MeasureKinds)
            rows.AddRange(await ReadMeasures(kind, slice, fields, places, ct));
        return rows;
    }

    private static Measure CountMeasure(Member kind, string definition) =>
        Measure.Count<Row>(kind.Key, kind.Name, "件", definition, row => row.Kind == kind) with
        {
            NotImported = kind != OrdinaryKind,
        };

    private Task<IReadOnlyList<CountedRow>> ReadDecidedCases(ListQuery slice, RowFields fields, Places places, CancellationToken ct) =>
        (
            from tally in new TallyFilter().QueryTallies(slice, db)
            join one in db.Set<Case>() on tally.Id equals one.Id
            where one.OriginalId == null
            select new
            {
                one.Id,
                one.Number,
                one.Title,
                one.Division,
                one.EnterpriseId,
                one.Roles,
                one.CauseCode,
                ClueElement = db.Clues.Where(clue => clue.Id == one.ClueId).Select(clue => clue.Element).FirstOrDefault(),
                tally.DecidedOn,
            }
        ).ToCounted(
            fields,
            one => new Row($"{one.Number} {one.Title}", $"/cases/{one.Id}", one.Division, one.DecidedOn, OrdinaryKind)
            {
                Element = Elements.Find(one.CauseCode, one.ClueElement),
                EnterpriseId = one.EnterpriseId,
                Officers = HandledRow.Investigators(one.Roles),
                Workplaces = HandledRow.WorkplacesOf(one.Roles, places),
            },
            ct
        );

    private Task<IReadOnlyList<CountedRow>> ReadSpotPenalties(ListQuery slice, RowFields fields, Places places, CancellationToken ct) =>
        db.Set<SpotPenalty>()
            .Where(one => one.State != SpotState.Revoked)
            .InDivision(slice.Division)
            .Between(slice, one => one.DecidedAt)
            .Select(one => new
            {
                one.Id,
                one.Number,
                one.PartyName,
                one.Division,
                one.EnterpriseId,
                one.Officers,
                one.DecidedAt,
                one.Fine,
                one.CauseName,
            })
            .ToCounted(
                fields,
                one => new Row($"{one.Number} {one.PartyName}", $"/spot-penalties/{one.Id}", one.Division, BeijingTime.DayOf(one.DecidedAt), SpotKind)
                {
                    EnterpriseId = one.EnterpriseId,
                    Officers = HandledRow.Investigators(one.Officers),
                    Workplaces = HandledRow.WorkplacesOf(one.Officers, places),
                    Element = Elements.FindByName(one.CauseName),
                    SpotFine = one.Fine.HasValue ? one.Fine.Value.Yuan : null,
                },
                ct
            );

    private Task<IReadOnlyList<CountedRow>> ReadMeasures(Member kind, ListQuery slice, RowFields fields, Places places, CancellationToken ct) =>
        (
            from taken in measures.All.Single(each => each.Key == kind.Key).QueryRows(db, slice)
            join one in db.Set<Case>() on taken.CaseId equals one.Id
            select new
            {
                one.Id,
                one.Number,
                taken.Title,
                taken.Division,
                one.EnterpriseId,
                one.Roles,
                one.CauseCode,
                ClueElement = db.Clues.Where(clue => clue.Id == one.ClueId).Select(clue => clue.Element).FirstOrDefault(),
                taken.At,
            }
        ).ToCounted(
            fields,
            one => new Row($"{one.Number} {one.Title}".Trim(), $"/cases/{one.Id}", one.Division, BeijingTime.DayOf(one.At!.Value), kind)
            {
                Element = Elements.Find(one.CauseCode, one.ClueElement),
                EnterpriseId = one.EnterpriseId,
                Officers = HandledRow.Investigators(one.Roles),
                Workplaces = HandledRow.WorkplacesOf(one.Roles, places),
            },
            ct
        );
}
