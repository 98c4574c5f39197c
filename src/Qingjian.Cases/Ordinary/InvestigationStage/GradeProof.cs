using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>A grade that differs from what the file shows needs evidence of its own and legal review, and no grade outlasts the facts that it was given
/// for.</summary>
internal static class GradeProof
{
    private const string Article = "生态环境行政处罚办法第四十一条";

    public static readonly Rule<(FineAssessment Assessment, IReadOnlyList<CaseEvidence> Evidence)> Proven = new(
        "factor-unproven",
        "与案卷记载不同的裁量档次，有能够证明该档次的证据",
        Article,
        it => ListDepartures(it.Assessment).Select(each => CheckEvidence(each.Choice, each.Fact, it.Evidence)).OfType<string>().FirstOrDefault()
    );

    public static readonly Rule<Proposal>[] ReportRules =
    [
        new Rule<Violation>("assessment-stale", "裁量以后，违法行为的持续时间没有变更", Article, one =>
            one.Assessment is { } assessment
            && assessment.Known.FirstOrDefault(fact => fact.Fact == KnownFact.Days) is { } days
            && days.Value != one.ActTo.DayNumber - one.ActFrom.DayNumber + 1
            && assessment.Choices.Any(choice => choice.Source == days.Said)
                ? $"裁量时按“{days.Said}”计算，此后起止日期已经变更。请重新“裁量”。"
                : null
        ).ForEach<Proposal>(ListFined),
        new(Proven.Code, Proven.Condition, Article, async it =>
        {
            var evidence = await it.Work.LoadEvidence();
            return ListFined(it).Select(each => Proven.CheckNow((each.One.Assessment!, evidence))).OfType<Refusal>().FirstOrDefault();
        }),
    ];

    public static IEnumerable<string> ListDoubts(Proposal it) =>
        from each in ListFined(it)
        from departure in ListDepartures(each.One.Assessment!)
        select $"{each.Label}“{departure.Choice.FactorName}”选了“{departure.Choice.OptionText}”，而案卷记载{departure.Choice.Source}。请核对所附的证据。";

    private static IEnumerable<(Violation One, string Label)> ListFined(Proposal it) =>
        it.Case.EachViolation().Where(each => each.Item1.Assessment is not null && it.Penalty.FineFor(each.Item1.Number) is not null);

    // The source of a grade that follows the file is the known fact itself; that of any other grade adds the grade that the fact gives. Of grades that add
    // up, one may follow the file while the others say more.
    private static IEnumerable<(FactorChoice Choice, Known Fact)> ListDepartures(FineAssessment assessment) =>
        from choice in assessment.Choices
        from fact in assessment.Known
        where choice.Source?.StartsWith($"{fact.Said}，", StringComparison.Ordinal) == true
        where !assessment.Choices.Any(other => other.FactorId == choice.FactorId && other.Source == fact.Said)
        select (choice, fact);

    private static string? CheckEvidence(FactorChoice choice, Known fact, IReadOnlyList<CaseEvidence> evidence)
    {
        var pieces = evidence.Where(piece => choice.EvidenceIds.Contains(piece.Id) && piece.Point != ProofPoint.Party).ToList();
        var conflict = $"“{choice.FactorName}”与案卷不符：案卷记载{choice.Source}。";
        if (fact.Fact == KnownFact.Repeats && !pieces.Exists(ShowsEarlierOffence))
            return $"{conflict}如另有违法记录，请将当时的决定书登记为书证，并在裁量时选择。";
        return pieces.Count == 0 ? $"{conflict}所选的证据已被排除，或只证明当事人的身份，请重新“裁量”。" : null;
    }

    private static bool ShowsEarlierOffence(CaseEvidence piece) =>
        piece.Origin is "earlier" or "paper" || (piece is { Origin: "file", Kind: EvidenceKind.Documentary } && !piece.CameWithClue());
}
