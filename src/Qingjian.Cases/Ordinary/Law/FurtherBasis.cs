using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>The article that the officers cite for a kind of penalty which the chosen tiers do not let the bureau impose (处罚法 arts 16, 17, 38).</summary>
internal sealed partial class FurtherBasis(CaseLaw law, Statutes statutes, Rulebook book)
{
    private const string Field = "otherBasis";

    [GeneratedRegex("批复|批准|批示|同意")]
    private static partial Regex ApprovalPattern { get; }

    [GeneratedRegex("政府|管委会|管理委员会|行政公署")]
    private static partial Regex GovernmentPattern { get; }

    public Rule<Proposal>[] Rules =>
        [
            new("basis-not-law", "处罚依据是法律、法规或规章", "行政处罚法第十六条", it =>
                SourcesOfLaw.CheckNames(
                    it.Case.PunishedViolations(it.Penalty).SelectMany(one => Citation.Parse(one.Law?.Chosen.PenaltyLaw ?? "") ?? []).Concat(ListCited(it))
                )
            ),
            new("basis-lacks-kind", "另行引用的条款适用于本案的行为，并规定了该种处罚", "行政处罚法第三十八条", CheckArticles) { Field = Field },
            new("other-body", "须经政府批准的处罚已有批准文件，由其他机关决定的处罚不由本机关作出", "行政处罚法第十七条、第十八条", CheckPower)
            {
                Field = "other",
            },
        ];

    /// <summary>The kinds that the bureau may not impose under the chosen tiers as the case stands. Gains are confiscated under any tier.</summary>
    public List<string> ListDisallowedKinds(Proposal it) => [.. it.Penalty.ListKinds().Except(ListAllowedKinds(it).Append(PenaltyKinds.Confiscation))];

    /// <summary>The articles that are cited for the disallowed kinds.</summary>
    public List<Citation> ListCited(Proposal it) =>
        ListDisallowedKinds(it).Count == 0 ? [] : TypedBasis.ParseCitations(it.Penalty.OtherBasis ?? "", statutes)?.FindAll(place => !IsOfGains(place)) ?? [];

    /// <summary>The further articles as the papers cite them: the typed ones, and that on gains where no chosen tier provides for them.</summary>
    public string? Compose(Proposal it, string? typed)
    {
        var places = ListCited(it with { Penalty = it.Penalty with { OtherBasis = typed } });
        if (it.Penalty.HasKind(PenaltyKinds.Confiscation) && !ListAllowedKinds(it).Contains(PenaltyKinds.Confiscation))
            places.Add(UnlawfulGains.Basis);
        return places.Count == 0 ? null : TypedBasis.FormatCitations(places);
    }

    public IEnumerable<string> ListDoubts(Proposal it)
    {
        if (ListCited(it) is [_, ..] places)
            yield return $"{string.Join('、', ListDisallowedKinds(it))}的依据（{TypedBasis.FormatCitations(places)}）由承办人自填。"
                + "请对照原文，核对该条适用于本案、条件已经成立，且本机关有权决定。";
    }

    private static bool IsOfGains(Citation place) => IsSameArticle(place, UnlawfulGains.Basis);

    private static bool IsSameArticle(Citation one, Citation? other) => (one.Law, one.Article) == (other?.Law, other?.Article);

    // The day whose wording the chosen basis of the first violation refers to.
    private static DateOnly GetLawDay(Case caseFile) => Statutes.DayFor(caseFile.ActTo, caseFile.Law?.Chosen.ValidFrom, caseFile.Law?.Chosen.ValidTo);

    private IEnumerable<string> ListAllowedKinds(Proposal it) =>
        it.Case.PunishedViolations(it.Penalty).SelectMany(one => law.ListAllowedKinds(it.Case, one, it.Work.Today));

    private string? CheckArticles(Proposal it)
    {
        if (ListCited(it) is not [_, ..] places)
            return null;
        var (day, faults) = (GetLawDay(it.Case), new List<Refusal>());
        TypedBasis.ReadCitations(faults, Field, "依据", TypedBasis.FormatCitations(places), day, statutes);
        return faults.FirstOrDefault()?.Message
            ?? places.Select(place => TypedBasis.CheckInForce(place, day, book.Causes(it.Work.Today))).OfType<string>().FirstOrDefault()
            ?? SourcesOfLaw.CheckProvides(places, ListDisallowedKinds(it), day, statutes)
            ?? places.Select(place => CheckSameCause(it, place, day)).OfType<string>().FirstOrDefault()
            ?? ListDisallowedKinds(it).Select(kind => CheckConditionMet(it, kind)).OfType<string>().FirstOrDefault();
    }

    // An article that the catalogue knows only for other acts cannot punish this one.
    private string? CheckSameCause(Proposal it, Citation place, DateOnly day)
    {
        var rows = book.Causes(it.Work.Today).ListInForce(day).Where(row => IsSameArticle(place, Citation.ParseFirst(row.PenaltyArticle))).ToList();
        var isOfCase =
            it.Case.Violations().Any(one => one.IsTyped() || rows.Exists(row => row.Code == one.CauseCode))
            || ListDisallowedKinds(it).Exists(kind => ListCitedProvisions(it, kind).Count > 0);
        return rows.Count == 0 || isOfCase ? null : $"{place}处罚的是另一种违法行为（{rows[0].Name}）。如当事人也有该行为，请先“增列违法行为”。";
    }

    private string? CheckConditionMet(Proposal it, string kind) =>
        ListCitedProvisions(it, kind) is [var first, ..] provisions
        && !provisions.Exists(each => each.One.Law!.MeetsCondition(each.Penalty, it.Case.HasDefiedOrder()))
            ? $"该条规定的{kind}以“{first.Penalty.When ?? first.Penalty.If?.InChinese()}”为条件，本案尚未认定。条件成立时，请在“选定法律依据”中认定。"
            : null;

    private async Task<string?> CheckPower(Proposal it)
    {
        foreach (var kind in ListDisallowedKinds(it))
        {
            var bodies = ListCitedProvisions(it, kind).ConvertAll(each => each.Penalty.By);
            if (bodies.Count > 0 && bodies.TrueForAll(body => body == ImposedBy.Other))
                return $"该条规定的{kind}由其他机关决定，本机关不能作出。请取消勾选，在作出决定后“移送其他机关”。";
            if ((bodies.Contains(ImposedBy.Government) || NamesGovernment(it, kind)) && !(await it.Work.LoadEvidence()).Any(IsGovernmentApproval))
                return $"{kind}须报人民政府批准，案卷中没有批准文件。如已批准，请将政府的批复登记为证据；否则请取消勾选，在作出决定后“移送其他机关”。";
        }
        return null;
    }

    private bool NamesGovernment(Proposal it, string kind) =>
        kind == "责令关闭"
        && ListCited(it).Exists(place => SourcesOfLaw.ReadArticle(place, GetLawDay(it.Case), statutes)?.Contains("政府批准", StringComparison.Ordinal) == true);

    private static bool IsGovernmentApproval(CaseEvidence piece) =>
        ApprovalPattern.IsMatch(piece.Name) && GovernmentPattern.IsMatch(piece.Name + piece.Provider);

    // The provisions of the chosen tiers for a kind of penalty, as far as the officers cite their articles.
    private List<(Violation One, FurtherPenalty Penalty)> ListCitedProvisions(Proposal it, string kind) =>
        [
            .. from one in it.Case.PunishedViolations(it.Penalty)
            where one.Law is not null
            from further in law.GetTier(one, it.Work.Today).Further
            let article = Citation.ParseFirst(further.Article ?? one.Law!.Chosen.PenaltyLaw)
            where further.Kinds.Contains(kind) && ListCited(it).Exists(place => IsSameArticle(place, article))
            select (one, further),
        ];
}
