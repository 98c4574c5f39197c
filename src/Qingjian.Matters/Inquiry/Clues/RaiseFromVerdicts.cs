using Qingjian.Judgement.Exceedance;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>转为线索: exceedances that were judged too late for an order, such as those of an imported month, become one clue for each outlet and factor.</summary>
internal static class RaiseFromVerdicts
{
    private const int Max = 1_000;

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
        if (request.VerdictIds.Count is 0 or > Max)
            return Refusal.OfField("verdicts-many", "verdictIds", $"请选择1至{Max}项判定。");
        var cards = await exceedances.Of(request.VerdictIds, ct);
        var outlets = cards.Select(card => card.OutletId).Distinct().ToList();
        var taken = (
            await db
                .Clues.EvenWithheld()
                .Where(clue => outlets.Contains(clue.OutletId!) && clue.State != ClueState.Dismissed)
                .Select(clue => clue.VerdictIds)
                .ToListAsync(ct)
        )
            .SelectMany(ids => ids)
            .ToHashSet();
        var free = cards.Where(card => card is { Exceeded: true, Stands: true, OrderNumber: null } && !taken.Contains(card.Id)).ToList();
        if (free.Count == 0)
            return Refusal.Of("no-exceedance", "所选的判定不是仍然成立的超标，或者已经有督办单、线索。有督办单的，请在督办单上核实。");
        var raised = new List<RaisedClue>();
        foreach (var same in free.GroupBy(card => (card.OutletId, card.Factor)))
        {
            var gravest = same.MaxBy(card => card.Value)!;
            var what = await Raised.From(sources, gravest.EnterpriseId, gravest.OutletId, gravest.Division, ct) with
            {
                FoundAt = db.Now,
                VerdictIds = [.. same.Select(card => card.Id)],
                Content = Exceedances.Together(same.Select(card => card.Sentence)),
                FactorCode = gravest.Factor,
                FactFrom = same.Min(card => card.From),
                FactTo = same.Max(card => card.To),
                FactValue = gravest.Value,
                FactLimit = gravest.Limit,
            };
            var clue = await entry.Enter(await imported.With(what, ct), ct);
            raised.Add(new(clue.Id, clue.Number, clue.Target));
        }
        return new Answer(raised, request.VerdictIds.Distinct().Count() - free.Count);
    }
}
