using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>作出处罚决定 (DOC25), after every wait and review the case needs.</summary>
[Issues("DOC25", "DOC28")]
internal sealed class DecideCase(CaseOffice office, CaseLaw law, PaperTrust trust, Mandates mandates) : ActOnCase<DecideCase.Request>(office)
{
    /// <param name="Fine">A lower fine than told, in yuan; null keeps the notice's amount.</param>
    /// <param name="Reason">Required when the penalty differs from the notice, and printed only then.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Strict">Refuses a penalty without a kind that the article orders. Without it the file shows that as missing.</param>
    internal sealed record Request(decimal? Fine, string? Reason, long Version, bool Strict = false) : IAsk
    {
        /// <summary>Each argument of the party at the hearing, with the answer. Without them the decision quotes the record.</summary>
        public IReadOnlyList<ArgumentFinding>? HearingFindings { get; init; }

        /// <summary>Of several violations: the fine for each in yuan, in their order; null keeps what was told.</summary>
        public IReadOnlyList<decimal?>? Fines { get; init; }
    }

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        var file = work.Case;
        return CaseGuards.Window(file, await work.Clocks.Latest(file.Id, "statement", work.Stop), work.Today)
            ?? (work.Strict ? CaseGuards.Empty(file.Notice!.Penalty) : null)
            ?? CaseGuards.Decision(file, Binding(file.Notice!.Penalty, work.Strict), law.Threshold(file.Division, work.Today))
            ?? law.Overtaken(file, work.Today)
            ?? await work.HeldBack(file.Notice!.Penalty)
            ?? await trust.Unconfirmed(file, work.Stop);
    }

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, told) = (work.Case, work.Case.Notice!);
        if (!ProposedFines.Decided(told.Penalty, request.Fine, request.Fines).Try(out var penalty, out var why))
            return why;
        var reason = request.Reason?.Trim() ?? "";
        if (penalty.Fine != told.Penalty.Fine && reason.Length == 0)
            return Refusal.OfField("required", "reason", "决定的数额与告知不一致的，须写明理由。");
        if (CaseGuards.Heavier(penalty, told.Penalty))
            return Refusal.Of(
                "heavier-than-notice",
                "拟作的处罚重于事先告知的处罚。不得因陈述申辩加重处罚（行政处罚法第四十五条）；依据新的事实加重的，应退回调查并重新告知。"
            );
        if (file.Daily is { } daily && await daily.Undecidable(work, penalty.Fine) is { } unfounded)
            return unfounded;
        if (file.RefusedForOne(one => BelowRange(one, penalty.FineFor(one.Number), told.Penalty.FineFor(one.Number))) is { } under)
            return under;
        if (law.Unlawful(file, penalty, work.Strict, "fine", work.Today) is { } unlawful)
            return unlawful;
        if ((request.Strict || work.Strict) && await mandates.Unmet(work, penalty) is { } ordered)
            return ordered;
        var evidence = await work.Evidence();
        if (CaseGuards.Anew(file, evidence, penalty) is { } same)
            return same;
        var answers = request.HearingFindings ?? [];
        if (answers.Count > 0 && file.Hearing is not { RecordedAt: not null, PartyAbsent: false })
            return Refusal.OfField("no-hearing", "hearingFindings", "本案没有举行听证，不填对听证意见的答复。");
        if (CaseGuards.Unreasoned(answers, "hearingFindings") is { } unreasoned)
            return unreasoned;
        var heard = await PartyHeard.Of(work, answers);
        // A referral that was told may have been forgone since.
        if (penalty.Referred is not null)
            penalty = OrderedPenalties.WithReferred(law, file, penalty, work.Today);
        var spared = OrderedPenalties.Spared(law, file, penalty, work.Today);
        var paper = await work.Issue(file.Daily is null ? "DOC25" : "DOC28", _ =>
            [.. PenaltyDecision.Blocks(file, evidence, penalty, reason, heard, work.Limits, work.Today, spared), .. file.Daily?.Annex() ?? []]
        );
        await work.Decide(new Decision(penalty, false, reason, paper.Number!, paper.Id, work.Today, work.Caller.Name, work.Now));
        work.Say($"作出处罚决定 {paper.Number}：{CaseText.PenaltyLine(penalty)}", request.Reason);
        return null;
    }

    // A discussion for what another body decides is asked only of a caller who wants all guards.
    private static Penalty Binding(Penalty told, bool strict) => strict ? told : told with { Referred = null };

    private static Refusal? BelowRange(Violation one, decimal? fine, decimal? told) =>
        fine < told && (fine <= 0 || fine < one.Law?.Range()?.Min)
            ? Refusal.OfField("fine-under", "fine", "罚款低于法定最低额的属于减轻处罚，须重新裁量（行政处罚法第32条，评查细则第12项）。请退回调查。")
            : null;
}
