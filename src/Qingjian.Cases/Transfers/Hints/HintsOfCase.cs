using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Transfers.Crime;

namespace Qingjian.Cases.Transfers.Hints;

/// <param name="Source">The document behind the triggers.</param>
/// <param name="Figures">What an officer entered; null while nobody did.</param>
/// <param name="Open">Codes of the triggers that are reached, and on which nobody has decided.</param>
internal sealed record CaseHints(string Source, IReadOnlyList<CrimeHint> Hints, CrimeFigures? Figures, HintDismissal? Dismissal, IReadOnlyList<string> Open)
{
    /// <summary>What a transfer would rest on: the triggers that are reached, else those still to be found out. Null without either.</summary>
    public CrimeCharge? Charge =>
        Hints
            .Where(hint => Hints.Any(any => any.Reached) ? hint.Reached : hint.Standing == HintStanding.Unknown)
            .Select(hint => hint.Clause)
            .Where(clause => clause.Length > 0)
            .Distinct()
            .ToList()
            is [_, ..] clauses
            ? new("污染环境罪", $"《刑法》第三百三十八条、{Source.Split('（')[^1].TrimEnd('）')}{string.Join('、', clauses)}")
            : null;
}

/// <param name="Name">涉嫌罪名.</param>
internal sealed record CrimeCharge(string Name, string Basis);

/// <summary>Gathers what a case knows and asks <see cref="CrimeHints"/>.</summary>
internal sealed class HintsOfCase(MattersDb db, TransferLaw law, CaseLaw causes, ISources sources)
{
    private (string Id, CaseHints Hints)? known;

    /// <summary>Worked out once in a request, for the page asks it for several of its buttons.</summary>
    public async Task<CaseHints> Of(Case file, CancellationToken stop)
    {
        if (known is { } last && last.Id == file.Id)
            return last.Hints;
        var check = await db.Set<CrimeCheck>().AsNoTracking().SingleOrDefaultAsync(each => each.CaseId == file.Id, stop);
        var (rules, figures) = (law.Triggers(file.ActTo), check?.Figures ?? new());
        var first = await Facts(file, rules.Body, figures, stop);
        // The measured value is that of the clue, and so of the first violation. Of each trigger the nearest approach counts.
        List<CrimeHint> hints =
        [
            .. file
                .Further.Select(one => first with { Cause = one.CauseCode, ActDay = one.ActTo, Factor = null })
                .Prepend(first)
                .SelectMany(facts => CrimeHints.Of(rules.Body, facts, figures))
                .GroupBy(hint => hint.Code)
                .Select(same => same.MaxBy(hint => hint.Reached)!),
        ];
        // A measured value that comes near no trigger has answered the question.
        if (hints.Count == 0 && file.Violations().FirstOrDefault(one => (one.Number > 1 || first.Factor is null) && causes.MayBeCrime(one)) is { } risky)
            hints.Add(new("cause", risky.Named(), "", HintStanding.Unknown, "这类行为可能构成犯罪；涉及的物质、数量、违法所得和后果须查明"));
        var proposed = file.Tracks.Exists(track => track.Type == CrimeTransfer.Type);
        List<string> open = [.. hints.Where(hint => hint.Reached && !proposed).Select(hint => hint.Code).Except(check?.Dismissal?.Codes ?? [])];
        known = (file.Id, new(rules.Document, hints, check?.Figures, check?.Dismissal, open));
        return known.Value.Hints;
    }

    /// <summary>The row of a case, to be changed.</summary>
    public async Task<CrimeCheck> Check(Case file, CancellationToken stop) =>
        await db.Set<CrimeCheck>().SingleOrDefaultAsync(each => each.CaseId == file.Id, stop) ?? db.Add(new CrimeCheck { CaseId = file.Id }).Entity;

    private async Task<CrimeFacts> Facts(Case file, CrimeTriggers rules, CrimeFigures figures, CancellationToken stop)
    {
        var clue = await db
            .Clues.Where(each => each.Id == file.ClueId)
            .Select(each => new
            {
                each.FactorCode,
                each.FactValue,
                each.FactLimit,
            })
            .SingleOrDefaultAsync(stop);
        // Only their days are used, so penalties of other areas and sealed ones count too.
        var others = await db.Set<Case>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(other => other.EnterpriseId != null && other.EnterpriseId == file.EnterpriseId && other.Id != file.Id)
            .ToListAsync(stop);
        // The list of key units is long, and only one trigger asks for it.
        var asked =
            figures.Tampered
            || rules.Triggers.Any(each => each.Measure == CrimeMeasure.Tampering && file.Violations().Any(one => each.Causes!.Contains(one.CauseCode)));
        return new(
            file.CauseCode,
            file.ActTo,
            clue?.FactorCode,
            clue?.FactValue,
            clue?.FactLimit,
            asked && file.EnterpriseId is { } enterprise && await sources.IsKeyUnit(enterprise, stop),
            [.. others.Select(other => other.FirstDecision()).Where(decision => decision is { NoPenalty: false }).Select(decision => decision!.On)]
        );
    }
}
