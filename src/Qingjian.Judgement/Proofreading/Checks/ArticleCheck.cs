using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Finds articles that do not exist or punish nothing, and duties that do not belong to the article that punishes.</summary>
internal static class ArticleCheck
{
    private const string Point = "违反的条款与处罚依据是否对应";

    // Outside the quoted articles, these words say where the power comes from.
    private static readonly string[] AuthorityWords = ["分工", "授权", "处罚权"];

    /// <summary>False where the catalogue has no row for the articles.</summary>
    public static bool CheckCharge(Proof proof, ChargeInLaw charge)
    {
        var missing = charge.EarlierWording is null
            ? charge.Duty.Concat(charge.Penalty).Where(place => proof.Shelf.Has(place, WordingDayOf(proof, charge, place)) == false).ToList()
            : [];
        foreach (var place in missing)
            proof.Add(BuildMissingFinding(proof, charge, place));
        if (charge.Penalty.Count == 0 || missing.Exists(charge.Penalty.Contains))
            return false;
        if (charge.OfArticles.Count == 0)
        {
            ReportNoPenalty(proof, charge);
            return false;
        }
        if (charge.Duty.Count > 0 && missing.Count == 0)
            CheckDutyMatches(proof, charge);
        CheckAuthority(proof, charge);
        return true;
    }

    private static void CheckAuthority(Proof proof, ChargeInLaw charge)
    {
        if (!charge.Meant.TrueForAll(each => each.Row.NeedsAssignment || each.Row.Basis.HigherLevel) || Array.Exists(AuthorityWords, proof.Text.Has))
            return;
        var row = charge.Meant[0].Row;
        var recorded = row.FindAssignment(proof.Division, proof.Day) is { } assigned ? $"本地登记的文件是{assigned.Document}。" : "";
        proof.Add(
            new(
                "power-unshown",
                FindingGrade.Doubt,
                "须核对本机关的处罚权",
                $"{charge.Penalty.InChinese()}的处罚机关是“{row.Basis.Authority}”，文中未写明处罚权的来源。{recorded}"
            )
            {
                Marks = proof.Marks(charge.Penalty),
            }
        );
    }

    /// <summary>The day whose wording of a provision applies: the day of the act, unless the law came into force later.</summary>
    public static DateOnly WordingDayOf(Proof proof, ChargeInLaw charge, Citation place) =>
        new[] { charge.ActOn ?? proof.Day, proof.Shelf.FirstDay(place.Law) ?? DateOnly.MinValue }.Max() is var day
        && proof.Shelf.RepealOf(place.Law) is { } repeal
        && day >= repeal.From
            ? repeal.From.AddDays(-1)
            : day;

    private static PaperFinding BuildMissingFinding(Proof proof, ChargeInLaw charge, Citation place)
    {
        var (article, day) = (place with { Paragraph = null, Item = null }, WordingDayOf(proof, charge, place));
        var exists = proof.Shelf.Has(article, day) == true;
        return new(
            "article-missing",
            exists ? FindingGrade.Defect : FindingGrade.Grave,
            exists ? "所引的款、项不存在" : "所引的条文不存在",
            $"没有{place.InChinese()}。请对照法律原文改正{(exists ? "，注意“款”与“项”的区别" : "")}。"
        )
        {
            Marks = proof.Marks([place]),
            Quotes = exists ? [proof.Quote(article, on: day)] : [],
        };
    }

    private static void ReportNoPenalty(Proof proof, ChargeInLaw charge)
    {
        var cited = charge.Penalty.InChinese();
        var leftOutEntry = proof.Catalogue.LeftOut.FirstOrDefault(left =>
            CitationMatching.ParsePlaces(left.Article).Any(place => charge.Penalty.Any(place.Agrees))
        );
        var correctPenalties = charge
            .OfLaws.Where(each => each.Duty.Any(place => charge.Duty.Any(place.Agrees)))
            .Select(each => each.Penalty[0])
            .Distinct()
            .Take(3)
            .ToList();
        var instead = correctPenalties.Count > 0 ? $"违反所引条款的，罚则是{correctPenalties.InChinese()}。" : "";
        var onlyDuties = charge.Penalty.All(place => charge.OfLaws.Exists(each => each.Duty.Any(place.SameArticle)));
        if (charge.EarlierWording is { } law)
            proof.AddUnchecked(Point, $"行为早于案由库所收的《{law}》文本，当时的条号和罚款幅度可能不同，请对照当时的文本");
        else if (!charge.Penalty.All(place => charge.OfLaws.Exists(each => each.Penalty[0].Law == place.Law)))
            proof.AddUnchecked(Point, $"案由库未收录{cited}，请对照原文；法制人员可以在“法规与裁量”中补充");
        else
            proof.Add(
                (
                    onlyDuties ? new PaperFinding("article-no-penalty", FindingGrade.Grave, "处罚依据不是罚则", $"{cited}规定的是义务，未设定处罚。{instead}")
                    : leftOutEntry is not null
                        ? new(
                            "article-not-ours",
                            FindingGrade.Doubt,
                            "所引罚则不在生态环境部门的案由之内",
                            $"{cited}：{leftOutEntry.Why.TrimEnd('。')}。请核对本机关的处罚权。{instead}"
                        )
                    : new(
                        "article-unknown",
                        FindingGrade.Doubt,
                        "案由库中没有该条罚则",
                        $"{cited}不是案由库所收的罚则，可能条号引用有误，请对照原文。{instead}"
                    )
                ) with
                {
                    Marks = proof.Marks(charge.Penalty),
                    Quotes = [proof.Quote(charge.Penalty[0], on: WordingDayOf(proof, charge, charge.Penalty[0]))],
                }
            );
    }

    private static void CheckDutyMatches(Proof proof, ChargeInLaw charge)
    {
        bool IsCited(IEnumerable<Citation> duties) => duties.Any(place => charge.Duty.Any(place.SameArticle));
        var (codes, older) = (
            charge.OfPlaces.Select(each => each.Row.Code).ToHashSet(),
            charge.OfPlaces.SelectMany(each => each.Row.Predecessors).SelectMany(list => list.Rows).Select(old => old.GetRowKey()).ToHashSet()
        );
        // After a change of law the duty is that of the day of the act, and the same act may break duties of several laws.
        var relatedRows = proof.Catalogue.All.Where(row =>
            older.Contains(row.Key)
            || (codes.Contains(row.Code) && !charge.Penalty.Any(place => row.LawArticle.StartsWith(place.Law, StringComparison.Ordinal)))
        );
        if (
            charge.OfPlaces.Exists(each => each.Duty.Count == 0 || IsCited(each.Duty))
            || relatedRows.Any(row => IsCited(CitationMatching.ParsePlaces(row.LawArticle)))
        )
        {
            proof.AddCompared(Point);
            return;
        }
        var correctPenalties = charge.OfLaws.Where(each => IsCited(each.Duty)).Select(each => each.Penalty[0]).Distinct().ToList();
        var inArticle = correctPenalties.FindAll(place => charge.Penalty.Any(place.SameArticle));
        var grade =
            correctPenalties.Count == 0 || !charge.Duty.All(duty => charge.OfLaws.Exists(each => each.Duty.Any(duty.SameArticle))) ? FindingGrade.Doubt
            : inArticle.Count == 0 ? FindingGrade.Grave
            : inArticle.TrueForAll(place => place.Item is not null) && charge.Penalty.Any(place => place.Item is not null) ? FindingGrade.Defect
            : FindingGrade.Doubt;
        var duties = charge.OfPlaces.SelectMany(each => each.Duty).Distinct().ToList();
        var says = $"{charge.Penalty.InChinese()}处罚的是违反{duties.Take(3).InChinese()}{(duties.Count > 3 ? "等" : "")}的行为";
        proof.Add(
            new(
                "articles-mismatch",
                grade,
                "违反的条款与处罚依据不对应",
                correctPenalties.Count == 0
                    ? $"{says}，文中引用的是{charge.Duty.InChinese()}，请对照原文。"
                    : $"{says}；违反{charge.Duty.InChinese()}的，罚则是{(inArticle.Count > 0 ? inArticle : correctPenalties).Take(3).InChinese()}。"
            )
            {
                Marks = proof.Marks(charge.Duty.Concat(charge.Penalty)),
                Quotes = [.. new[] { charge.Duty[0], charge.Penalty[0] }.Select(place => proof.Quote(place, on: WordingDayOf(proof, charge, place)))],
            }
        );
    }
}
