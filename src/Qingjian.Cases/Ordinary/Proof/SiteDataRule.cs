using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Judgement.Measurements;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>Where a sound measurement on site and the automatic data of the same period differ, the measurement counts (办法30 art 30).</summary>
internal sealed partial class SiteDataRule(MattersDb db, IExceedances exceedances, HeldResults results)
{
    private const string Advice = "请“排除证据”：以现场数据为准时排除自动监测数据，现场监测不规范时排除该报告。";

    /// <param name="Said">What the measurement on site found.</param>
    /// <param name="Certain">It is a mean of the very period that the automatic data cover, and they cover no other.</param>
    private sealed record Conflict(string Said, bool Certain);

    [GeneratedRegex("(?<![不未])达标|(?:未|不|没有)超(?:标|过)")]
    private static partial Regex CompliantPattern { get; }

    public Rule<Proposal> Rule =>
        new("site-data-prevail", "同一时段的现场监测达标的，不按自动监测数据认定超标", "生态环境行政处罚办法第三十条", async it =>
            (await ListConflicts(it)).Find(each => each.Certain) is { } conflict
                ? $"同一时段的现场监测结果达标（{conflict.Said}），不能按自动监测数据认定超标。{Advice}"
                : null
        );

    public async Task<IEnumerable<string>> ListDoubts(Proposal it) =>
        (await ListConflicts(it)).Select(each => $"现场监测结果达标（{each.Said}），但自动监测数据超标。请核对两者是否属于同一时段，同一时段以现场数据为准。");

    private async Task<List<Conflict>> ListConflicts(Proposal it)
    {
        var (evidence, ct) = (await it.Work.LoadEvidence(), it.Work.Cancellation);
        var verdictIds = evidence.Where(piece => piece.Origin == "verdict").Select(piece => piece.OriginId).ToList();
        if (verdictIds.Count == 0 || !evidence.Any(piece => piece.MonitoringReport) || !it.Case.PunishedViolations(it.Penalty).Any(one => one.RestsOnResults()))
            return [];
        var (samplings, cards) = (await Sampling.ListForCase(db, it.Case.Id, ct), await LoadCards(it.Case, verdictIds, ct));
        var soundReports = evidence
            .Where(piece => piece.MonitoringReport && !samplings.Any(each => each.ReportId == piece.Id && each.Faults.Count > 0))
            .ToList();
        return
        [
            .. from result in await results.List(it.Case, ct)
            let measured = result.Measurement
            where measured.Verdict.Outcome == MeasurementOutcome.Compliant && soundReports.Exists(report => report.Id == result.Piece.Id)
            from card in cards
            where (card.OutletId, card.Factor) == (measured.OutletId, measured.Factor) && card.From <= measured.SampledAt && measured.SampledAt < card.To
            select new Conflict(measured.Sentence, cards.Count == 1 && CoversPeriod(measured, card)),
            // The values of an uploaded report are not known, but the officers have said what it proves.
            .. from report in soundReports
            where report.Origin == "file" && CompliantPattern.IsMatch(report.Proves)
            let sampling = samplings.FirstOrDefault(each => each.ReportId == report.Id)
            where sampling is null || (sampling.On >= it.Case.ActFrom && sampling.On <= it.Case.ActTo)
            select new Conflict(report.Name, sampling?.Method == "daily" && it.Case.ActFrom == it.Case.ActTo),
        ];
    }

    // A piece of evidence names only the first verdict of its clue.
    private async Task<IReadOnlyList<ExceedanceCard>> LoadCards(Case caseFile, List<string> verdictIds, CancellationToken ct)
    {
        var ofClues = await db.Clues.Where(clue => clue.Id == caseFile.ClueId || clue.CaseId == caseFile.Id).Select(clue => clue.VerdictIds).ToListAsync(ct);
        return await exceedances.ListCards([.. verdictIds.Union(ofClues.Where(ids => ids.Intersect(verdictIds).Any()).SelectMany(ids => ids))], ct);
    }

    private static bool CoversPeriod(RecordedMeasurement measured, ExceedanceCard card) =>
        card.To - card.From > TimeSpan.FromHours(1) ? measured.Mode == SamplingMode.DailyMean : measured is { Mode: SamplingMode.HourlyMean, HourKnown: true };
}
