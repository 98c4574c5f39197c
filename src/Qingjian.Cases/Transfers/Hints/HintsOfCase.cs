using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters.Contract;
using Qingjian.Matters.CrossChecks.Hits;

namespace Qingjian.Cases.Transfers.Hints;

/// <param name="Source">The document behind the triggers.</param>
/// <param name="Figures">What an officer entered; null while nobody did.</param>
/// <param name="Open">Codes of the triggers that are reached or still to be found out, without a transfer and without an approved reason.</param>
/// <param name="Charge">The charge on which a transfer would be based: from the triggers that are reached, or else those still unclear. Null without
/// either.</param>
internal sealed record CaseHints(
    string Source,
    IReadOnlyList<CrimeHint> Hints,
    CrimeFigures? Figures,
    HintDismissal? Dismissal,
    IReadOnlyList<string> Open,
    CrimeCharge? Charge
)
{
    /// <summary>A dismissal covers all open hints, and no head has answered it yet.</summary>
    public bool AwaitsApproval => Open.Count > 0 && Dismissal is { ApprovedByName: null } dismissal && OpenHints().All(dismissal.Covers);

    public IEnumerable<CrimeHint> OpenHints() => Hints.Where(hint => Open.Contains(hint.Code));
}

/// <param name="Name">涉嫌罪名.</param>
internal sealed record CrimeCharge(string Name, string Basis);

/// <summary>Gathers what a case knows and asks <see cref="CrimeHints"/>.</summary>
internal sealed class HintsOfCase(
    MattersDb db,
    TransferLaw law,
    CaseLaw causes,
    ISources sources,
    IEntries entries,
    HeldResults results,
    RecordFindings findings,
    DoubtedReports reports
) : ICrimeHints
{
    private const string GeneralHintCode = "cause";

    /// <summary>The states in which a hint can be answered: every state from which the case can still end.</summary>
    public static readonly CaseState[] AnswerableStates = [CaseState.Filing, .. CaseStateMachine.Underway, CaseState.Terminated, CaseState.Transferred];

    /// <summary>A corrected result may reach a threshold after the case was closed, so a finding of no crime is possible then too.</summary>
    public static readonly CaseState[] DismissibleStates = [.. AnswerableStates, CaseState.Closed];

    private (string Id, long Version, int ResultChanges, CaseHints Hints)? cachedHints;

    /// <summary>Calculates the hints of a case. The result is cached per request, because the page needs it for several buttons.</summary>
    public async Task<CaseHints> LoadHints(Case caseFile, CancellationToken ct)
    {
        var changeCount = caseFile.ListResultChanges().Count;
        if (cachedHints is { } last && (last.Id, last.Version, last.ResultChanges) == (caseFile.Id, caseFile.Version, changeCount))
            return last.Hints;
        var check = await db.Set<CrimeCheck>().AsNoTracking().SingleOrDefaultAsync(each => each.CaseId == caseFile.Id, ct);
        var (rules, figures) = (law.Triggers(caseFile.ActTo), check?.Figures ?? new());
        var firstFacts = await LoadFacts(caseFile, rules.Body, figures, ct);
        var certificateCauses = rules.Body.Triggers.Where(each => each.Measure == CrimeMeasure.ManyCertificates).SelectMany(each => each.Causes ?? []);
        if (caseFile.Violations().Any(one => certificateCauses.Contains(one.CauseCode)))
            firstFacts = firstFacts with { DoubtedReports = await reports.Describe(caseFile.EnterpriseId, caseFile.Party.Name, ct) };
        // The measured values come from the clue and the samples, and so belong to the first violation. For each trigger, the result
        // closest to reaching it counts.
        List<CrimeFacts> allFacts = [];
        foreach (var one in caseFile.Violations())
        {
            var known = (await findings.ListForViolation(caseFile, one, ct)).SelectMany(finding => finding.ListKnown());
            var tonnes = known.Where(each => each.Fact == KnownFact.Tonnes).Max(each => (decimal?)each.Value);
            allFacts.Add(firstFacts with { Cause = one.CauseCode, ActDay = one.ActTo, Values = one.Number == 1 ? firstFacts.Values : [], Tonnes = tonnes });
        }
        List<CrimeHint> hints =
        [
            .. allFacts
                .SelectMany(facts => CrimeHints.Evaluate(rules.Body, facts, figures))
                .GroupBy(hint => hint.Code)
                .Select(same => same.MaxBy(hint => (hint.Reached, hint.Standing == HintStanding.Unknown))!),
        ];
        // The general hint is omitted if there is a measured value and it approaches no trigger.
        if (
            hints.Count == 0
            && caseFile.Violations().FirstOrDefault(one => (one.Number > 1 || firstFacts.Values.Count == 0) && causes.MayBeCrime(one)) is { } risky
        )
            hints.Add(new(GeneralHintCode, risky.ShortName(), "", HintStanding.Unknown, "该类行为可能构成犯罪；涉及的物质、数量、违法所得和后果须查明"));
        var transfers = caseFile.Tracks.Exists(track => track.Type == CrimeTransfer.Type)
            ? await db.Set<CrimeTransfer>().AsNoTracking().Where(each => each.CaseId == caseFile.Id).ToListAsync(ct)
            : [];
        // A dismissal holds only for the results that it was made on.
        var dismissal = check?.Dismissal?.ResultChanges == changeCount ? check?.Dismissal : null;
        var approvedDismissal = dismissal is { ApprovedByName: not null } ? dismissal : null;
        // Unclear hints count as open too; otherwise omitting the figures would pass the check. The general hint about a cause names no trigger and is never
        // open.
        var openCodes = hints
            .Where(hint => hint.Reached || (hint is { Standing: HintStanding.Unknown, Code: not GeneralHintCode } && caseFile.Decision is null))
            .Where(hint => !transfers.Exists(transfer => transfer.Answers(hint)) && approvedDismissal?.Covers(hint) != true)
            .Select(hint => hint.Code);
        var found = new CaseHints(rules.Document, hints, check?.Figures, dismissal, [.. openCodes], SuggestCharge(hints, rules.Body, rules.Document));
        cachedHints = (caseFile.Id, caseFile.Version, changeCount, found);
        return found;
    }

    public async Task<string?> DescribeReachedHints(Case caseFile, CancellationToken ct) =>
        UserInput.Optional(string.Join('；', (await LoadHints(caseFile, ct)).OpenHints().Where(hint => hint.Reached).Select(hint => hint.Working)));

    public async Task<string?> DescribeDismissedHints(Case caseFile, CancellationToken ct) =>
        await LoadHints(caseFile, ct) is { Dismissal: { } dismissal } found
        && found.Hints.Where(hint => hint.Reached && dismissal.Covers(hint)).Select(hint => hint.Working).ToList() is [_, ..] reached
            ? $"案卷记载已达到入罪标准（{string.Join('；', reached)}），承办人认定不涉嫌犯罪：{Passages.WithFullStop(dismissal.Reason)}"
            : null;

    /// <summary>Whether the results of a closed case have come to reach a threshold, and nobody has answered that hint.</summary>
    public async Task<bool> IsReachedAfterClosing(Case caseFile, CancellationToken ct) =>
        caseFile is { State: CaseState.Closed, Results: not null } && await DescribeReachedHints(caseFile, ct) is not null;

    public async Task<OpenHint?> FindOpenHint(Case caseFile, CancellationToken ct)
    {
        var caseHints = await LoadHints(caseFile, ct);
        if (caseHints.Open.Count == 0)
            return null;
        var working = string.Join("；", caseHints.OpenHints().Select(hint => hint.Working));
        if (caseHints.AwaitsApproval)
            return new(
                "批准不移送涉嫌犯罪",
                "approveNoCrime",
                ByHead: true,
                $"本案有涉嫌犯罪的提示：{working}。承办人认定不涉嫌犯罪，尚未经局领导批准。理由：{Passages.WithFullStop(caseHints.Dismissal!.Reason)}"
            );
        var openText = $"本案有涉嫌犯罪的提示尚未处理：{working}。";
        var optionsText =
            $"如涉嫌犯罪，请{(caseFile.State == CaseState.Filing ? "先立案，再" : "")}“提请移送涉嫌犯罪”；如不涉嫌，请“认定不涉嫌犯罪”，报局领导批准。";
        return caseHints.OpenHints().Any(hint => hint.Reached) ? new("提请移送涉嫌犯罪", "proposeCrimeTransfer", ByHead: false, openText + optionsText)
            : caseHints.Figures is null ? new("核对是否涉嫌犯罪", "enterCrimeFigures", ByHead: false, $"{openText}请先“核对是否涉嫌犯罪”。{optionsText}")
            : new("认定是否涉嫌犯罪", "dismissCrimeHints", ByHead: false, openText + optionsText);
    }

    // Where hints point to several crimes, the form begins with the first.
    private static CrimeCharge? SuggestCharge(List<CrimeHint> hints, CrimeTriggers rules, string document)
    {
        var relevantHints = hints.FindAll(hint => hints.Exists(any => any.Reached) ? hint.Reached : hint.Standing == HintStanding.Unknown);
        var crimes = rules
            .Triggers.Where(trigger => relevantHints.Exists(hint => hint.Code == trigger.Code))
            .GroupBy(trigger => (trigger.Charge, trigger.Article));
        if (crimes.FirstOrDefault() is not { } crime)
            return null;
        var clauses = string.Join('、', crime.Select(trigger => trigger.Clause).Distinct());
        return new(crime.Key.Charge, $"{crime.Key.Article}、{document.Split('（')[^1].TrimEnd('）')}{clauses}");
    }

    /// <summary>Loads the case's check row for editing, or adds a new one.</summary>
    public async Task<CrimeCheck> FindOrAddCheck(Case caseFile, CancellationToken ct) =>
        await db.Set<CrimeCheck>().SingleOrDefaultAsync(each => each.CaseId == caseFile.Id, ct) ?? db.Add(new CrimeCheck { CaseId = caseFile.Id }).Entity;

    private async Task<CrimeFacts> LoadFacts(Case caseFile, CrimeTriggers rules, CrimeFigures figures, CancellationToken ct)
    {
        List<DischargedValue> values =
        [
            .. from each in await results.List(caseFile, ct)
            let verdict = each.Measurement.Verdict
            where verdict is { Compared: not null, Limit: not null }
            select new DischargedValue(each.Measurement.Factor, each.Measurement.FactorName, verdict.Compared!.Value, verdict.Limit!.Upper),
        ];
        var clue = await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseFile.ClueId, ct);
        if (clue is { FactorCode: { } factor } && !await results.ReplacesFigure(caseFile, clue, ct))
            values.Add(new(factor, "", clue.FactValue ?? 0, clue.FactValue is null ? 0 : clue.FactLimit ?? 0));
        // Only their days are used, so penalties of other areas and sealed ones count too.
        var otherCases = await db.Set<Case>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(other => other.EnterpriseId != null && other.EnterpriseId == caseFile.EnterpriseId && other.Id != caseFile.Id)
            .ToListAsync(ct);
        // The list of key units is long, and only one trigger asks for it.
        var needsKeyUnit =
            figures.Tampered
            || rules.Triggers.Any(each => each.Measure == CrimeMeasure.Tampering && caseFile.Violations().Any(one => each.Causes!.Contains(one.CauseCode)));
        return new(
            caseFile.CauseCode,
            caseFile.ActTo,
            values,
            needsKeyUnit && caseFile.EnterpriseId is { } enterprise && await sources.IsKeyUnit(enterprise, ct),
            [.. otherCases.Select(other => other.FirstDecision()).Where(decision => decision is { NoPenalty: false }).Select(decision => decision!.On)]
        )
        {
            PermitClass =
                needsKeyUnit && caseFile.EnterpriseId is { } id && await entries.ListValid("permit", division: null, id, caseFile.ActTo, ct) is [var permit, ..]
                    ? UserInput.Optional(permit.Answers.GetValueOrDefault("level"))
                    : null,
        };
    }
}
