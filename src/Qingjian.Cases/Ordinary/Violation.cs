using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Forms;

namespace Qingjian.Cases.Ordinary;

/// <summary>违法行为: one of the violations on which a case is decided. Each has its own basis and fine; one decision covers them all (办法30 art 55).</summary>
/// <param name="Number">Its place in the case, from 1.</param>
/// <param name="CauseCode">V-code of the catalogue, e.g. V003.</param>
/// <param name="ActFrom">First Beijing day of the act.</param>
/// <param name="ActTo">The last day of the act, which determines the applicable law.</param>
/// <param name="FoundOn">Beijing day on which it was discovered.</param>
/// <param name="Harm">The harm done, which determines the limitation period.</param>
internal sealed record Violation(
    int Number,
    string CauseCode,
    string CauseName,
    string Facts,
    string Place,
    DateOnly ActFrom,
    DateOnly ActTo,
    DateOnly FoundOn,
    HarmDone Harm
)
{
    public LawChoice? Law { get; init; }
    public FineAssessment? Assessment { get; init; }

    /// <summary>What the party did, as worded in the case title; null in a case that was not filed by its form, until the next action on that case.</summary>
    public string? Title { get; init; }

    /// <summary>The row of its cause that was picked before a basis was chosen.</summary>
    public string? CauseKey { get; init; }

    /// <summary>The ordinal in Chinese, such as 第二项.</summary>
    public string Ordinal() => $"第{ChineseNumber.Of(Number)}项";

    /// <summary>Its cause in a few words.</summary>
    public string ShortName() => Title ?? CauseName;

    /// <summary>Whether another is the same act: the same cause on some of its days, unless the two are known to be different items of it.</summary>
    public bool IsSameAct(Violation other) =>
        CauseCode == other.CauseCode
        && ActFrom <= other.ActTo
        && ActTo >= other.ActFrom
        && (CatalogueItem() is null || other.CatalogueItem() is null || CatalogueItem() == other.CatalogueItem());

    private string? CatalogueItem() =>
        Law?.Chosen is { Code: TypedBasis.Code } typed ? typed.PenaltyLaw
        : CauseKey?.Split('/') is [_, _, var item] ? item
        : Law?.Chosen.Item;

    /// <summary>Whether its article provides no fine, so that no assessment is needed.</summary>
    public bool CarriesNoFine() => Law?.Chosen is { FineMin: null, FineMax: null, FineBasis: "" };
}

/// <summary>The violations of a case as one list. The first stands in the columns of the case.</summary>
internal static class CaseViolations
{
    /// <summary>At least one, in their order.</summary>
    public static IReadOnlyList<Violation> Violations(this Case caseFile) =>
        [
            new(
                1,
                caseFile.CauseCode,
                caseFile.CauseName,
                FoundFacts.Extract(caseFile.Facts),
                caseFile.Place,
                caseFile.ActFrom,
                caseFile.ActTo,
                caseFile.FoundOn,
                caseFile.Filing.Conditions.Harm
            )
            {
                Law = caseFile.Law,
                Assessment = caseFile.Assessment,
                Title = caseFile.Filing.ActTitle,
                CauseKey = caseFile.Filing.CauseKey,
            },
            .. caseFile.Further.Select(each => each with { Facts = FoundFacts.Extract(each.Facts) }),
        ];

    /// <summary>The violations that the penalty does not pardon.</summary>
    public static IReadOnlyList<Violation> PunishedViolations(this Case caseFile, Penalty? penalty) =>
        [.. caseFile.Violations().Where(one => penalty?.PardonOf(one.Number) is null)];

    /// <summary>Finds the violation with the requested number; the first if no number is given.</summary>
    public static Outcome<Violation> FindViolation(this Case caseFile, int? number) =>
        caseFile.Violations().FirstOrDefault(each => each.Number == (number ?? 1)) is { } found
            ? found
            : Refusal.OfField("no-violation", "violation", "本案没有该项违法行为，请刷新后重新选择。");

    /// <summary>Stores the violation at the position given by its number.</summary>
    public static void SetViolation(this Case caseFile, Violation one)
    {
        if (one.Number > 1)
        {
            caseFile.Further = [.. caseFile.Further.Where(each => each.Number != one.Number).Append(one).OrderBy(each => each.Number)];
            return;
        }
        (caseFile.CauseCode, caseFile.CauseName, caseFile.Facts, caseFile.Place) = (one.CauseCode, one.CauseName, one.Facts, one.Place);
        (caseFile.ActFrom, caseFile.ActTo, caseFile.Law, caseFile.Assessment) = (one.ActFrom, one.ActTo, one.Law, one.Assessment);
        caseFile.Filing = caseFile.Filing with
        {
            Conditions = caseFile.Filing.Conditions with { Harm = one.Harm },
            ActTitle = one.Title,
            CauseKey = one.CauseKey,
        };
    }

    /// <summary>Names the case by its causes.</summary>
    public static void Retitle(this Case caseFile)
    {
        var causes = caseFile.Violations().Select(each => each.ShortName()).Distinct().ToList();
        var acts = $"{string.Join('、', causes.Take(2))}{(causes.Count > 2 ? "等" : "")}";
        caseFile.Title = caseFile.Party.Post is { } post ? $"{caseFile.Party.Name}对{post.Firm}{acts}负有责任案" : $"{caseFile.Party.Name}{acts}案";
    }

    /// <summary>Its title as papers write it: until it is decided the party is only suspected (涉嫌).</summary>
    public static string Heading(this Case caseFile) =>
        caseFile is { Decision: null, Daily: null, OnTheSpot: false }
        && caseFile.Title.StartsWith(caseFile.Party.Name, StringComparison.Ordinal)
        && !caseFile.Title.Contains("涉嫌", StringComparison.Ordinal)
            ? caseFile.Title.Insert(caseFile.Party.Name.Length, "涉嫌")
            : caseFile.Title;

    /// <summary>A label such as 第二项违法行为; empty if the case has only one violation.</summary>
    public static string ViolationLabel(this Case caseFile, int number) => caseFile.Further.Count == 0 ? "" : $"第{ChineseNumber.Of(number)}项违法行为";

    /// <summary>Prefixes a sentence with the label of its violation, if the case has several.</summary>
    public static string PrefixViolation(this Case caseFile, int number, string sentence) =>
        caseFile.Further.Count == 0 ? sentence : $"{caseFile.ViolationLabel(number)}：{sentence}";

    /// <summary>Each violation with the words that a message about it begins with.</summary>
    public static IEnumerable<(Violation, string)> EachViolation(this Case caseFile) =>
        caseFile.Violations().Select(one => (one, caseFile.PrefixViolation(one.Number, "")));

    /// <summary>Runs a check on each violation and returns the first refusal, prefixed with the violation's label.</summary>
    public static Refusal? CheckEachViolation(this Case caseFile, Func<Violation, Refusal?> check) =>
        caseFile
            .Violations()
            .Select(one => check(one) is { } refusal ? refusal with { Message = caseFile.PrefixViolation(one.Number, refusal.Message) } : null)
            .OfType<Refusal>()
            .FirstOrDefault();

    /// <summary>The facts of all in one text: （一）…。（二）…。</summary>
    public static string AllFacts(this Case caseFile) => FactsOf(caseFile.Violations());

    /// <summary>The facts of the given violations in one text.</summary>
    public static string FactsOf(IReadOnlyList<Violation> violations) =>
        violations is [var only] ? only.Facts : string.Concat(violations.Select((each, at) => $"（{ChineseNumber.Of(at + 1)}）{each.Facts.TrimEnd('。')}。"));

    /// <summary>Selects a text from each violation and joins the distinct texts with ；.</summary>
    public static string JoinDistinct(this Case caseFile, Func<Violation, string?> selectText) =>
        string.Join('；', caseFile.Violations().Select(selectText).OfType<string>().Distinct());
}
