using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.CauseSelection;

/// <summary>自填依据: what an officer types where no cause of the catalogue fits. It is the basis of that one violation, and holds once legal review has
/// confirmed it.</summary>
/// <param name="Name">What the party did, as the title of the case says it.</param>
/// <param name="Duty">违反的条款.</param>
/// <param name="Penalty">处罚依据.</param>
internal sealed partial record TypedBasis([FormField("违法行为的名称", MaxLength = 40)] string Name, string Duty, string Penalty)
{
    /// <summary>The value used in place of a cause's code and a row's regime.</summary>
    public const string Code = "typed";

    /// <summary>The suffix that lists and forms add to the name of a typed basis.</summary>
    public const string Mark = "（自填依据）";

    /// <summary>Yuan; null where the article names no lowest fine.</summary>
    public Money? FineMin { get; init; }

    /// <summary>Yuan; null where the article has no fine.</summary>
    public Money? FineMax { get; init; }

    /// <summary>Further penalties that the article orders, of <see cref="FurtherPenalty.Known"/>.</summary>
    public IReadOnlyList<string>? Shall { get; init; }

    /// <summary>Further penalties that the article allows.</summary>
    public IReadOnlyList<string>? May { get; init; }

    [GeneratedRegex(@"第\(?([〇零一二两三四五六七八九十百千]+|[0-9]+)\)?(?=[条款项])")]
    private static partial Regex OrdinalPattern { get; }

    /// <summary>Converts the typed input to a basis, or returns every fault by field.</summary>
    /// <param name="actDay">Last Beijing day of the act.</param>
    public Outcome<LawCandidate> Read(DateOnly actDay, CauseCatalogue catalogue, Statutes statutes)
    {
        List<Refusal> faults = [];
        var name = FormFields.ReadRequest(this with { Name = UserInput.Line(Name).TrimEnd('案', '。') }, faults, "typedBasis.").Name;
        var duty = ReadCitations(faults, "typedBasis.duty", "违反的条款", Duty, actDay, statutes);
        var penalty = ReadPenaltyCitations(faults, "typedBasis.penalty", Penalty, actDay, catalogue, statutes);
        var tier = new TypedPenalty(FineMin, FineMax, Shall, May).ToTier(faults, "typedBasis");
        if (faults.Count == 0 && SourcesOfLaw.CheckProvides(penalty, tier, actDay, statutes) is { } unprovided)
            faults.Add("typedBasis.penalty", unprovided);
        if (faults.Join() is { } refusal)
            return refusal with { Code = "typed-basis" };
        return BuildCandidate(name, duty, penalty, tier);
    }

    /// <summary>Builds the basis from articles and a tier that have already been validated.</summary>
    public static LawCandidate BuildCandidate(string name, List<Citation> duty, List<Citation> penalty, FineTier tier)
    {
        var fine = tier.Fine;
        var (dutyText, penaltyText, furtherPenalties) = (FormatCitations(duty), FormatCitations(penalty), string.Join('；', tier.DescribeOtherPenalties()));
        return new LawCandidate(
            Code,
            name,
            Code,
            ValidFrom: null,
            ValidTo: null,
            dutyText,
            penaltyText,
            fine?.Min,
            fine?.Max,
            fine?.Basis ?? "",
            furtherPenalties,
            HearingPossible: true,
            InForceOnActDay: true,
            Code
        )
        {
            Tier = tier,
            Title = name,
        };
    }

    /// <summary>Parses a typed citation and checks it against the statutes. 《某条例》第五十八条第（二）项 is read as 某条例第58条第2项.</summary>
    public static List<Citation> ReadCitations(List<Refusal> faults, string field, string word, string typed, DateOnly actDay, Statutes statutes)
    {
        var text = FormFields.ReadText(new(word), field, typed, faults);
        if (text.Length == 0)
            return [];
        if (ParseCitations(text, statutes) is not { } places)
        {
            faults.Add(field, $"{word}请填写法规名称和条、款、项，例如“陕西省大气污染防治条例第58条第2款”。");
            return [];
        }
        if (SourcesOfLaw.CheckDuty(places) is { } notLaw)
        {
            faults.Add(field, notLaw);
            return [];
        }
        foreach (var place in places)
            if (statutes.Versions(place.Law).LastOrDefault() is { InForceUntil: { } until } && until < actDay)
                faults.Add(field, $"{place.Law}施行至{BeijingTime.InChinese(until)}，不适用于此后终了的行为。");
            else if (statutes.FindVersion(place.Law, actDay) is { Whole: true } && statutes.Read(place, actDay) is null)
                faults.Add(field, $"已导入的原文中没有{place}，请核对条、款、项。");
        return places;
    }

    /// <summary>Parses and checks the penalty article. An article of the catalogue is refused, because typing it would bypass its tiers, its range and
    /// 从旧兼从轻.</summary>
    public static List<Citation> ReadPenaltyCitations(
        List<Refusal> faults,
        string field,
        string typed,
        DateOnly actDay,
        CauseCatalogue catalogue,
        Statutes statutes
    )
    {
        var penalty = ReadCitations(faults, field, "处罚的条款", typed, actDay, statutes);
        if (penalty.Count > 0 && catalogue.ListInForce(actDay).FirstOrDefault(row => Citation.ParseFirst(row.PenaltyArticle) == penalty[0]) is { } listed)
            faults.Add(field, $"{penalty[0]}已在案由目录中（{listed.Name}），请按条号查找后选择，不必自填。");
        else if (penalty.Count > 0 && catalogue.ListInForce(actDay).Any(row => Covers(penalty[0], Citation.ParseFirst(row.PenaltyArticle))))
            faults.Add(field, $"{penalty[0]}的款、项已在案由目录中，请按条号查找后选择；如适用其他款、项，请填写。");
        else if (penalty.Count > 0 && FindIntendedLaw(penalty[0], catalogue) is { } intendedLaw)
            faults.Add(field, $"“{penalty[0].Law}”不是法律的名称。如指《{intendedLaw}》，请填写全称。");
        else if (penalty.Count > 0 && CheckInForce(penalty[0], actDay, catalogue) is { } why)
            faults.Add(field, why);
        else if (SourcesOfLaw.CheckNames(penalty) is { } notLaw)
            faults.Add(field, notLaw);
        return penalty;

        static bool Covers(Citation wide, Citation? place) =>
            place is not null && place == (wide with { Paragraph = wide.Paragraph ?? place.Paragraph, Item = wide.Item ?? place.Item });
    }

    // Finds the law of the catalogue whose name the typed name shortens or extends. Under such a name an article would pass every other check.
    private static string? FindIntendedLaw(Citation place, CauseCatalogue catalogue)
    {
        var known = catalogue.All.Select(row => Citation.ParseFirst(row.PenaltyArticle)).OfType<Citation>().ToList();
        return known.Exists(each => each.Law == place.Law)
            ? null
            : known
                .Find(each =>
                    place.Law.Contains("法典", StringComparison.Ordinal)
                        ? each.Law.EndsWith("法典", StringComparison.Ordinal)
                        : place.Law.StartsWith($"{each.Law}（", StringComparison.Ordinal)
                            || (each.Article == place.Article && IsAbbreviation(place.Law, each.Law))
                )
                ?.Law;

        static bool IsAbbreviation(string name, string law) =>
            name[0] == law[0] && name.Aggregate(0, (at, sign) => at >= 0 && law.IndexOf(sign, at) is >= 0 and var found ? found + 1 : -1) > 0;
    }

    /// <summary>Why an article does not apply on the day of an act, or null. The catalogue has an older law only in its latest wording, so an earlier act date
    /// does not rule that law out. A law of 2026 or later has no earlier wording.</summary>
    public static string? CheckInForce(Citation place, DateOnly actDay, CauseCatalogue catalogue)
    {
        var rows = catalogue.All.Where(row => Citation.ParseFirst(row.PenaltyArticle)?.Law == place.Law).ToList();
        if (rows.Count > 0 && rows.Min(row => row.ValidFrom ?? DateOnly.MinValue) is { Year: >= 2026 } first && first > actDay)
            return $"{place.Law}自{BeijingTime.InChinese(first)}起施行，在行为终了以后。该法仅在处罚较轻时适用，须从案由目录中选择，由系统比较新旧法；否则请填写行为时的法律。";
        var same = rows.FindAll(row => Citation.ParseFirst(row.PenaltyArticle) == place);
        return same.Count > 0 && same.TrueForAll(row => row.ValidTo < actDay) ? $"{place}在行为终了时已不再适用，请查找现行的条款。" : null;
    }

    /// <summary>Parses a citation written in legal style; null if it cannot be read.</summary>
    public static List<Citation>? ParseCitations(string text, Statutes statutes)
    {
        var bare = string.Concat(UserInput.ToHalfWidth(text).Where(sign => !char.IsWhiteSpace(sign))).TrimEnd('。').Replace(';', '；');
        var plain = OrdinalPattern.Replace(bare.Replace("、《", "；《", StringComparison.Ordinal), found => $"第{ToDigits(found.Groups[1].Value)}");
        if (Citation.Parse(plain) is not { } read || read.Any(place => place.Law.Contains('第', StringComparison.Ordinal) || place.Article == 0))
            return null;
        var places = read.Select(place => place with { Law = statutes.NameOf(place.Law) }).Distinct().ToList();
        // If part of an article is cited, a citation of the whole article is dropped.
        return places.FindAll(place => place is not { Paragraph: null, Item: null } || places.Count(other => IsSameArticle(other, place)) == 1);

        static string ToDigits(string number) => ChineseNumber.Read(number)?.ToString(CultureInfo.InvariantCulture) ?? number;
    }

    /// <summary>Formats citations in the style of the catalogue.</summary>
    public static string FormatCitations(List<Citation> places) =>
        string.Join('；', places.GroupBy(place => place.Law, (law, same) => law + string.Join('、', same.Zip(same.Prepend(null), FormatAfter))));

    private static bool IsSameArticle(Citation one, Citation other) => (one.Law, one.Article) == (other.Law, other.Article);

    // Formats a citation without the article and paragraph that the previous citation has already named.
    private static string FormatAfter(Citation place, Citation? before)
    {
        var sharedPrefix =
            before is null || !IsSameArticle(place, before) || (place.Paragraph is null && before.Paragraph is not null) ? place.Law
            : place.Item is not null && place.Paragraph == before.Paragraph ? $"{place with { Item = null }}"
            : $"{place with { Paragraph = null, Item = null }}";
        return $"{place}"[sharedPrefix.Length..];
    }
}

/// <summary>What follows for a case from a typed basis.</summary>
internal static class TypedBases
{
    /// <summary>Why such a case needs legal review, whatever its amount.</summary>
    public const string NeedsReview = "处罚依据由承办人自填，不在案由目录中";

    public static bool IsTyped(this Violation one) => one.CauseCode == TypedBasis.Code;

    public static bool HasTypedBasis(this Case caseFile) => caseFile.Violations().Any(IsTyped);

    /// <summary>The name of its cause for the agency's own lists and forms.</summary>
    public static string MarkedCauseName(this Violation one) => MarkedCauseName(one.CauseCode, one.CauseName);

    /// <summary>The marked cause names of all violations of a case, each cause once. It reads only the causes of the case.</summary>
    public static string MarkedCauses(this Case caseFile) =>
        string.Join('；', caseFile.Further.Select(one => one.MarkedCauseName()).Prepend(MarkedCauseName(caseFile.CauseCode, caseFile.CauseName)).Distinct());

    private static string MarkedCauseName(string code, string name) => code == TypedBasis.Code ? name + TypedBasis.Mark : name;

    /// <summary>Whether the case has a typed basis that no legal review of the present facts has confirmed.</summary>
    public static bool AwaitsConfirmation(this Case caseFile) =>
        caseFile.HasTypedBasis() && !(caseFile.IsReviewValid(caseFile.LegalReview) && caseFile.LegalReview!.ConfirmsTypedBasis);
}
