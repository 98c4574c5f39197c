using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Targeting;

/// <summary>转为线索: a person judges one hit to be worth a visit, whatever the combined score says.</summary>
internal static class ClueFromHit
{
    internal sealed record Request([FormField("理由", MaxLength = 1000, Hint = "研判情况和建议现场核查的理由")] string Reason);

    internal sealed record Answer(string Id, string Number);

    /// <param name="Clues">The clues based on the hit, the latest first.</param>
    /// <param name="Blocked">Why no clue can be made from the hit now; null if one can.</param>
    internal sealed record HitClues(IReadOnlyList<ModelClue> Clues, string? Blocked);

    public static async Task<Outcome<HitClues>> Read(string id, MattersDb db, IModelHits hits, ModelClues clues, CancellationToken ct)
    {
        if (await hits.Find(id, ct) is not { } hit)
            return Refusal.NotFound;
        var existingClues = await ListClues(hit, db, clues, ct);
        return new HitClues(existingClues, Guard(hit, existingClues)?.Message);
    }

    public static async Task<Outcome<Answer>> Handle(
        string id,
        Request request,
        MattersDb db,
        IModelHits hits,
        ModelClues clues,
        ISources sources,
        EnterClue entry,
        CancellationToken ct
    )
    {
        if (await hits.Find(id, ct) is not { } hit)
            return Refusal.NotFound;
        if ((Guard(hit, await ListClues(hit, db, clues, ct)) ?? FormFields.Validate(request)) is { } why)
            return why;
        var baseClue = await RaisedClues.BuildBaseClue(sources, hit.Hit.EnterpriseId, hit.OutletId, hit.Division, ct);
        var clue = await entry.Make(
            baseClue with
            {
                SourceSubcode = ModelClues.Subcode,
                FoundAt = db.Now,
                HitId = id,
                FactFrom = hit.From,
                FactTo = hit.Hit.To,
                Content =
                    $"{baseClue.OutletName}{FindingTitle.Format(hit.FactorName, hit.Hit.Name)}（{BeijingTime.ClockOf(hit.From):M月d日H时}起，{hit.Say}）。"
                    + $"{request.Reason.Trim().TrimEnd('。')}。这是线索，不是违法结论，请现场核实。",
            },
            ct
        );
        // Taking the clue's number waited for any concurrent creation of a clue, so the check is repeated.
        if (Guard(hit, await ListClues(hit, db, clues, ct)) is { } meanwhile)
        {
            await db.DiscardChanges();
            return meanwhile;
        }
        await entry.Save(clue, ct);
        return new Answer(clue.Id, clue.Number);
    }

    private static async Task<List<ModelClue>> ListClues(HitDetails hit, MattersDb db, ModelClues clues, CancellationToken ct) =>
        (await clues.LoadModelClues(db.Clues.Where(clue => clue.OutletId == hit.OutletId), ct)).FindAll(clue =>
            clue.Hits.Any(each => each.HitId == hit.Hit.Id)
        );

    private static Refusal? Guard(HitDetails hit, List<ModelClue> existingClues) =>
        existingClues.Find(clue => clue.Verdict is ModelVerdict.Pending) is { } open
            ? Refusal.Of("hit-in-clue", $"该项发现已在{open.Number}中，请在该线索中办理。")
        // A second clue would count the same visit's find twice. A hit that has continued since then may become a clue again.
        : existingClues.Find(clue => clue.Found is not null && clue.RegisteredAt >= hit.Hit.To) is { } answeredClue
            ? Refusal.Of("hit-answered", $"该项发现已在{answeredClue.Number}中到现场核查过。如有新情况，请另行登记线索。")
        : hit.Counts ? null
        : Refusal.Of("hit-ended", "该项发现已经搁置或不再成立。如已搁置，请先恢复再转为线索。");
}
