using Qingjian.Cases.ImportedHistory;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Yearly;

/// <summary>Penalties of both procedures as the yearly report counts them: each decision once, under its heaviest kind. Revoked ones are rows too.</summary>
internal sealed class PenaltySet(MattersDb db, Rulebook book) : IDataset, IPenalisedCases
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Penalty Penalty, bool OnTheSpot, bool Stands)
        : CountedRow(Title, Path, Division, Day)
    {
        public required Member Element { get; init; }
    }

    private static readonly Member Summary = new("summary", "简易程序"),
        Regular = new("ordinary", "普通程序"),
        Standing = new("yes", "有效"),
        Fallen = new("no", "已撤销或无效");

    // Marks in the number of an imported decision that show it was made on the spot.
    private static readonly string[] SummaryMarks = ["当罚", "简罚", "现罚"];

    private static readonly DatasetModel ModelDefinition = new("penalties", "行政处罚（年报口径）", "决定日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        Imported = "Decision",
        Dimensions =
        [
            Dimension.SingleValued<Row>("kind", "最重的处罚种类", row => HeaviestKind.Of(row.Penalty)) with
            {
                Known = HeaviestKind.All,
            },
            CaseElements.CreateDimension<Row>(row => row.Element),
            Dimension.SingleValued<Row>("procedure", "程序", row => row.OnTheSpot ? Summary : Regular) with
            {
                Known = [Regular, Summary],
            },
            Dimension.SingleValued<Row>("stands", "效力", row => row.Stands ? Standing : Fallen) with
            {
                Known = [Standing, Fallen],
            },
        ],
        Measures =
        [
            Measure.Count<Row>(
                "count",
                "行政处罚宗数",
                "宗",
                "每个处罚决定按最重的种类算一宗，含当场处罚；不予处罚不计，变更的按变更后的内容计在原决定日期",
                _ => true
            ),
            Measure.Over<Row>(
                Aggregate.Sum,
                "amount",
                "决定的罚没金额",
                "元",
                "决定所处的罚款和没收违法所得之和，不论是否缴纳；没收的财物没有价值记录，不计",
                row => TotalAmount(row.Penalty)
            ),
            Measure.Over<Row>(Aggregate.Sum, "fines", "决定的罚款", "元", "决定所处的罚款之和，含当场处罚，不论是否缴纳", row =>
                row.Penalty.Fine.HasValue ? row.Penalty.Fine.Value.Yuan : null
            ),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public IQueryable<string> Ids => db.Set<CaseTally>().Where(tally => tally.Article != null).Select(tally => tally.Id);

    public async Task<List<ImportedPenalty>> ListImported(ListQuery period, CancellationToken ct)
    {
        var (standing, from, to) = (Ids, period.From ?? DateOnly.MinValue, period.To ?? DateOnly.MaxValue);
        var cases = await db.Set<Case>()
            .AsNoTracking()
            .Where(caseFile => caseFile.ImportedOn != null && caseFile.FoundOn >= from && caseFile.FoundOn <= to && standing.Contains(caseFile.Id))
            .Select(caseFile => new
            {
                caseFile.EnterpriseId,
                caseFile.Party,
                caseFile.FoundOn,
            })
            .ToListAsync(ct);
        return cases.ConvertAll(each => new ImportedPenalty(each.EnterpriseId, each.Party.Name, each.FoundOn));
    }

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var (decided, undone) = (
            new TallyFilter().QueryTallies(slice, db).Select(tally => tally.Id),
            db.Set<Quality.Statistics.UndoneDecision>().Select(each => each.CaseId)
        );
        var elements = new CaseElements(book.Causes(db.Today));
        var cases = await db.Set<Case>()
            .AsNoTracking()
            .InDivision(slice.Division)
            .Where(caseFile => decided.Contains(caseFile.Id) || undone.Contains(caseFile.Id))
            .Select(caseFile => new
            {
                caseFile.Id,
                caseFile.Title,
                caseFile.Division,
                caseFile.EnterpriseId,
                caseFile.Decision,
                caseFile.Undone,
                caseFile.CauseCode,
                ClueElement = db.Clues.Where(clue => clue.Id == caseFile.ClueId).Select(clue => clue.Element).FirstOrDefault(),
            })
            .Take(IDataset.MaxRows + 1)
            .ToListAsync(ct);
        var imported = await db.Set<BroughtIn>()
            .Where(row => row.Kind == PastKind.Decision && decided.Contains(row.Id))
            .Select(row => new { row.Id, row.Cells })
            .ToDictionaryAsync(row => row.Id, row => row.Cells.GetValueOrDefault(ImportOldDecisions.Imposed, ""), ct);
        var ordinary =
            from file in cases
            from one in ListDecisions(file.Decision, file.Undone)
            where !one.Last.NoPenalty && !(one.On < slice.From || one.On > slice.To)
            let penaltyText = one.Last.PaperId == ExternalReference.Id ? imported.GetValueOrDefault(file.Id) : null
            let penalty = penaltyText is null ? one.Last.Penalty : PenaltyInWords.Read(penaltyText, one.Last.Penalty.Fine)
            let isSummary = penaltyText is not null && SummaryMarks.Any(one.Last.Number.Contains)
            select new Row($"{one.Last.Number} {file.Title}", $"/cases/{file.Id}", file.Division, one.On, penalty, isSummary, one.Stands)
            {
                EnterpriseId = file.EnterpriseId,
                Element = elements.Find(file.CauseCode, file.ClueElement),
            };
        var onTheSpot = await db.Set<SpotPenalty>()
            .InDivision(slice.Division)
            .Between(slice, one => one.DecidedAt)
            .Select(one => new
            {
                one.Id,
                one.Number,
                one.PartyName,
                one.Division,
                one.EnterpriseId,
                one.DecidedAt,
                one.Warning,
                one.Fine,
                one.State,
                one.CauseName,
            })
            .ToCounted(
                one => new Row(
                    $"{one.Number} {one.PartyName}",
                    $"/spot-penalties/{one.Id}",
                    one.Division,
                    BeijingTime.DayOf(one.DecidedAt),
                    new(one.Warning, one.Fine, []),
                    OnTheSpot: true,
                    one.State != SpotState.Revoked
                )
                {
                    EnterpriseId = one.EnterpriseId,
                    Element = elements.FindByName(one.CauseName),
                },
                ct
            );
        return [.. ordinary, .. onTheSpot];
    }

    private static decimal? TotalAmount(Penalty penalty) =>
        penalty is { Fine: null, Confiscated: null } ? null : (penalty.Fine?.Yuan ?? 0) + (penalty.Confiscated?.Yuan ?? 0);

    // Each decision of a case in its last version, with the day on which it was first made. A new decision after a revocation counts separately.
    private static IEnumerable<(Decision Last, DateOnly On, bool Stands)> ListDecisions(Decision? standing, List<Ordinary.Accounts.UndoneDecision> undone)
    {
        foreach (var (at, revocation) in undone.Index().Where(each => each.Item.How is UndoneHow.Revoked or UndoneHow.Void))
            yield return (revocation.Decision, Case.FirstDecision(revocation.Decision, undone.Take(at))!.On, false);
        if (standing is not null)
            yield return (standing, Case.FirstDecision(standing, undone)!.On, true);
    }
}
