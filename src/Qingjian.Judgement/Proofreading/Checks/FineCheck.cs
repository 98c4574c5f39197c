using System.Text.RegularExpressions;
using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Compares each fine with the range of its article, its figures with its capitals, and a sum with its parts.</summary>
internal static partial class FineCheck
{
    private const string Point = "罚款是否在法定幅度内";

    [GeneratedRegex("一档|逾期[未不仍]|拒不|情节严重|情节特别严重|造成[^,。]{0,10}(?:后果|事故|污染|破坏)")]
    private static partial Regex AggravatingWords { get; }

    public static void Run(Proof proof, List<ChargeInLaw> charges)
    {
        CheckCapitals(proof);
        var reading = proof.Reading;
        var chargesWithFine = charges.FindAll(charge => charge.Read.Fine is not null);
        CheckSum(proof, reading.Parts.Count > 0 ? reading.Parts : chargesWithFine.ConvertAll(charge => charge.Read.Fine!.Value));
        if (reading.Daily)
            proof.AddUnchecked(Point, "按日连续处罚的数额取决于原处罚和计罚日数，请对照原处罚决定书和复查记录");
        else if (chargesWithFine.Count > 0 && reading.Parts.Count == 0)
            chargesWithFine.ForEach(charge => CheckRange(proof, charge.Read.Fine!.Value, [charge], several: false));
        else if (reading.Parts.Count > 0)
            foreach (var part in reading.Parts)
                CheckRange(proof, part, charges, several: false);
        else if (reading.Fine is { } fine)
            CheckRange(proof, fine, charges, several: charges.SelectMany(charge => charge.Duty).DistinctBy(place => (place.Law, place.Article)).Count() > 1);
        else if (reading.Others.Count == 0)
            proof.AddUnchecked(Point, $"未读取到罚款数额，{Proof.FillInHint}");
    }

    /// <summary>The kinds that the party may be. A name does not tell a company from its branch for certain.</summary>
    public static PartyForm[] PossiblePartyForms(PaperReading reading) =>
        reading.Form switch
        {
            null => Enum.GetValues<PartyForm>(),
            PartyForm.LegalPerson or PartyForm.OtherOrganisation => [PartyForm.LegalPerson, PartyForm.OtherOrganisation],
            { } form => [form],
        };

    private static void CheckCapitals(Proof proof)
    {
        var writtenTwice = proof.Scan.Amounts.FindAll(each => each.Value.InWords is not null);
        var differing = writtenTwice.FindAll(each => each.Value.InWords != each.Value.Amount);
        foreach (var each in differing.Take(SecondReader.MaxCharges))
            proof.Add(
                new(
                    "capitals-differ",
                    each.Value.IsFine ? FindingGrade.Grave : FindingGrade.Defect,
                    "大写与小写金额不一致",
                    $"小写是{Proof.FormatYuan(each.Value.Amount)}，大写是{Proof.FormatYuan(each.Value.InWords!.Value)}。"
                        + $"{Proof.FormatYuan(each.Value.Amount)}应写作“{Money.Min(each.Value.Amount, new(999_999_999_999)).InCapitals()}”。"
                )
                {
                    Marks = [proof.Mark(each)],
                }
            );
        if (writtenTwice.Count > 0 && differing.Count == 0)
            proof.AddCompared("大写与小写金额");
    }

    private static void CheckSum(Proof proof, IReadOnlyList<Money> parts)
    {
        if (parts.Count < 2 || proof.Reading.Fine is not { } total)
            return;
        // Of several articles on one act only the highest fine is imposed.
        if (
            parts.Sum() == total
            || (
                parts.Max() == total
                && proof.Scan.Cited.Any(each => each.Places.Any(new Citation(Proof.PenaltyLaw, 29, Paragraph: null, Item: null).SameArticle))
            )
        )
            proof.AddCompared("各项罚款与合计");
        else
            proof.Add(
                new(
                    "sum-differs",
                    FindingGrade.Grave,
                    "各项罚款与合计不符",
                    $"{string.Join("＋", parts.Select(Proof.FormatYuan))}＝{Proof.FormatYuan(parts.Sum())}，文中合计为{Proof.FormatYuan(total)}。"
                )
                {
                    Marks = proof.Marks(nameof(PaperReading.Fine)),
                }
            );
    }

    /// <param name="several">The fine may be the sum for several violations.</param>
    private static void CheckRange(Proof proof, Money fine, List<ChargeInLaw> charges, bool several)
    {
        var ranges = RangesOf(proof, charges, charge => charge.Meant);
        var within = ranges.FindAll(each => each.Range is { } range && fine >= range.Min && !(fine > range.Max));
        if (
            within.Count > 0
            && (
                within.Exists(each => each.Tier.Tier.If is null)
                || ranges.TrueForAll(each => each.Tier.Tier.If is not null)
                || AggravatingWords.IsMatch(proof.Text.Plain)
            )
        )
            proof.AddCompared(Point);
        else if (within is [var harder, ..])
            proof.Add(
                BuildFinding(
                    proof,
                    fine,
                    harder,
                    "fine-aggravated",
                    FindingGrade.Doubt,
                    "罚款按加重的一档确定",
                    $"{Proof.FormatYuan(fine)}只在“{harder.Tier.Tier.When}”时才可以适用（{harder.Terms.InWords()}），文中未认定这一情形。"
                )
            );
        else if (ranges.Count == 0 || charges.Exists(charge => charge.Penalty.Count > 0 && charge.Meant.Count == 0))
            proof.AddUnchecked(Point, "案由库中没有与所引罚则对应的罚款幅度，请对照原文");
        else if (ranges.Find(each => each.Range is null) is { } counted)
            ReportMissingBase(proof, fine, counted, needsBase: ranges.TrueForAll(each => each.Range is null));
        else
            ReportOutsideRange(proof, fine, charges, ranges, several);
    }

    private static void ReportMissingBase(Proof proof, Money fine, AllowedFine allowed, bool needsBase)
    {
        var (terms, name) = (allowed.Terms.InWords(), allowed.Terms.BaseName());
        proof.AddUnchecked(Point, $"罚款按{terms}计算；未读取到{name}，{Proof.FillInHint}");
        // Any other sum in the paper may be the base under another name.
        if (needsBase && !proof.Scan.BreaksOff && proof.Scan.Amounts.TrueForAll(each => each.Value.IsFine))
            proof.Add(BuildFinding(proof, fine, allowed, "lacks-base", FindingGrade.Defect, $"未写明{name}", $"罚款按{terms}计算，文中应当认定{name}。"));
    }

    private static void ReportOutsideRange(Proof proof, Money fine, List<ChargeInLaw> charges, List<AllowedFine> ranges, bool several)
    {
        var nearest = ranges.MinBy(each => fine < each.Range!.Min ? each.Range.Min - fine : fine - each.Range.Max)!;
        var (range, terms) = (nearest.Range!, $"法定幅度是{nearest.Terms.InWords()}");
        // The same place of the law has another range for another duty, or the penalty rests on a law outside the catalogue as well.
        var mayFitOtherRange =
            RangesOf(proof, charges, charge => charge.OfPlaces).Exists(each => each.Range is not { } other || (fine >= other.Min && !(fine > other.Max)))
            || charges.Exists(charge => charge.Penalty.Any(place => !charge.OfLaws.Exists(each => each.Penalty[0].Law == place.Law)));
        if (fine < range.Min && proof.Reading.Mitigated)
            proof.Add(
                BuildFinding(
                    proof,
                    fine,
                    nearest,
                    "fine-mitigated",
                    FindingGrade.Doubt,
                    "减轻到法定下限以下",
                    $"{terms}，文中减轻为{Proof.FormatYuan(fine)}。请查阅案卷中有无法定的减轻情节和相应的审批。",
                    $"{Proof.PenaltyLaw}第32条"
                )
            );
        else if (fine < range.Min)
            proof.Add(
                BuildFinding(
                    proof,
                    fine,
                    nearest,
                    "fine-below",
                    mayFitOtherRange ? FindingGrade.Doubt : FindingGrade.Grave,
                    "罚款低于法定下限",
                    $"{terms}。{Proof.FormatYuan(fine)}比下限少{Proof.FormatYuan(range.Min - fine)}，文中没有减轻处罚的理由。"
                )
            );
        else
            proof.Add(
                BuildFinding(
                    proof,
                    fine,
                    nearest,
                    "fine-above",
                    mayFitOtherRange || several ? FindingGrade.Doubt : FindingGrade.Grave,
                    "罚款高于法定上限",
                    $"{terms}。{Proof.FormatYuan(fine)}比上限多{Proof.FormatYuan(fine - range.Max!.Value)}。{(several ? "几项行为合并处罚的，应当写明各项的罚款。" : "")}"
                )
            );
    }

    private static List<AllowedFine> RangesOf(Proof proof, List<ChargeInLaw> charges, Func<ChargeInLaw, List<MeantTier>> tiers)
    {
        var forms = PossiblePartyForms(proof.Reading);
        var persons = forms.Contains(PartyForm.NaturalPerson) || proof.Reading.Parts.Count > 0;
        return
        [
            .. from charge in charges
            from each in tiers(charge)
            from terms in new[] { forms.Any(each.Tier.Fits) ? each.Tier.Fine : null, persons ? each.Tier.Persons : null }.OfType<StatutoryFine>()
            let range = terms.CalculateRange(charge.Read.Counted)
            // While the number of units is not known, only the lowest fine is.
            select new AllowedFine(charge, each, terms, terms.UnitName() is not null && charge.Read.Counted is null ? range! with { Max = null } : range),
        ];
    }

    private static PaperFinding BuildFinding(
        Proof proof,
        Money fine,
        AllowedFine allowed,
        string code,
        FindingGrade grade,
        string title,
        string says,
        string? article = null
    ) =>
        new(code, grade, title, says)
        {
            Marks = [.. proof.Scan.Amounts.Where(each => each.Value.IsFine && each.Value.Amount == fine).TakeLast(1).Select(proof.Mark)],
            Quotes =
            [
                proof.Quote(allowed.Tier.Penalty[0], "以下", ArticleCheck.WordingDayOf(proof, allowed.Charge, allowed.Tier.Penalty[0])),
                .. article is null ? [] : new[] { proof.Quote(article) },
            ],
        };

    /// <param name="Range">Null while the base of the fine is not known.</param>
    private sealed record AllowedFine(ChargeInLaw Charge, MeantTier Tier, StatutoryFine Terms, FineRange? Range);
}
