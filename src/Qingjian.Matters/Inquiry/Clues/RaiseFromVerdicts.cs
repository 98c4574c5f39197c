using Qingjian.Judgement.Exceedance;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>转为线索: exceedances that were judged too late for an order, such as those of an imported month, become one clue for each outlet and factor.</summary>
internal static class RaiseFromVerdicts
{
    private const int MaxVerdicts = 1_000;

    internal sealed record Request(IReadOnlyList<string> VerdictIds);

    /// <param name="Skipped">The number of verdicts that are not a standing exceedance, or that already belong to an order or a clue.</param>
    internal sealed record Answer(IReadOnlyList<RaisedClue> Clues, int Skipped);

    internal sealed record RaisedClue(string Id, string Number, string Target);

    public static void Map(RouteGroupBuilder clues) =>
        clues.MapPost("/from-verdicts", Handle).Requires(Permission.CheckOrders).WithSummary("把没有督办单的超标判定转为线索");

    private static async Task<Outcome<Answer>> Handle(
        Request request,
        MattersDb db,
        ISources sources,
        IExceedances exceedances,
        ImportedEvidence imported,
        EnterClue entry,
        CancellationToken ct
    )
    {
        if (request.VerdictIds.Count is 0 or > MaxVerdicts)
            return Refusal.OfField("verdicts-many", "verdictIds", $"请选择1至{MaxVerdicts}项判定。");
        var cards = await exceedances.ListCards(request.VerdictIds, ct);
        var outlets = cards.Select(card => card.OutletId).Distinct().ToList();
        var usedVerdictIds = (
            await db
                .Clues.EvenWithheld()
                .Where(clue => outlets.Contains(clue.OutletId!) && clue.State != ClueState.Dismissed)
                .Select(clue => clue.VerdictIds)
                .ToListAsync(ct)
        )
            .SelectMany(ids => ids)
            .ToHashSet();
        var eligibleCards = cards.Where(card => card is { Exceeded: true, Stands: true, OrderNumber: null } && !usedVerdictIds.Contains(card.Id)).ToList();
        if (eligibleCards.Count == 0)
            return Refusal.Of("no-exceedance", "所选的判定不是仍然成立的超标，或已经有督办单、线索。如有督办单，请在督办单上核实。");
        var raised = new List<RaisedClue>();
        foreach (var cardGroup in eligibleCards.GroupBy(card => (card.OutletId, card.Factor)))
        {
            var gravest = cardGroup.MaxBy(card => card.Value)!;
            var newClue = await RaisedClues.BuildBaseClue(sources, gravest.EnterpriseId, gravest.OutletId, gravest.Division, ct) with
            {
                FoundAt = db.Now,
                VerdictIds = [.. cardGroup.Select(card => card.Id)],
                Content = Exceedances.JoinSentences(cardGroup.Select(card => card.Sentence)),
                FactorCode = gravest.Factor,
                FactFrom = cardGroup.Min(card => card.From),
                FactTo = cardGroup.Max(card => card.To),
                FactValue = gravest.Value,
                FactLimit = gravest.Limit,
            };
            var clue = await entry.Register(await imported.AttachFiles(newClue, ct), ct);
            raised.Add(new(clue.Id, clue.Number, clue.Target));
        }
        return new Answer(raised, request.VerdictIds.Distinct().Count() - eligibleCards.Count);
    }
}
