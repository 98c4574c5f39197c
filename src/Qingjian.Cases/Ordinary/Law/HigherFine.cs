using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A cause that the officers gave up while the same act stayed in the case under another cause.</summary>
/// <param name="Article">The article that punishes it.</param>
/// <param name="MaxFine">Its highest fine.</param>
internal sealed record SetAsideCause(string Code, string Name, string Article, Money MaxFine, DateOnly ActFrom, DateOnly ActTo)
{
    /// <summary>Why the act does not fall under it; null until a report says so.</summary>
    public string? Reason { get; init; }
}

/// <summary>An act that breaks several provisions is fined under the one with the highest fine (处罚法 art 29).</summary>
internal static class HigherFine
{
    public const string Label = "不适用罚款较高的规定的理由";
    public const string Article = "行政处罚法第二十九条";

    public static readonly Rule<Proposal> Applied = new("higher-fine", "同一违法行为符合多个罚则的，按罚款数额高的规定处罚", Article, it =>
        ListHigher(it).Find(each => each.Reason is null) is { } higher
            ? $"同一行为曾按“{higher.Name}”认定，{higher.Article}的罚款更高（最高{higher.MaxFine}元），应当按罚款高的规定处罚（{Article}）。"
                + $"请改按该案由处罚；如该案由不成立，请填写{Label}。"
            : null
    )
    {
        Field = "lowerFine",
    };

    /// <summary>Remembers the cause of a violation that is withdrawn or replaced, if its highest fine is known.</summary>
    public static void RecordSetAside(CaseWork work, Violation one)
    {
        var caseFile = work.Case;
        var basis = one.Law?.Chosen ?? FindOrdinaryTier(work.Law.ListCandidates(caseFile, one, work.Today), caseFile.Party);
        if (basis?.Range(one.Law?.Counted)?.Max is not { } maxFine)
            return;
        SetAsideCause cause = new(one.CauseCode, one.ShortName(), basis.PenaltyLaw, maxFine, one.ActFrom, one.ActTo);
        caseFile.Filing = caseFile.Filing with { SetAside = [.. caseFile.Filing.SetAside.Where(each => each.Code != cause.Code), cause] };
    }

    /// <summary>Remembers the former cause of a violation that had a basis and keeps its facts under another cause.</summary>
    public static void RecordReplaced(CaseWork work, Violation? before, Violation after)
    {
        if (before is { Law: not null } && before.CauseCode != after.CauseCode && OneFine.HasSimilarFacts(before.Facts, after.Facts))
            RecordSetAside(work, before);
    }

    /// <summary>Stores the reason of a report for each cause with a higher fine that was set aside.</summary>
    public static void RecordReason(Proposal it, string? typed)
    {
        var (filing, higher) = (it.Case.Filing, ListHigher(it));
        if (higher.Count > 0 && UserInput.Optional(typed) is { } reason)
            it.Case.Filing = filing with { SetAside = [.. filing.SetAside.Select(each => higher.Contains(each) ? each with { Reason = reason } : each)] };
    }

    /// <summary>The reasons as sentences of the report.</summary>
    public static IEnumerable<string> DescribeReasons(Case caseFile, Penalty penalty) =>
        from cause in ListHigher(caseFile, penalty)
        where cause.Reason is not null
        select $"不按“{cause.Name}”（{cause.Article}）处罚的理由：{Passages.WithFullStop(cause.Reason!)}";

    public static IEnumerable<string> ListDoubts(Proposal it, Rulebook book) =>
        [
            .. DescribeReasons(it.Case, it.Penalty).Select(said => $"同一行为未按罚款较高的规定处罚。{said}"),
            .. from one in it.Case.Party.Post is null ? ListFined(it.Case, it.Penalty) : []
            let other = FindBetterFit(book, it.Work.Law, one.Facts, one.ActTo, it.Case.Party, it.Case.Division)
            where other?.Range(null)?.Max > one.Law!.MaxFine() && it.Case.Violations().All(each => each.CauseCode != other!.Code)
            where it.Case.Filing.SetAside.All(each => each.Code != other!.Code)
            select it.Case.PrefixViolation(one.Number, $"案情也符合“{other!.Name}”，{other.PenaltyLaw}的罚款更高。请核对是否应当按该条处罚。"),
        ];

    /// <summary>The ordinary tier of the cause that the facts clearly fit best and name in its own words; null where they point to none.</summary>
    public static LawCandidate? FindBetterFit(Rulebook book, CaseLaw law, string facts, DateOnly actTo, Party party, string division) =>
        book.Causes(actTo).ForDivision(division).Search(facts, "", actTo) is [{ Sure: true, Row: { NeedsAssignment: false } row }, ..]
        && row.Entry.Words.Any(phrase => phrase.Split(' ').All(facts.Contains))
            ? FindOrdinaryTier(law.ListCandidates(row.Code, actTo, actTo, division).Where(each => each.Row() == row.Key), party)
            : null;

    private static LawCandidate? FindOrdinaryTier(IEnumerable<LawCandidate> candidates, Party party) =>
        candidates.FirstOrDefault(each => each.InForceOnActDay && each.GetTier().If is null && each.FitsParty(party));

    private static List<Violation> ListFined(Case caseFile, Penalty penalty) =>
        [.. caseFile.PunishedViolations(penalty).Where(one => one.Law is not null && penalty.FineFor(one.Number) is not null)];

    private static List<SetAsideCause> ListHigher(Proposal it) => ListHigher(it.Case, it.Penalty);

    private static List<SetAsideCause> ListHigher(Case caseFile, Penalty penalty) =>
        [
            .. from cause in caseFile.Filing.SetAside
            let rivals = ListFined(caseFile, penalty).FindAll(one => one.ActFrom <= cause.ActTo && one.ActTo >= cause.ActFrom)
            where rivals.Count > 0 && rivals.TrueForAll(one => (one.IsTyped() || one.CauseCode != cause.Code) && one.Law!.MaxFine() < cause.MaxFine)
            select cause,
        ];
}
