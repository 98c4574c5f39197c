using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Targeting;

/// <summary>转为线索: a person judges one hit to be worth a visit, whatever the combined score says.</summary>
internal static class ClueFromHit
{
    internal sealed record Request([FormField("理由", MaxLength = 1000, Hint = "看了什么，为什么值得到现场核查")] string Reason);

    /// <param name="Clues">The clues based on the hit, the latest first.</param>
    /// <param name="Blocked">Why no clue can be made from the hit now; null if one can.</param>
    internal sealed record OfHit(IReadOnlyList<ModelClue> Clues, string? Blocked);

    public static async Task<Outcome<OfHit>> Read(string id, MattersDb db, IModelHits hits, ModelClues clues, CancellationToken ct)
    {
        if (await hits.Find(id, ct) is not { } hit)
            return Refusal.NotFound;
        var known = await CluesOf(hit, db, clues, ct);
        return new OfHit(known, Guard(hit, known)?.Message);
    }

    public static async Task<Outcome<RegisterClue.Answer>> Handle(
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
        if ((Guard(hit, await CluesOf(hit, db, clues, ct)) ?? FormFields.Validate(request)) is { } why)
            return why;
        var what = await Raised.From(sources, hit.Hit.EnterpriseId, hit.OutletId, hit.Division, ct);
        var clue = await entry.Make(
            what with
            {
                SourceSubcode = ModelClues.Subcode,
                FoundAt = db.Now,
                HitId = id,
                FactFrom = hit.From,
                FactTo = hit.Hit.To,
                Content =
                    $"{what.OutletName}{FindingTitle.Of(hit.FactorName, hit.Hit.Name)}（{BeijingTime.ClockOf(hit.From):M月d日H时}起，{hit.Say}）。"
                    + $"{request.Reason.Trim().TrimEnd('。')}。这是线索，不是违法结论，请现场核实。",
            },
            ct
        );
        // Taking the clue's number waited for any concurrent creation of a clue, so the check is repeated.
        if (Guard(hit, await CluesOf(hit, db, clues, ct)) is { } meanwhile)
        {
            await db.DiscardChanges();
            return meanwhile;
        }
        await entry.Keep(clue, ct);
        return new RegisterClue.Answer(clue.Id, clue.Number);
    }

    private static async Task<List<ModelClue>> CluesOf(ToldHit hit, MattersDb db, ModelClues clues, CancellationToken ct) =>
        (await clues.Among(db.Clues.Where(clue => clue.OutletId == hit.OutletId), ct)).FindAll(clue => clue.Hits.Any(each => each.HitId == hit.Hit.Id));

    private static Refusal? Guard(ToldHit hit, List<ModelClue> known) =>
        known.Find(clue => clue.Verdict is ModelVerdict.Pending) is { } open ? Refusal.Of("hit-in-clue", $"这项发现已在{open.Number}中，请在该线索中办理。")
        // A second clue would count the same visit's find twice. A hit that has continued since then may become a clue again.
        : known.Find(clue => clue.Found is not null && clue.RegisteredAt >= hit.Hit.To) is { } seen
            ? Refusal.Of("hit-answered", $"这项发现已在{seen.Number}中到现场核查过。有新的情况，请另行登记线索。")
        : hit.Counts ? null
        : Refusal.Of("hit-ended", "这项发现已经搁置或者不再成立。搁置的，请先恢复再转为线索。");
}
