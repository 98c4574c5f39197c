using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Proofreading;
using Qingjian.Matters.Handbook;
using Qingjian.Matters.Handbook.Changes;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A statutory limit in words, e.g. 90日.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Longest">With all extensions.</param>
/// <param name="Extensions">What each extension adds, in order.</param>
internal sealed record LimitInWords(string Limit, string Longest, IReadOnlyList<string> Extensions);

/// <summary>The legal lookups that cases need: causes, candidate bases and hearing thresholds.</summary>
/// <param name="statutes">Null where only the catalogue is asked.</param>
internal sealed class CaseLaw(Rulebook book, Statutes? statutes = null)
{
    /// <inheritdoc cref="Statutes.Changes"/>
    public IReadOnlyList<LawChange> Changes => statutes?.Changes ?? [];

    /// <summary>Whether an act ended before the 法典 came into force.</summary>
    public bool PrecedesCode(DateOnly actDay) => book.Causes(actDay).All.Where(row => row.Regime == "code").All(row => row.ValidFrom > actDay);

    /// <summary>The catalogue row of a cause for an act of a day; the code's own row before a regulation's.</summary>
    public Cause? FindCause(string code, DateOnly actDay) => book.Causes(actDay).ListRows(code).Where(c => c.HoldsOn(actDay)).MinBy(c => c.Rank);

    /// <summary>Finds the catalogue row of a cause for a day or, if the cause had ended by then, the row of its successor.</summary>
    public Cause? FindCauseOrSuccessor(string code, DateOnly actDay) =>
        FindCause(code, actDay) ?? book.Causes(actDay).Candidates(code, actDay, actDay).MinBy(c => c.Rank);

    /// <summary>Lists every cause in force on a day, one per code.</summary>
    public IReadOnlyList<Cause> ListCauses(DateOnly actDay) =>
        [
            .. book.Causes(actDay)
                .ListInForce(actDay)
                .GroupBy(c => c.Code)
                .Select(g => g.OrderBy(c => c.Rank).First())
                .OrderBy(c => c.Code, StringComparer.Ordinal),
        ];

    /// <summary>Candidates for the basis: rows of the day of the act and of today, both regimes where they overlap.</summary>
    public IReadOnlyList<LawCandidate> ListCandidates(string code, DateOnly actDay, DateOnly today, string division = "") =>
        [
            .. book.Causes(today)
                .ForDivision(division)
                .Candidates(code, actDay, today)
                .SelectMany(row => row.Basis.Tiers.Select(tier => LawCandidate.Of(row, tier, actDay))),
        ];

    /// <summary>Lists the candidates for a violation of a case; for a responsible person, the articles' provisions on that person.</summary>
    public IReadOnlyList<LawCandidate> ListCandidates(Case caseFile, Violation one, DateOnly today) =>
        one.IsTyped()
            ? one.Law?.Candidates ?? []
            : SelectForParty(caseFile.Party.Post is not null, ListCandidates(one.CauseCode, one.ActTo, today, caseFile.Division));

    private static IReadOnlyList<LawCandidate> SelectForParty(bool responsible, IReadOnlyList<LawCandidate> firmCandidates) =>
        responsible ? PersonsLaw.ToPersonBases(firmCandidates) : firmCandidates;

    /// <summary>Compares the chosen basis with the other law (old or new) on a day; null if no basis is chosen, or the law has not changed since the
    /// act.</summary>
    /// <param name="imposed">Null uses the case's latest penalty.</param>
    public LawComparison? CompareLaws(Case caseFile, Violation one, DateOnly today, ImposedPenalty? imposed = null)
    {
        if (one.Law is not { } basis || caseFile.Daily is not null)
            return null;
        var currentCandidates = ListCandidates(caseFile, one, today);
        // If the catalogue no longer has the row of a decided case, the stored candidates are used.
        var candidates = caseFile.Decision is null || currentCandidates.Any(c => c.Key == basis.Chosen.Key) ? currentCandidates : basis.Candidates;
        return OldOrLighter.Compare(
            basis,
            candidates,
            caseFile.Party,
            caseFile.HasDefiedOrder(),
            today,
            imposed ?? ImposedPenalty.Of(one, caseFile.LatestPenalty())
        );
    }

    /// <summary>Prepares the basis of a violation for the basis rules, as of a Beijing day.</summary>
    public AppliedBasis ApplyBasis(Case caseFile, Violation one, DateOnly day, ImposedPenalty imposed) =>
        new(one.Law!, caseFile.Party, CompareLaws(caseFile, one, day, imposed), CheckOwnPower(one.Law!.Chosen, caseFile.Agency.Division, day))
        {
            Fine = imposed.Fine > Money.Zero ? imposed.Fine : null,
            Punishes = imposed.Fine is not null || imposed.Kinds.Count > 0,
            Unassigned = CheckAssignment(one.Law.Chosen, caseFile.Division, day),
            TextChanged = this.CheckTexts(one.Law.Chosen, one.ActTo, day),
        };

    /// <summary>Why an agency may not punish under a basis in its own name, or null. A provincial department may where the article names its level.</summary>
    public string? CheckOwnPower(LawCandidate chosen, string agencyDivision, DateOnly today)
    {
        if (FindCatalogueRow(chosen, today) is not { Basis.HigherLevel: true } listed)
            return null;
        var authority = listed.Basis.Authority?.Split('，', '；')[0] ?? "其他机关";
        return authority.StartsWith("省级", StringComparison.Ordinal) && agencyDivision.EndsWith("0000", StringComparison.Ordinal)
            ? null
            : $"{chosen.PenaltyLaw}的处罚由{authority}决定，本机关不能以自己的名义作出（行政处罚法第十七条）。请查明事实后“移送其他机关”；"
                + "如已依法取得处罚权，请法制人员先在案由库中更正。";
    }

    /// <summary>The document that gives the bureau of a place the power on a day; null where none is needed or none is recorded.</summary>
    public string? FindPowerDocument(LawCandidate chosen, string division, DateOnly day) =>
        FindCatalogueRow(chosen, day) is { NeedsAssignment: true } listed ? listed.FindAssignment(division, day)?.Document : null;

    /// <summary>Why a basis cannot be used before a local assignment is recorded, or null.</summary>
    public Refusal? CheckAssignment(LawCandidate chosen, string division, DateOnly day) =>
        FindCatalogueRow(chosen, day) is { NeedsAssignment: true } listed && listed.FindAssignment(division, day) is null
            ? Refusal.Of(
                "power-unrecorded",
                $"{chosen.PenaltyLaw}的处罚机关是“{listed.Basis.Authority}”，尚未登记本地将该处罚权交由生态环境部门的文件。"
                    + "如有此类文件，请法制人员在案由库中“登记职责分工”，只需登记一次，立案后该事项会列入其待办；如没有，请“移送其他机关”。"
            ) with
            {
                Path = $"/causes/{chosen.Code}",
            }
            : null;

    /// <summary>The row of a basis as the catalogue has it on a day; null for a typed basis.</summary>
    public Cause? FindCatalogueRow(LawCandidate chosen, DateOnly day) => book.Causes(day).ListRows(chosen.Code).FirstOrDefault(row => row.Key == chosen.Row());

    /// <summary>Whether a tier fines the responsible persons for an act. A later law cannot fine anybody whom the law at the time of the act did not.</summary>
    public bool FinesPersons(LawCandidate basis, Violation one, DateOnly today) =>
        basis.Tier?.Persons is not null
        && (
            basis.InForceOnActDay
            || ListCandidates(one.CauseCode, one.ActTo, today) is var all
                && OldOrLighter.ListCounterparts(all.FirstOrDefault(c => c.Key == basis.Key) ?? basis, all).Exists(old => old.Tier?.Persons is not null)
        );

    /// <summary>The kinds that the bureau may impose under the chosen tier as the case stands: their condition holds, and no other body decides.</summary>
    public IEnumerable<string> ListAllowedKinds(Case caseFile, Violation one, DateOnly today) =>
        one.Law is { } basis
            ? GetTier(one, today).Further.Where(each => each.By is null && basis.MeetsCondition(each, caseFile.HasDefiedOrder())).SelectMany(each => each.Kinds)
            : [];

    /// <summary>The bases in force for the act itself: the chosen basis as stored, if it was in force; otherwise all bases in force on the day of the
    /// act.</summary>
    public IReadOnlyList<LawCandidate> ListActDayBases(Violation one)
    {
        var all = ListCandidates(one.CauseCode, one.ActTo, one.ActTo);
        if (one.Law?.Chosen is not { } chosen || all.FirstOrDefault(c => c.Key == chosen.Key) is not { } listed)
            return all;
        return [chosen.Detention is null ? listed : chosen];
    }

    /// <summary>Whether the catalogue says that such facts can be a crime.</summary>
    public bool MayBeCrime(Violation one) =>
        book.Causes(one.ActTo)
            .Candidates(one.CauseCode, one.ActTo, one.ActTo)
            .Any(c => c.Basis.Crime && (one.Law is not { Chosen.InForceOnActDay: true } basis || basis.Chosen.Row() == c.Key));

    /// <summary>Whether the chosen tier provides for a kind of penalty, on whatever condition.</summary>
    public bool ProvidesKind(Violation one, string kind, DateOnly today) => GetTier(one, today).Further.Any(each => each.Kinds.Contains(kind));

    /// <summary>The tier that a violation rests on. A choice that was stored without one has the ordinary tier of its row.</summary>
    public FineTier GetTier(Violation one, DateOnly today) => one.Law!.Chosen.Tier ?? FindChosenRow(one, today)?.Basis.Tiers[0] ?? one.Law.Chosen.GetTier();

    /// <summary>Selects the violations to which a kind of penalty applies. An article that provides it only for 拒不改正 or 情节严重 is not cited beside an article
    /// that provides it unconditionally, unless an order was defied.</summary>
    public IReadOnlyList<Violation> ListCarryingKind(IReadOnlyList<Violation> violations, string kind, bool defied, DateOnly today)
    {
        var providing = violations.Where(one => ProvidesKind(one, kind, today)).ToList();
        var outright = providing.FindAll(one =>
            GetTier(one, today).Further.Any(each => one.Law!.MeetsCondition(each, defied: false) && each.Kinds.Contains(kind))
        );
        return outright.Count == 0 || defied ? providing : outright;
    }

    /// <summary>The row of the catalogue that a violation rests on; null while none is chosen, or the choice no longer fits it.</summary>
    public Cause? FindChosenRow(Violation one, DateOnly today) =>
        one.Law?.Chosen is { } chosen
            ? book.Causes(today)
                .Candidates(one.CauseCode, one.ActTo, today)
                .FirstOrDefault(c => (c.Code, c.Regime, c.Item) == (chosen.Code, chosen.Regime, chosen.Item))
            : null;

    /// <summary>Whether what was chosen is still a candidate, for the cause and days of the violation as they are now.</summary>
    public bool IsBasisValid(Violation one, DateOnly today) =>
        one.IsTyped()
            ? one.Law is not null
            : ListCandidates(one.CauseCode, one.ActTo, today).Any(c => (c.Key, c.InForceOnActDay) == (one.Law?.Chosen.Key, one.Law?.Chosen.InForceOnActDay));

    /// <summary>Whether the catalogue now shows that the chosen wording did not apply to the act: its row had ended by then, or lacks a penalty that the stored
    /// tier requires.</summary>
    public bool IsSuperseded(Violation one, DateOnly today)
    {
        if (one.Law?.Chosen is not { } chosen || FindCatalogueRow(chosen, today) is not { } row || OwnLaw.IsUploaded(row.Rule.Path))
            return false;
        if (chosen is { InForceOnActDay: true, ValidTo: null } && row.ValidTo < one.ActTo)
            return true;
        var listed = row.Basis.Tiers.SelectMany(tier => tier.Further).SelectMany(each => each.Kinds);
        return chosen is { Responsible: null, Tier: { } stored }
            && stored.Further.Any(each => each.Order == Ordered.Shall && !each.Kinds.Intersect(listed).Any());
    }

    /// <summary>The chosen basis with its articles as the catalogue cites them now, so that an earlier copying error reaches no further paper.</summary>
    public LawChoice? RefreshBasis(Violation one)
    {
        if (one.Law is not { Chosen: var chosen } basis)
            return null;
        // A change by the legal desk reaches a case only when its officers choose the basis again.
        if (book.Causes(one.ActTo).ListRows(chosen.Code).Any(c => c.Key == chosen.Row() && OwnLaw.IsUploaded(c.Rule.Path)))
            return basis;
        var row = SelectForParty(chosen.Responsible is not null, ListCandidates(chosen.Code, one.ActTo, BeijingTime.DayOf(basis.At)))
            .FirstOrDefault(c => c.Key == chosen.Key);
        var duty = row is { ViolatedLaw.Length: > 0 } && basis.DutyReason is null ? row.ViolatedLaw : chosen.ViolatedLaw;
        return row is null || (row.PenaltyLaw == chosen.PenaltyLaw && duty == chosen.ViolatedLaw)
            ? basis
            : basis with
            {
                Chosen = chosen with { PenaltyLaw = row.PenaltyLaw, ViolatedLaw = duty },
            };
    }

    /// <summary>The refreshed basis for a paper issued today. Until the decision, its candidates, their predecessors and the bureau's power also follow the
    /// catalogue.</summary>
    public LawChoice? RefreshBasisOn(Case caseFile, Violation one, DateOnly today)
    {
        var basis = RefreshBasis(one);
        if (basis is null || caseFile.Decision is not null)
            return basis;
        var currentCandidates = ListCandidates(caseFile, one, today);
        var paired = basis.Candidates.Select(known =>
            currentCandidates.FirstOrDefault(c => c.Key == known.Key) is { } listed ? known with { Predecessors = listed.Predecessors } : known
        );
        return basis with
        {
            Chosen = basis.Chosen with { Predecessors = currentCandidates.FirstOrDefault(c => c.Key == basis.Chosen.Key)?.Predecessors },
            Candidates = [.. paired, .. currentCandidates.Where(c => basis.Candidates.All(known => known.Key != c.Key))],
            Power = FindPowerDocument(basis.Chosen, caseFile.Division, today),
        };
    }

    /// <summary>The duty that was broken, by the chosen basis; before one is chosen, by the presumed rows. Null where they name no single one.</summary>
    public string? FindViolatedDuty(Violation one)
    {
        if (RefreshBasis(one) is { Chosen.ViolatedLaw.Length: > 0 } basis)
            return basis.FindViolatedBasis().ViolatedLaw;
        return one.Law is null && ListPresumedRows(one).Select(c => c.LawArticle).Distinct().ToList() is [{ Length: > 0 } only] ? only : null;
    }

    /// <summary>The rows presumed to be the basis until one is chosen: the row picked at filing, or else the general row, which has no item. Without either,
    /// all rows of the highest rank.</summary>
    public IReadOnlyList<Cause> ListPresumedRows(Violation one)
    {
        var rows = book.Causes(one.ActTo).ListRows(one.CauseCode).Where(c => c.HoldsOn(one.ActTo)).OrderBy(c => c.Rank).ToList();
        return (rows.Find(c => c.Key == one.CauseKey) ?? rows.Find(c => c.Item is null)) is { } row ? [row] : rows.FindAll(c => c.Rank == rows[0].Rank);
    }

    /// <summary>Why one of the violations of a case may no longer be punished, or null.</summary>
    public Refusal? CheckLimitation(Case caseFile) => caseFile.CheckEachViolation(CheckLimitation);

    /// <summary>Why a violation may no longer be punished, or null.</summary>
    public Refusal? CheckLimitation(Violation one) => CheckLimitation(one.ActTo, one.FoundOn, one.Harm);

    /// <summary>Why an act may no longer be punished (追责期限, 处罚法 art 36, 法典 art 1054), or null.</summary>
    /// <param name="actTo">Day on which the act ended.</param>
    /// <param name="foundOn">Day on which it was discovered.</param>
    /// <param name="harm">The harm that the act caused.</param>
    public Refusal? CheckLimitation(DateOnly actTo, DateOnly foundOn, HarmDone harm)
    {
        var key = Limitation.KeyFor(book.Causes(actTo), actTo, harm == HarmDone.LifeOrHealth, harm == HarmDone.Pollution);
        if (book.Deadlines.Compute(new DeadlineRequest(key, actTo)) is not DeadlineAnswer.Known(var limit) || foundOn <= limit.End)
            return null;
        var lapseText = $"违法行为{BeijingTime.InChinese(actTo)}终了，{BeijingTime.InChinese(foundOn)}才被发现，超过{limit.Rule.LimitInChinese}的追责期限";
        return Refusal.OfField(
            "limitation",
            "harm",
            harm == HarmDone.None
                ? $"{lapseText}，不再给予行政处罚。如因造成危害后果而适用更长期限，请注明危害后果。"
                : $"{lapseText}（{(key == "limitation_harm" ? "已按造成危害后果计算" : "行为发生时，造成污染的没有更长的期限")}），不再给予行政处罚。"
        );
    }

    /// <summary>
    /// Why the basis must be chosen anew: a law has come into force since the choice, and may be lighter (从旧兼从轻). Null where none has, or the new range is
    /// known to be no lighter.
    /// </summary>
    public Refusal? CheckNewerLaw(Violation one, DateOnly today) =>
        one.Law is { } basis
        && SelectForParty(basis.Chosen.Responsible is not null, ListCandidates(one.CauseCode, one.ActTo, today)) is var candidates
        && OldOrLighter
            .ListCounterparts(candidates.FirstOrDefault(c => c.Key == basis.Chosen.Key) ?? basis.Chosen, candidates)
            .FirstOrDefault(c =>
                !c.InForceOnActDay
                && c.ValidFrom > BeijingTime.DayOf(basis.At)
                && (c.Range(basis.Counted) is not { } newer || basis.Range() is not { } old || !(old == newer || old.IsLighterThan(newer)))
            )
            is { } newerBasis
            ? Refusal.Of(
                "law-changed",
                $"选定依据以后，{newerBasis.PenaltyLaw}已经施行，处罚可能较轻（行政处罚法第37条）。请在调查阶段比较新旧法，重新选定法律依据。"
            )
            : null;

    /// <summary>Checks each violation of a case for a law that has come into force since its basis was chosen.</summary>
    public Refusal? CheckNewerLaw(Case caseFile, DateOnly today) => caseFile.CheckEachViolation(one => CheckNewerLaw(one, today));

    /// <summary>The alternative title for facts that describe a different act from the cause's usual title; otherwise null.</summary>
    public string? FindOtherTitle(Violation one) => book.Causes(one.ActTo).FindEntry(one.CauseCode)?.Titles.FirstOrDefault(each => each.Fits(one.Facts))?.Title;

    /// <summary>Names the act for the case title: from the chosen tier or, before a choice, from the single matching item; otherwise the name of the
    /// cause.</summary>
    public string ComposeTitle(Violation one, DateOnly today)
    {
        if (FindOtherTitle(one) is { } other)
            return other;
        if (one.Law is { Chosen: var chosen } && IsBasisValid(one, today))
            return chosen.Title ?? (chosen.Responsible is null ? null : one.Title) ?? FindChosenRow(one, today)?.Basis.Title ?? one.CauseName;
        var rows = book.Causes(one.ActTo).ListRows(one.CauseCode).Where(row => row.HoldsOn(one.ActTo)).ToList();
        var titles = rows.Where(row => row.Key == one.CauseKey || rows.TrueForAll(any => any.Key != one.CauseKey)).Select(row => row.Basis.Title).Distinct();
        return titles.ToList() is [{ } only] ? only : rows.FirstOrDefault()?.Name ?? one.CauseName;
    }

    /// <summary>The statutory limits as the forms of a case name them: those of today, for the decision those of the day of filing.</summary>
    public IReadOnlyDictionary<string, LimitInWords> DescribeLimits(Case caseFile, DateOnly today)
    {
        var limits = book.DeadlinesOn(today)!.All.ToDictionary(limit => limit.Key);
        if (caseFile.FiledOn is { } filed)
            limits["decision"] = book.DeadlinesOn(filed)!["decision"];
        return limits.ToDictionary(
            limit => limit.Key,
            limit => new LimitInWords(
                limit.Value.LimitInChinese,
                limit.Value.LongestInChinese,
                [.. limit.Value.Extensions.Select(extension => extension.LimitInChinese)]
            )
        );
    }

    /// <summary>Lists the points on which the chosen basis of a violation is ambiguous in the current case.</summary>
    public IEnumerable<string> ListAmbiguities(Case caseFile, Violation one, Penalty penalty, DateOnly today) =>
        book.Causes(today)
            .Reviews[one.Law!.Chosen.Row()]
            .Where(each => each.AppliesTo($"{one.Facts} {caseFile.Party.Name}", one.Law.Chosen.GetTier(), caseFile.Party.PossibleForms(), penalty.Other))
            .Select(each => each.Why);

    /// <summary>Another cause that the facts fit better and name in its own words, and for which the bureau has no recorded power; else null.</summary>
    public Cause? FindUnassignedCause(Case caseFile, Violation one, DateOnly today) =>
        book.Causes(today).ForDivision(caseFile.Division).Search(one.Facts, "", one.ActTo) is [{ Row: { NeedsAssignment: true } first }, ..]
        && first.Code != one.CauseCode
        && first.FindAssignment(caseFile.Division, today) is null
        && first.Entry.Words.Any(phrase => phrase.Split(' ').All(one.Facts.Contains))
            ? first
            : null;

    /// <summary>Why the facts contradict the entered last day of an act so that another law would apply, or the act would be too old; else null.</summary>
    /// <param name="code">The code of the cause. For a cause that the catalogue lacks, the dates are compared with the first day of the 法典.</param>
    public string? CheckActEndDate(string code, string facts, DateOnly actTo, DateOnly foundOn, HarmDone harm)
    {
        foreach (var (yearsBack, word) in "今年 去年 前年".Split(' ').Index())
            facts = facts.Replace(word, FormattableString.Invariant($"{foundOn.Year - yearsBack}年"), StringComparison.Ordinal);
        if (SecondReader.FindConflictingEnd(facts, actTo) is not { } narratedEnd)
            return null;
        var catalogue = book.Causes(actTo);
        var rows = catalogue.FindEntry(code) is null ? catalogue.All.Where(row => row.Regime == "code") : catalogue.ListRows(code);
        var why =
            CheckLimitation(narratedEnd, foundOn, harm) is not null ? "按前一个日期已经超过追责期限"
            : rows.Any(row => row.HoldsOn(narratedEnd) != row.HoldsOn(actTo)) ? "两个日期适用的法律不同"
            : null;
        return why is null
            ? null
            : $"违法事实记载行为持续至{BeijingTime.InChinese(narratedEnd)}，但登记的终了日为{BeijingTime.InChinese(actTo)}，{why}。"
                + "如登记有误，请更正日期；如登记无误，请在违法事实中写明行为的终了日期。";
    }

    /// <summary>The hearing threshold for a division on a day.</summary>
    public ThresholdForCase GetHearingThreshold(string division, DateOnly day)
    {
        // Without a rule, every fine gives the right to a hearing: an unnecessary hearing is harmless, but withholding one is a fatal defect.
        if (book.HearingOn(division, day) is not { } area)
            return new ThresholdForCase(0, 0, Inclusive: true, "听证门槛未载入，一律告知听证权利");
        return new ThresholdForCase(area.Person, area.Organisation, area.IncludesFigure(book, day), area.Source);
    }
}
