using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>案件质量: the figures for an area and a period. The database groups the tallies; no case is read.</summary>
internal sealed class QualityFigures(MattersDb db, Rulebook book, IDivisions divisions)
{
    /// <param name="Filing">By the day of filing: the whole area, then its counties.</param>
    /// <param name="Steps">Of the cases decided in these days.</param>
    /// <param name="Articles">The articles on which penalties were based, the commonest first.</param>
    /// <param name="Unused">The catalogue's articles that were in force in the period but on which no penalty was based.</param>
    /// <param name="Deviations">Fines by their deviation from the suggested fine.</param>
    /// <param name="Weighing">The mean deviation for the whole area, then by county.</param>
    /// <param name="Undone">Decisions that were undone in the period, by ground, the commonest first.</param>
    internal sealed record View(
        IReadOnlyList<FilingRow> Filing,
        IReadOnlyList<StepRow> Steps,
        IReadOnlyList<ArticleRow> Articles,
        IReadOnlyList<UnusedRow> Unused,
        IReadOnlyList<Figure> Deviations,
        IReadOnlyList<WeighingRow> Weighing,
        IReadOnlyList<Figure> Undone
    );

    /// <param name="Name">Of the area.</param>
    /// <param name="Percent">The share filed in time, among cases whose deadline is known; null if there are none.</param>
    /// <param name="InTime">Filed in time.</param>
    /// <param name="Late">Filed late.</param>
    internal sealed record FilingRow(string Name, decimal? Percent, Figure InTime, Figure Late);

    /// <summary>Calendar days of one step.</summary>
    internal sealed record StepRow(Figure Cases, decimal? Median, int? P90);

    /// <param name="Decisions">Titled by the article.</param>
    /// <param name="Percent">Of all penalties.</param>
    /// <param name="Causes">What the article punishes.</param>
    internal sealed record ArticleRow(Figure Decisions, decimal Percent, string Causes);

    internal sealed record UnusedRow(string Article, string Causes);

    /// <param name="Name">Of the area.</param>
    /// <param name="MeanPercent">Mean of (fine - suggested) / suggested; null where no fine had a suggestion.</param>
    /// <param name="Decisions">The fines that had a suggested amount.</param>
    internal sealed record WeighingRow(string Name, decimal? MeanPercent, Figure Decisions);

    private const string TalliesPath = "/case-tallies";

    public async Task<View> LoadView(AreaAndDays asked, CancellationToken ct)
    {
        var decided = new TallyFilter().QueryTallies(asked.ToListQuery(), db);
        var (articles, unused) = await LoadArticleUse(asked, decided, ct);
        var (deviations, weighing) = await LoadDeviations(asked, decided, ct);
        return new(
            await LoadFilingRows(asked, ct),
            await LoadStepRows(asked, decided, ct),
            articles,
            unused,
            deviations,
            weighing,
            await CountUndoneByGround(asked, ct)
        );
    }

    private async Task<List<FilingRow>> LoadFilingRows(AreaAndDays asked, CancellationToken ct)
    {
        var counts = await new TallyFilter(Filed: true)
            .QueryTallies(asked.ToListQuery(), db)
            .GroupBy(t => new { t.Division, t.FiledLate })
            .Select(same => new { same.Key, Cases = same.Count() })
            .ToListAsync(ct);
        // Imported cases do not say whether they were filed in time.
        var beforeFirstDay = asked.To < (await db.FindFirstDay(ct) ?? db.Today);
        return asked.ByCounty(
            counts,
            count => count.Key.Division,
            divisions,
            (name, area, areaCounts) =>
            {
                var (inTime, late) = (
                    areaCounts.Where(each => each.Key.FiledLate == false).Sum(each => each.Cases),
                    areaCounts.Where(each => each.Key.FiledLate == true).Sum(each => each.Cases)
                );
                var unknown = beforeFirstDay && inTime + late == 0;
                return new FilingRow(
                    name,
                    inTime + late == 0 ? null : Percent(inTime, inTime + late),
                    new(
                        "按期立案",
                        unknown ? null : inTime,
                        "件",
                        "该时段立案、未超过立案审查期限（含批准的延长）的案件",
                        area.PathTo(TalliesPath, ("filed", "true"), ("late", "false"))
                    ),
                    new(
                        "逾期立案",
                        unknown ? null : late,
                        "件",
                        "该时段立案、超过了立案审查期限（含批准的延长）的案件",
                        area.PathTo(TalliesPath, ("filed", "true"), ("late", "true"))
                    )
                );
            }
        );
    }

    private static async Task<List<StepRow>> LoadStepRows(AreaAndDays asked, IQueryable<CaseTally> decided, CancellationToken ct)
    {
        var rows = new List<StepRow>();
        foreach (var step in Enum.GetValues<TimedStep>())
        {
            var column = CaseTally.ColumnOf(step);
            var counts = await decided.GroupBy(t => EF.Property<int?>(t, column)).Select(same => new { same.Key, Cases = same.Count() }).ToListAsync(ct);
            var spread = new DaySpread(counts.Where(each => each.Key is not null).Select(each => (each.Key!.Value, each.Cases)));
            var path = asked.PathTo(TalliesPath, ("step", new EnumParameter<TimedStep>(step).ToString()), ("sort", "-days"));
            rows.Add(new(new(step.InChinese(), spread.Cases, "件", "该时段作出决定、已完成该环节的案件", path), spread.Median, spread.P90));
        }
        return rows;
    }

    private async Task<(List<ArticleRow> Used, List<UnusedRow> Unused)> LoadArticleUse(AreaAndDays asked, IQueryable<CaseTally> decided, CancellationToken ct)
    {
        var counts = await decided
            .Where(t => t.Article != null)
            .GroupBy(t => t.Article!)
            .Select(same => new { same.Key, Cases = same.Count() })
            .ToDictionaryAsync(each => each.Key, each => each.Cases, ct);
        foreach (var further in (await decided.Where(t => t.FurtherArticles != "").Select(t => t.FurtherArticles).ToListAsync(ct)).SelectMany(NameList.Split))
            counts[further] = counts.GetValueOrDefault(further) + 1;
        var (totalCount, today) = (counts.Values.Sum(), db.Today);
        var catalogue = book.Causes(today)
            .All.SelectMany(cause => ArticlesOf(cause.Basis), (cause, article) => (Cause: cause, Article: article))
            .ToLookup(each => each.Article, each => each.Cause);
        // Stored decisions cite articles as the catalogue did when they were made.
        var codesByArticle = book.CausesEver()
            .SelectMany(entry => entry.Bases.SelectMany(ArticlesOf), (entry, article) => (entry.Code, Article: article))
            .ToLookup(each => each.Article, each => each.Code);
        return (
            [
                .. counts
                    .OrderByDescending(each => each.Value)
                    .ThenBy(each => each.Key, StringComparer.Ordinal)
                    .Select(each => new ArticleRow(
                        new(each.Key, each.Value, "件", "该时段以该条款为依据作出的处罚决定", asked.PathTo(TalliesPath, ("article", each.Key))),
                        Percent(each.Value, totalCount),
                        JoinNames(catalogue.Contains(each.Key) ? catalogue[each.Key] : codesByArticle[each.Key].SelectMany(book.Causes(today).ListRows))
                    )),
            ],
            [
                .. catalogue
                    .Where(article => !counts.ContainsKey(article.Key) && article.Any(IsUsable))
                    .Select(article => new UnusedRow(article.Key, JoinNames(article))),
            ]
        );

        bool IsUsable(Cause cause) => !cause.Basis.HigherLevel && !(cause.ValidTo < asked.From) && !(cause.ValidFrom > (asked.To ?? today));

        static IEnumerable<string> ArticlesOf(CauseBasis basis) =>
            basis.Tiers.SelectMany(tier => new[] { tier.Penalty ?? basis.Penalty, tier.Persons?.Penalty }).OfType<string>().Distinct();

        static string JoinNames(IEnumerable<Cause> causes) => string.Join('；', causes.Select(cause => cause.Name).Distinct());
    }

    private async Task<(List<Figure> Bands, List<WeighingRow> Counties)> LoadDeviations(AreaAndDays asked, IQueryable<CaseTally> decided, CancellationToken ct)
    {
        const string definitionText = "该时段作出、裁量表给出过建议数额的罚款决定";
        var counts = await decided
            .Where(t => t.Deviation != null)
            .GroupBy(t => new { t.Division, t.Deviation })
            .Select(same => new
            {
                same.Key,
                Cases = same.Count(),
                Permille = same.Sum(t => (long?)t.DeviationPermille),
            })
            .ToListAsync(ct);
        return (
            [
                .. Enum.GetValues<FineDeviation>()
                    .Select(band => new Figure(
                        band.InChinese(),
                        counts.Where(each => each.Key.Deviation == band).Sum(each => each.Cases),
                        "件",
                        definitionText,
                        asked.PathTo(TalliesPath, ("deviation", new EnumParameter<FineDeviation>(band).ToString()))
                    )),
            ],
            asked.ByCounty(
                counts,
                count => count.Key.Division,
                divisions,
                (name, area, areaCounts) =>
                {
                    var cases = areaCounts.Sum(each => each.Cases);
                    return new WeighingRow(
                        name,
                        cases == 0 ? null : Percent(areaCounts.Sum(each => each.Permille ?? 0), 1000m * cases),
                        new("有建议数额", cases, "件", definitionText, area.PathTo(TalliesPath, ("suggested", "true")))
                    );
                }
            )
        );
    }

    private async Task<List<Figure>> CountUndoneByGround(AreaAndDays asked, CancellationToken ct) =>
        [
            .. (
                await ListUndone
                    .QueryFiltered(db, asked.ToListQuery(), ground: null)
                    .GroupBy(u => u.Ground)
                    .Select(same => new { same.Key, Cases = same.Count() })
                    .ToListAsync(ct)
            )
                .OrderByDescending(each => each.Cases)
                .ThenBy(each => each.Key, StringComparer.Ordinal)
                .Select(each => new Figure(
                    each.Key,
                    each.Cases,
                    "件",
                    "该时段因该原因被变更、撤销、确认违法或无效的决定",
                    asked.PathTo("/undone-decisions", ("ground", each.Key))
                )),
        ];

    private static decimal Percent(decimal part, decimal whole) => Math.Round(100 * part / whole, 1, MidpointRounding.AwayFromZero);
}
