using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Another case, penalty or violation of the same party that may be about the same act.</summary>
/// <param name="Said">A description of the other matter, as far as the caller may know it.</param>
/// <param name="Path">Its page; null where the caller may not read it.</param>
/// <param name="Sure">It has the same cause or facts on some of the same days. Otherwise its cause, facts, days or party are only alike.</param>
internal sealed record SameAct(string Said, string? Path, bool Sure)
{
    internal string Id { get; init; } = "";

    /// <summary>Whether it happened at the same place.</summary>
    internal bool AtSamePlace { get; init; }

    /// <summary>Whether its facts and its place are written in the same words.</summary>
    internal bool Identical { get; init; }
}

/// <summary>The reason why a case concerns a different act from a <see cref="SameAct"/>.</summary>
/// <param name="Id">The other case or penalty; or the causes of two violations of this case.</param>
/// <param name="Sure">As <see cref="SameAct.Sure"/>.</param>
internal sealed record AnotherAct(string Id, bool Sure, string Reason, string ByName);

/// <summary>一事不再罚 (处罚法 art 29): a party is fined only once for one act, regardless of the clue, procedure or bureau involved.</summary>
internal sealed partial class OneFine(MattersDb db, Rulebook book, ISpotPenaltyCases standIns)
{
    public const string Label = "不是同一违法行为的理由";
    private const string Article = "行政处罚法第二十九条";

    // An imported decision has only the day on which its act was found, and a penalty on the spot that of its decision. This project set both numbers.
    private const int ImportedDays = 180,
        SpotDays = 30;

    // Facts are alike where they share this much of their pairs of characters. This project set the number.
    private const double MinSharedPairs = 0.8;

    private static readonly CaseState[] DroppedStates = [CaseState.NotFiled, CaseState.FilingRevoked, CaseState.Terminated];

    /// <summary>The rules about likely duplicates that nobody has explained.</summary>
    public static readonly Rule<IReadOnlyList<SameAct>>[] Rules =
    [
        new("act-twice", "同一当事人的同一违法行为没有另案罚款", Article, all => DescribeDuplicates(all.Where(each => each.Sure))) { Field = "anotherAct" },
        new("act-maybe-twice", "同一当事人同一时段另有相近案由的，写明不是同一违法行为的理由", Article, DescribeDuplicates) { Field = "anotherAct" },
    ];

    [GeneratedRegex("股份|有限|责任|公司|[省市县区()]")]
    private static partial Regex LeftOutOfNames { get; }

    [GeneratedRegex(@"[0-9]+[年月日时分]|[^\u4e00-\u9fff0-9]|当事人|你单位|该单位|该公司|的")]
    private static partial Regex LeftOutOfFacts { get; }

    /// <summary>Refuses an act that another case of the thread already covers. The clues of one thread concern the same place, so no explanation is
    /// accepted.</summary>
    /// <param name="caseId">The case in which the act is being recorded; null before the case exists.</param>
    public static async Task<Refusal?> CheckNotHandledTwice(MattersDb db, string threadId, Violation one, string? caseId, CancellationToken ct)
    {
        var cases = await db.Set<Case>().AsNoTracking().Where(c => c.ThreadId == threadId && !DroppedStates.Contains(c.State)).ToListAsync(ct);
        // A firm and each of its responsible persons answer for the act once each.
        var ownParty = cases.Find(caseFile => caseFile.Id == caseId)?.Party;
        cases.RemoveAll(caseFile => ownParty?.Post is null ? caseFile.Party.Post is not null : !caseFile.Party.IsSamePerson(ownParty));
        return
            cases.Find(caseFile => caseFile.Violations().Any(each => (caseFile.Id != caseId || each.Number != one.Number) && each.IsSameAct(one))) is { } other
            ? Refusal.OfField(
                "act-twice",
                "actFrom",
                $"这些日期的违法行为已在案件“{(other.Number.Length > 0 ? other.Number : other.Title)}”中处理，同一违法行为不得给予两次以上罚款（{Article}），请改正起止日期。"
            )
            : null;
    }

    /// <summary>Lists the likely duplicates of a case that neither side has explained. After the case's report, only those that have been fined
    /// count.</summary>
    public async Task<IReadOnlyList<SameAct>> ListUnexplained(Case caseFile, CancellationToken ct)
    {
        if (caseFile.Daily is not null)
            return [];
        var beforeReport = caseFile.State is CaseState.Filing or CaseState.Filed or CaseState.Investigating;
        var acts = caseFile.PunishedViolations(caseFile.LatestPenalty());
        var withinCase =
            from one in acts
            from other in acts
            where one.Number < other.Number && CompareActs(one, caseFile, other) is not null
            let id = $"{one.CauseCode} {other.CauseCode}"
            where caseFile.Filing.OtherActs.All(each => each.Id != id)
            select new SameAct($"本案{one.Ordinal()}和{other.Ordinal()}", Path: null, CompareActs(one, caseFile, other)!.Value) { Id = id };
        return [.. beforeReport ? withinCase : [], .. await FindDuplicates(caseFile.Party, caseFile.EnterpriseId, acts, IsRelevant, ct)];

        bool IsRelevant(Case other) =>
            other.Id != caseFile.Id
            && (beforeReport || other.Decision is not null)
            // Of two cases that ran side by side, one may have ended without a penalty so that the other fines the act.
            && (other.Decision is not { NoPenalty: true } pardon || pardon.At <= caseFile.CreatedAt)
            && caseFile.Filing.OtherActs.All(each => each.Id != other.Id)
            && other.Filing.OtherActs.All(each => each.Id != caseFile.Id);
    }

    /// <summary>Finds a matter that the case calls another act, although the file does not tell the two apart.</summary>
    public async Task<SameAct?> FindIndistinct(Case caseFile, CancellationToken ct)
    {
        var ids = caseFile.Filing.OtherActs.Where(each => each.Sure).Select(each => each.Id).ToList();
        var acts = ids.Count == 0 ? [] : caseFile.PunishedViolations(caseFile.LatestPenalty());
        var explained = await FindDuplicates(caseFile.Party, caseFile.EnterpriseId, acts, other => ids.Contains(other.Id), ct);
        return explained.FirstOrDefault(each => each is { Sure: true, Identical: true });
    }

    /// <summary>Whether two violations of a case may be one act.</summary>
    public bool MayBeSameAct(Violation one, Case caseFile, Violation other) => CompareActs(one, caseFile, other) is not null;

    /// <summary>Stores the reason for all unexplained duplicates, and returns those that remain unexplained.</summary>
    public async Task<IReadOnlyList<SameAct>> RecordExplanation(Case caseFile, string? reason, CancellationToken ct)
    {
        var open = await ListUnexplained(caseFile, ct);
        if (UserInput.Optional(reason) is not { } reasonText)
            return open;
        caseFile.Filing = caseFile.Filing with
        {
            OtherActs = [.. caseFile.Filing.OtherActs, .. open.Select(each => new AnotherAct(each.Id, each.Sure, reasonText, db.Caller.Name))],
        };
        return [];
    }

    /// <summary>The cases and penalties of a party that fine, may come to fine or have pardoned one of some acts.</summary>
    public async Task<IReadOnlyList<SameAct>> FindDuplicates(
        Party party,
        string? enterpriseId,
        IReadOnlyList<Violation> acts,
        Func<Case, bool> isRelevant,
        CancellationToken ct
    )
    {
        if (acts.Count == 0)
            return [];
        var (from, to) = (acts.Min(each => each.ActFrom).AddDays(-1), acts.Max(each => each.ActTo).AddDays(1));
        var (begun, latestFoundOn) = (BeijingTime.StartOf(from), to.AddDays(ImportedDays));
        var all = db.Set<Case>().IgnoreQueryFilters().AsNoTracking();
        // The party is encrypted, so the days narrow the search.
        var parties = await all.Where(c => c.OriginalId == null && !DroppedStates.Contains(c.State))
            .Where(c =>
                (c.ActTo >= from && (c.ActFrom <= to || (c.ImportedOn != null && c.ActFrom <= latestFoundOn)))
                || ((string)(object)c.Further != "[]" && c.ActedAt >= begun)
            )
            .Select(c => new
            {
                c.Id,
                c.EnterpriseId,
                c.Party,
                Sealed = db.CaseSeals.Any(seal => seal.ObjectId == c.Id),
                Decided = c.Decision != null,
            })
            .ToListAsync(ct);
        // Nobody learns of a sealed case before it is decided.
        var ids = parties.Where(c => (c.Decided || !c.Sealed) && MatchesParty(c.Party, c.EnterpriseId)).Select(c => c.Id).ToList();
        List<Case> others = ids.Count == 0 ? [] : await all.Where(c => ids.Contains(c.Id)).OrderBy(c => c.CreatedAt).ToListAsync(ct);
        var readable = ids.Count == 0 ? [] : await db.Set<Case>().Where(c => ids.Contains(c.Id)).Select(c => c.Id).ToListAsync(ct);
        others.AddRange(await standIns.ListFined(from, to.AddDays(SpotDays), MatchesParty, ct));
        return
        [
            .. from other in others.Where(isRelevant)
            let pardoned = ListPardonedActs(other).Where(theirs => acts.Any(mine => CompareActs(mine, other, theirs) == true))
            let settled = ListFinedActs(other).Concat(pardoned).ToList()
            let sure = settled.SelectMany(theirs => acts.Select(mine => CompareActs(mine, other, theirs))).Max()
            where sure is not null
            let pairs = settled.SelectMany(theirs => acts.Select(mine => (Mine: mine, Theirs: theirs)))
            let atSamePlace = pairs.Where(pair => HasSameWords(pair.Mine.Place, pair.Theirs.Place)).ToList()
            select ToSameAct(
                other,
                sure.Value && IsSameParty(party, enterpriseId, other.Party, other.EnterpriseId),
                other.OnTheSpot ? other.Division.StartsWith(DivisionScope.Prefix(db.Caller.Division), StringComparison.Ordinal) : readable.Contains(other.Id)
            ) with
            {
                AtSamePlace = atSamePlace.Count > 0,
                Identical = atSamePlace.Exists(pair => HasSameWords(pair.Mine.Facts, pair.Theirs.Facts)),
            },
        ];

        bool MatchesParty(Party other, string? source) => IsSameParty(party, enterpriseId, other, source) || IsSimilarParty(party, enterpriseId, other, source);
    }

    private static string? DescribeDuplicates(IEnumerable<SameAct> duplicates) =>
        string.Join('；', duplicates.Select(each => each.Said)) is { Length: > 0 } names
            ? $"该当事人的同一违法行为可能被处理两次：{names}。同一违法行为不得给予两次以上罚款。如为同一行为，不得再罚款；如为另一行为，请填写{Label}。"
            : null;

    private static SameAct ToSameAct(Case other, bool sure, bool readable)
    {
        var days =
            other.ActFrom == other.ActTo ? BeijingTime.InChinese(other.ActTo) : $"{BeijingTime.InChinese(other.ActFrom)}至{BeijingTime.InChinese(other.ActTo)}";
        var state = other.Decision switch
        {
            { Penalty.Fine: { } fine } => $"已罚款{fine}元",
            { NoPenalty: true } => "已决定不予处罚，该决定撤销以前不得再罚",
            null => "正在办理",
            _ => "已作出决定",
        };
        var name = other.Decision?.Number ?? (other.Number.Length > 0 ? other.Number : "提请立案中的案件");
        return readable
            ? new(
                $"{name}（{other.JoinDistinct(one => one.ShortName())}，{days}，{state}）",
                $"/{(other.OnTheSpot ? "spot-penalties" : "cases")}/{other.Id}",
                sure
            )
            {
                Id = other.Id,
            }
            : new($"{other.Agency.ShortName}的一件案件（您无权查看，请向局领导核实）", Path: null, sure) { Id = other.Id };
    }

    // What a case has fined, or may still fine.
    private static IEnumerable<Violation> ListFinedActs(Case caseFile) =>
        caseFile.Decision is { } decision ? (decision.Penalty.Fine is null ? [] : caseFile.PunishedViolations(decision.Penalty))
        : caseFile.State is CaseState.Closed or CaseState.Transferred ? []
        : caseFile.Violations();

    // A pardon binds the bureau while it stands. A finding that no violation is proven does not bar a case on new evidence.
    private static IEnumerable<Violation> ListPardonedActs(Case caseFile) =>
        caseFile.Decision is { NoViolation: false } decision
            ? caseFile.Violations().Where(one => decision.NoPenalty || decision.Penalty.PardonOf(one.Number) is not null)
            : [];

    private static bool IsSameParty(Party one, string? itsSource, Party other, string? otherSource)
    {
        if (one.Post is not null || other.Post is not null)
            return one.Post is { } mine
                && other.Post is { } theirs
                && one.IsSamePerson(other)
                && UserInput.NameKey(mine.Firm) == UserInput.NameKey(theirs.Firm);
        // A 个体工商户 and the person who runs it are one.
        if (one.IdNumber() is { Length: > 0 } number && other.IdNumber() is { Length: > 0 } otherNumber)
            return number == otherNumber;
        if (one.Kind == other.Kind && Code(one) is { } code && Code(other) is { } otherCode)
            return code == otherCode;
        return itsSource is not null && otherSource is not null ? itsSource == otherSource : UserInput.NameKey(one.Name) == UserInput.NameKey(other.Name);
    }

    // A firm and its branch; or, where neither codes nor the register tell them apart, two ways to write one name.
    private static bool IsSimilarParty(Party one, string? itsSource, Party other, string? otherSource)
    {
        if (one.Kind != PartyKind.Organisation || other.Kind != PartyKind.Organisation)
            return false;
        var names = new[] { one.Name, other.Name }.Select(UserInput.NameKey).OrderBy(name => name.Length).ToList();
        if (names[0].EndsWith("公司", StringComparison.Ordinal) && names[1] != names[0] && names[1].StartsWith(names[0], StringComparison.Ordinal))
            return true;
        var cores = names.Select(name => LeftOutOfNames.Replace(name, "")).OrderBy(name => name.Length).ToList();
        return (Code(one) is null || Code(other) is null)
            && (itsSource is null || otherSource is null)
            && cores[0].Length >= 4
            && cores[1].Contains(cores[0], StringComparison.Ordinal);
    }

    // Old lists have the 组织机构代码, which became the symbols 9 to 17 of the credit code.
    private static string? Code(Party party) => party.CreditCode is { Length: 18 } creditCode ? creditCode[8..17] : UserInput.Optional(party.CreditCode);

    /// <summary>Whether two texts describe an act in nearly the same words.</summary>
    public static bool HasSimilarFacts(string one, string other)
    {
        var (first, second) = (CollectLetterPairs(one), CollectLetterPairs(other));
        return 2.0 * first.Intersect(second).Count() > MinSharedPairs * (first.Count + second.Count);

        static HashSet<(char, char)> CollectLetterPairs(string facts)
        {
            var words = LeftOutOfFacts.Replace(UserInput.ToHalfWidth(facts), "");
            return [.. words.Zip(words.Skip(1))];
        }
    }

    private static bool HasSameWords(string one, string other) => UserInput.NameKey(one.TrimEnd('。')) == UserInput.NameKey(other.TrimEnd('。'));

    // Returns null for a different act; otherwise whether the two are certainly the same act.
    private bool? CompareActs(Violation mine, Case other, Violation theirs)
    {
        var overlaps = mine.ActFrom <= theirs.ActTo && mine.ActTo >= theirs.ActFrom;
        var slack =
            other.OnTheSpot ? SpotDays
            : other.ClosedElsewhere() ? ImportedDays
            : 0;
        // An act that goes on without a day's break stays one act, also across a change of law.
        if (!overlaps && !(mine.ActTo < theirs.ActFrom && mine.ActTo.AddDays(slack) >= theirs.ActFrom))
            return mine.IsSameAct(theirs with { ActFrom = theirs.ActFrom.AddDays(-1), ActTo = theirs.ActTo.AddDays(1) }) ? false : null;
        // A penalty on the spot is for an act of its day or the night before, unless it names an earlier day.
        overlaps |=
            other.OnTheSpot
            && (mine.ActTo.AddDays(1) == theirs.ActFrom || theirs.Facts.Contains($"终了于{BeijingTime.InChinese(mine.ActTo)}", StringComparison.Ordinal));
        // One act that breaks two articles is fined once, under the one with the higher fine.
        if (overlaps && HasSameWords(mine.Facts, theirs.Facts))
            return true;
        if (mine.CauseCode == theirs.CauseCode && !mine.IsTyped())
            return mine.IsSameAct(theirs with { ActFrom = mine.ActFrom, ActTo = mine.ActTo }) ? overlaps : null;
        var catalogue = book.Causes(db.Today);
        var (first, second) = (catalogue.FindEntry(mine.CauseCode), catalogue.FindEntry(theirs.CauseCode));
        if (mine.CauseName == theirs.CauseName)
            return overlaps;
        if (first is { Element: not "all" } && second is { Element: not "all" } && first.Element != second.Element)
            return null;
        // One discharge exceeds the standard and the permit. Of an imported decision without a cause nothing is known but its day.
        var related = (IsExceedance(first) && IsExceedance(second)) || ListArticles(mine, first).Intersect(ListArticles(theirs, second)).Any();
        return related || (overlaps && ((second is null && theirs.Law is null) || HasSimilarFacts(mine.Facts, theirs.Facts))) ? false : null;

        static bool IsExceedance(CauseEntry? entry) => entry?.Proves.Any(each => each.Id == "exceeded") == true;

        static IEnumerable<Citation> ListArticles(Violation one, CauseEntry? entry) =>
            (entry?.Bases.Select(basis => basis.Penalty) ?? [one.Law?.Chosen.PenaltyLaw ?? ""]).Select(Citation.ParseFirst).OfType<Citation>();
    }
}
