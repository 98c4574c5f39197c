using Qingjian.Insight.Evaluation;
using Qingjian.Judgement.Patterns;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Models;

/// <summary>Replays one model with different thresholds, and compares the result with what officers found for its hits.</summary>
internal static class ThresholdWhatIf
{
    private const int MaxListed = 200;

    /// <param name="Verdict">The verdict of the clue that the hit contributed to; null if there is none.</param>
    /// <param name="Path">Console address of the finding, or else of its data.</param>
    internal sealed record Row(
        string Enterprise,
        string Outlet,
        string Factor,
        DateTimeOffset At,
        string Say,
        ClueFate Fate,
        ModelVerdict? Verdict,
        string Path
    );

    /// <param name="Findings">How many the model has in the days asked.</param>
    /// <param name="Kept">The recalculated findings that would remain.</param>
    /// <param name="Present">Hits in the sample under the thresholds in force.</param>
    /// <param name="Added">Hits in the sample that only the trial thresholds find.</param>
    /// <param name="Dropped">Hits in the sample that the trial thresholds miss.</param>
    /// <param name="Rows">The findings that are lost, the hits that are added, the findings that are kept.</param>
    internal sealed record Answer(
        int Findings,
        WhatIf.Known Kept,
        WhatIf.Known Lost,
        TriedSample Sample,
        int Present,
        int Added,
        int Dropped,
        IReadOnlyList<Row> Rows
    );

    /// <summary>The thresholds are passed as <c>P31.evidence:20,P31.rise_evidence:30</c>.</summary>
    public static async Task<Outcome<Answer>> Handle(
        string code,
        string? thresholds,
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        IModelThresholds models,
        IModelClues clues,
        Rulebook book,
        CancellationToken ct
    )
    {
        if (book.PatternVersions[^1].Find(code) is not { } pattern || models.ListThresholds(pattern).Count == 0)
            return Refusal.NotFound;
        if (!asked.Resolve(db, divisions).Try(out var extent, out var why))
            return why;
        var cluesByHit = (
            from clue in await clues.ListClues(new(Division: extent.Division, From: extent.From), ct)
            from hit in clue.Hits
            where hit.Code == code && hit.HitId is not null
            orderby clue.Found descending
            select (HitId: hit.HitId!, Clue: clue)
        ).ToLookup(each => each.HitId, each => each.Clue);
        var hitsWithVerdict = cluesByHit.Where(same => same.First().Found is not null).Select(same => same.Key).ToHashSet();
        if (
            !(await models.RunTrial(code, WhatIf.ParseNumbers(thresholds), extent.Division, extent.From, extent.To, hitsWithVerdict, ct)).Try(
                out var trial,
                out why
            )
        )
            return why;

        var (past, sampled) = (trial.Past.ToLookup(hit => hit.Fate), trial.Sampled.ToLookup(hit => hit.Fate));
        var rows = past[ClueFate.Lost].Concat(sampled[ClueFate.Added].Take(MaxListed)).Concat(past[ClueFate.Kept]);
        return new Answer(
            trial.Findings,
            CountVerdicts(ClueFate.Kept),
            CountVerdicts(ClueFate.Lost),
            trial.Sample,
            sampled[ClueFate.Kept].Count() + sampled[ClueFate.Lost].Count(),
            sampled[ClueFate.Added].Count(),
            sampled[ClueFate.Lost].Count(),
            [.. rows.Select(hit => ToRow(hit, FindClue(hit)))]
        );

        ModelClue? FindClue(TriedHit hit) => hit.FindingId is { } id ? cluesByHit[id].FirstOrDefault() : null;

        WhatIf.Known CountVerdicts(ClueFate fate) => WhatIf.Known.Of([.. past[fate].Select(hit => FindClue(hit)?.Found)]);
    }

    private static Row ToRow(TriedHit hit, ModelClue? clue)
    {
        var day = BeijingTime.DayOf(hit.From);
        var readingsPath = $"/readings?outlets={hit.Outlet.Id}&factors={hit.Factor}&period={day.AddDays(-2):O}T00:00~{day.AddDays(2):O}T00:00";
        return new(
            hit.Outlet.EnterpriseName,
            $"{hit.Outlet.Code} {hit.Outlet.Name}",
            hit.FactorName,
            hit.From,
            hit.Say,
            hit.Fate,
            clue?.Verdict,
            hit.FindingId is { } id ? $"/findings/{id}" : readingsPath
        );
    }
}
