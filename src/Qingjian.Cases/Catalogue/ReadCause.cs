using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Catalogue;

/// <summary>The page of one cause: one of its versions, compared with the legal texts.</summary>
internal sealed class ReadCause(MattersDb db, Rulebook book, CauseReader reader, Workflow<CauseDraft> workflow, IInstallationArea area)
{
    /// <param name="Shown">The number of the version shown, or 0 for the shipped one; null for the cause currently in force.</param>
    /// <param name="Edition">What the version in force is called.</param>
    /// <param name="Shipped">The program comes with a cause of this code.</param>
    /// <param name="Versions">The bureau's versions, with the open draft last.</param>
    /// <param name="Released">What releases have corrected in the shipped cause since the bureau's version replaced it.</param>
    /// <param name="Enacting">Whether the last version is confirmed but not yet in force.</param>
    /// <param name="Keeps">The caller may write drafts.</param>
    /// <param name="Refused">Why the caller, although a lawyer, may not write drafts.</param>
    /// <param name="Next">What the caller may do with the draft, where that is shown.</param>
    internal sealed record Answer(
        CauseEntry Entry,
        CauseReading Reading,
        int? Shown,
        string Edition,
        bool Shipped,
        IReadOnlyList<Edition> Versions,
        IReadOnlyList<CauseChange> Released,
        bool Enacting,
        bool Keeps,
        string? Refused,
        IReadOnlyList<StepView> Steps,
        IReadOnlyList<NextAction> Next,
        Choices Choices
    );

    /// <param name="Version">To be sent back with an action.</param>
    internal sealed record Edition(
        string Id,
        int Number,
        CauseDraftState State,
        string DraftedByName,
        string? ConfirmedByName,
        string Reason,
        DateTimeOffset SavedAt,
        DateTimeOffset MovedAt,
        long Version
    );

    /// <summary>What the form offers.</summary>
    internal sealed record Choices(IReadOnlyDictionary<string, string> Elements, IReadOnlyDictionary<string, string> Regimes, IReadOnlyList<string> Penalties);

    /// <param name="code">The cause's code.</param>
    /// <param name="number">A version number, or 0 for the shipped one. By default, those who work on an open draft get the draft, and others get the cause in
    /// force.</param>
    public static async Task<Outcome<Answer>> Handle(string code, int? number, ReadCause read, CancellationToken ct) =>
        await read.BuildAnswer(code, number, ct) is { } answer ? answer : Refusal.NotFound;

    public async Task<Answer?> BuildAnswer(string code, int? number, CancellationToken ct)
    {
        var catalogue = book.Causes(db.Today);
        var (inForce, shipped) = (catalogue.FindEntry(code), catalogue.FindShipped(code));
        var all = await db.Set<CauseDraft>().AsNoTracking().Where(each => each.Code == code).ToListAsync(ct);
        var versions = all.Where(each => each.State != CauseDraftState.Withdrawn).OrderBy(each => each.Number).ToList();
        var (open, last) = (versions.Find(each => each.IsOpen()), versions.FindLast(each => !each.IsOpen()));
        var (isLawyer, areaRefusal) = (db.Caller.May(Permission.ConfirmRules), await area.CheckMayEditCauses(ct));
        var worksOnDraft = areaRefusal is null && (isLawyer || (db.Caller.May(Permission.DecideCases) && open?.State == CauseDraftState.Waiting));
        var shownVersion =
            number is not null ? versions.Find(each => each.Number == number)
            : inForce is null ? open ?? last
            : worksOnDraft ? open
            : null;
        if (
            (
                shownVersion?.ReadEntry()
                ?? (
                    number is null ? inForce
                    : number == 0 ? shipped
                    : null
                )
            )
            is not { } entry
        )
            return null;
        return new(
            entry,
            await reader.BuildReading(entry, shownVersion, ct),
            shownVersion?.Number ?? number,
            ListCauses.EditionOf(last, inForce, shipped),
            shipped is not null,
            versions.ConvertAll(each => new Edition(
                each.Id,
                each.Number,
                each.State,
                each.DraftedByName,
                each.ConfirmedByName,
                each.Reason,
                each.SavedAt,
                each.MovedAt,
                each.Version
            )),
            CauseVersions.ListReleaseChanges(last, shipped),
            last is not null && book.Rules.All(rule => rule.Path != CauseDraft.PathOf(code, last.Number)),
            isLawyer && areaRefusal is null,
            isLawyer ? areaRefusal?.Message : null,
            await db.Steps.AsNoTracking().ToHistory(all.ConvertAll(each => each.Id)).ToListAsync(ct),
            shownVersion is null ? [] : await workflow.NextActions(shownVersion, ct),
            new(CauseChanges.Elements, CauseChanges.Regimes, FurtherPenalty.Known)
        );
    }
}
