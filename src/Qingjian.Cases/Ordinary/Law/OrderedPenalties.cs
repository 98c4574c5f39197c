using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>The penalties that the chosen tiers order (应当), and that a penalty of the bureau lacks.</summary>
internal static class OrderedPenalties
{
    /// <summary>责令限制生产、停产整治 as a step.</summary>
    public const string Curb = "责令限产停产";

    /// <summary>The fine as a step and a kind.</summary>
    public const string Fine = "罚款";

    /// <param name="law">Knows the tiers.</param>
    /// <param name="caseFile">The case.</param>
    /// <param name="penalty">The proposed, notified or decided penalty; null before the report.</param>
    /// <param name="fineBarred">A court has ruled a fine out.</param>
    /// <param name="today">Beijing day.</param>
    public static IEnumerable<Mandate> ListMissing(CaseLaw law, Case caseFile, Penalty? penalty, bool fineBarred, DateOnly today)
    {
        var advice =
            caseFile.Decision is not null ? "处罚决定没有该项"
            : caseFile.State == CaseState.Investigating ? "请在调查报告中建议这一处罚种类"
            : "请退回调查，补入处理建议后告知";
        foreach (var (one, ordered) in ListOrdered(law, caseFile, penalty, today).Where(each => each.Penalty.By is null))
        {
            var isCurb = ordered.Kinds.All(kind => kind is PenaltyKinds.Limit or PenaltyKinds.Stop);
            IReadOnlyList<string> kinds = isCurb ? [PenaltyKinds.Limit, PenaltyKinds.Stop] : ordered.Kinds;
            if (kinds.Any(kind => penalty?.HasKind(kind) == true))
                continue;
            var otherwise = isCurb ? "由承办人“说明不限产停产的理由”" : "由承办人写明理由";
            var alternativeName = law.GetTier(one, today).Further.FirstOrDefault(each => each.Replaces(ordered)) is { } alternative
                ? DescribeReferral(alternative.By) + alternative.DescribeKinds()
                : null;
            var alternativeText = alternativeName is null ? "" : $"，或改为{alternativeName}";
            yield return new(
                isCurb ? Curb : string.Join("或者", kinds),
                FormatArticle(one, ordered),
                Act: null,
                $"{advice}{alternativeText}；确实不适用的，{otherwise}。"
            )
            {
                Kinds = kinds,
                Instead = alternativeName,
            };
        }
        var ordersConfiscation = ListOrdered(law, caseFile, penalty, today).Any(each => each.Penalty.Kinds.Contains(PenaltyKinds.Confiscation));
        if (!ordersConfiscation && UnlawfulGains.FindMandate(caseFile, penalty, advice) is { } confiscation)
            yield return confiscation;
        if (penalty is not { Fine: null } || fineBarred)
            yield break;
        foreach (var one in caseFile.PunishedViolations(penalty).Where(one => one.Law is not null && law.GetTier(one, today).Fine is { Order: Ordered.Shall }))
            yield return new(Fine, CaseText.CiteBasis([one]), Act: null, $"{advice}；依法减轻而不罚款的，由承办人写明理由。") { Kinds = [Fine] };
    }

    /// <summary>Each further penalty that a tier orders and whose condition holds, whoever decides it. Of two alternatives, the chosen one.</summary>
    public static IEnumerable<(Violation One, FurtherPenalty Penalty)> ListOrdered(CaseLaw law, Case caseFile, Penalty? penalty, DateOnly today) =>
        from one in caseFile.PunishedViolations(penalty)
        where one.Law is not null
        let all = law.GetTier(one, today).Further
        let instead = penalty?.Instead == true
        from further in all
        where
            all.Any(further.Replaces) ? instead : further.Order == Ordered.Shall && !(instead && all.Any(alternativeName => alternativeName.Replaces(further)))
        where one.Law!.MeetsCondition(further, caseFile.HasDefiedOrder())
        select (one, further);

    /// <summary>The bureau's own kinds of penalty that are given up in favour of the other body's alternative.</summary>
    public static List<string> ListReplacedKinds(CaseLaw law, Case caseFile, Penalty penalty, DateOnly today) =>
        [
            .. from each in ListOrdered(law, caseFile, penalty, today)
            from ownPenalty in law.GetTier(each.One, today).Further
            where each.Penalty.Replaces(ownPenalty)
            from kind in ownPenalty.Kinds
            select kind,
        ];

    /// <summary>The reasons that were given for what this penalty lacks.</summary>
    public static List<Forgone> ListExcused(CaseLaw law, Case caseFile, Penalty penalty, DateOnly today)
    {
        var lacking = ListMissing(law, caseFile, penalty, fineBarred: false, today).Select(each => (each.Step, each.Article)).ToHashSet();
        lacking.UnionWith(ListReferrals(law, caseFile, penalty, today).Select(each => (each.Referred.Step, each.Referred.Article)));
        return caseFile.Forgone.FindAll(each => lacking.Contains((each.Step, each.Article)));
    }

    /// <summary>The penalties that another body must approve or decide and that are neither imposed nor forgone, one entry per body.</summary>
    public static IEnumerable<OwedReferral> ListOpenReferrals(CaseLaw law, Case caseFile, Penalty penalty, DateOnly today) =>
        ListReferrals(law, caseFile, penalty, today)
            .Where(each =>
                !caseFile.Forgone.Exists(reason =>
                    reason.Article == each.Referred.Article && reason.Step.StartsWith(DescribeReferral(each.By), StringComparison.Ordinal)
                )
            );

    private static IEnumerable<OwedReferral> ListReferrals(CaseLaw law, Case caseFile, Penalty penalty, DateOnly today) =>
        from each in ListOrdered(law, caseFile, penalty, today)
        where each.Penalty.By is not null && !each.Penalty.Kinds.Any(penalty.HasKind)
        group each by each.Penalty.By!.Value into body
        let first = body.First()
        let step = DescribeReferral(body.Key) + string.Join('，', body.Select(one => one.Penalty.DescribeKinds()).Distinct())
        let article = FormatArticle(first.One, first.Penalty)
        select new OwedReferral(
            body.Key,
            new ReferredPenalty(step, article, first.Penalty.If is null ? first.Penalty.When : null),
            body.SelectMany(one => one.Penalty.Kinds).Distinct().ToList()
        );

    /// <summary>The penalty with what goes to another body as the case stands. A daily fine leaves that to the case of the first fine.</summary>
    public static Penalty WithReferred(CaseLaw law, Case caseFile, Penalty penalty, DateOnly today)
    {
        List<ReferredPenalty> referred = [];
        if (caseFile.Daily is null && !penalty.IsNone())
            referred.AddRange(ListOpenReferrals(law, caseFile, penalty, today).Select(each => each.Referred));
        return penalty with { Referred = referred.Count > 0 ? referred : null };
    }

    /// <summary>The prefix of every step that a government has to approve.</summary>
    public const string ToGovernment = "报请人民政府批准";

    private static string DescribeReferral(ImposedBy? by) =>
        by switch
        {
            ImposedBy.Government => ToGovernment,
            ImposedBy.Issuer => "移送发证机关",
            _ => "移送有权机关",
        };

    /// <summary>The article of a further penalty, in the form used in papers.</summary>
    public static string FormatArticle(Violation one, FurtherPenalty further) =>
        further.Article is { } ownArticle ? CaseText.FormatArticle(ownArticle) : CaseText.CiteBasis([one]);
}

/// <summary>What one other body has to approve or decide in a case.</summary>
internal sealed record OwedReferral(ImposedBy By, ReferredPenalty Referred, List<string> Kinds);
